package io.understudy.aaa.packet;

/** A datagram that is no RADIUS packet; the message says what is wrong with it. */
public final class MalformedPacketException extends Exception {

    public MalformedPacketException(String message) {
        super(message);
    }
}
