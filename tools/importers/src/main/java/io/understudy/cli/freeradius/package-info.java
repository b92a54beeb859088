/** {@code understudy radius import}: reads a FreeRADIUS site, checks it and uploads it. */
package io.understudy.cli.freeradius;
