package io.understudy.core.casting;

/**
 * Asks the other node to ping the device from the sender's token.
 *
 * @param device identifies the device and both tokens
 * @param number what the ping is to carry
 */
public record TokenRequest(long term, String device, long number) {}
