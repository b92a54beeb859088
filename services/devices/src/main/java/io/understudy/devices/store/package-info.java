/** The tables of devices, groups and jobs. */
package io.understudy.devices.store;
