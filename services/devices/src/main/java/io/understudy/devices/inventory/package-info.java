/** Devices and groups that people have entered, and what a push needs to know of them. */
package io.understudy.devices.inventory;
