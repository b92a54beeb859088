package io.understudy.aaa.tacacs;

/**
 * An administrator who works on a device.
 *
 * @param user the name as it was typed
 * @param port the line of the device, like {@code tty2}
 * @param station from where, mostly an address
 */
record AdminCaller(String user, String port, String station) {}
