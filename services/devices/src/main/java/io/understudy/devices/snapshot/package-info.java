/** Snapshots of a device's configuration, against which rollbacks are checked. Does no I/O. */
package io.understudy.devices.snapshot;
