/** The command that runs the service for devices. */
package io.understudy.cli.devices;
