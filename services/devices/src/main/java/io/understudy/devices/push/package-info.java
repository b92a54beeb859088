/**
 * Pushes, as others order them: one device is compared with its intent, changed so that nobody is
 * locked out, and changed back. {@link io.understudy.devices.push.DevicePushes} is the way in.
 */
package io.understudy.devices.push;
