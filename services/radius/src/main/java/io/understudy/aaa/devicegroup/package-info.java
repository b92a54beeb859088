/** The table of device groups, which FreeRADIUS calls huntgroups. */
package io.understudy.aaa.devicegroup;
