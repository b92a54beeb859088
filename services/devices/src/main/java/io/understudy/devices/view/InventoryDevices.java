package io.understudy.devices.view;

import java.util.List;

/**
 * A page of devices.
 *
 * @param total how many fit in all
 * @param next where the next page begins; empty for the last one
 */
public record InventoryDevices(List<InventoryDevice> devices, int total, String next) {}
