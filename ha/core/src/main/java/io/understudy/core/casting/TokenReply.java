package io.understudy.core.casting;

/**
 * The device's reply to a ping from a token.
 *
 * @param toThisHost whether the frame has this host's MAC address as its destination
 */
public record TokenReply(long number, boolean toThisHost) {}
