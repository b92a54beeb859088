/**
 * Visits to devices: the steps of {@link io.understudy.devices.push.DevicePushes}, the same for
 * every way to speak to one.
 */
package io.understudy.devices.visit;
