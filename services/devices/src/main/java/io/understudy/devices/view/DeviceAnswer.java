package io.understudy.devices.view;

/**
 * A device's answer to the question what it is.
 *
 * @param device as it is entered now
 * @param trouble why it did not say; null if it did. With {@code HOST_KEY_NEW} somebody has to
 *     accept the print first.
 */
public record DeviceAnswer(InventoryDevice device, DeviceTrouble trouble) {}
