/** The devices and logins of the RADIUS service, where it keeps them in the same database. */
package io.understudy.devices.radius;
