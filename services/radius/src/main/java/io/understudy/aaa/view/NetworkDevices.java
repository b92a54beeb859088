package io.understudy.aaa.view;

import java.util.List;

/**
 * Some devices, by name.
 *
 * @param total how many fit the search in all
 * @param next goes on as {@code after}; empty at the end
 */
public record NetworkDevices(List<NetworkDevice> devices, long total, String next) {}
