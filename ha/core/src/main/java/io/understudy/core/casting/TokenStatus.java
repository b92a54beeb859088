package io.understudy.core.casting;

/**
 * What a node with the arbiter {@code gateway} reports about its tokens.
 *
 * @param device identifies the device and both tokens; null if it has found no device
 */
public record TokenStatus(String device) {}
