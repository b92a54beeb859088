package io.understudy.devices.view;

/**
 * One thing in which a device differs from what its group is to have.
 *
 * @param subject like {@code LOGIN_SERVER}
 * @param place the server concerned
 * @param now empty for nothing
 * @param wanted empty if it goes away
 */
public record DeviceFact(String subject, String place, String now, String wanted) {}
