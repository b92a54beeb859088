package io.understudy.aaa.view;

/**
 * A login to be tried out without a device.
 *
 * @param station the hardware address that the device would see; null for none
 */
public record TrialLogin(String user, String password, String station) {}
