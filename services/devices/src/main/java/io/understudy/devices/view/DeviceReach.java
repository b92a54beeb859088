package io.understudy.devices.view;

/**
 * A device as one node reaches it, or does not.
 *
 * @param since when that changed last
 * @param why not; empty if it does
 */
public record DeviceReach(String node, boolean reached, String since, String why) {}
