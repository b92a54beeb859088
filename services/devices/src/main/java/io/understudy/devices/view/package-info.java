/** Devices, groups and jobs, as REST and the console's pages show them. */
package io.understudy.devices.view;
