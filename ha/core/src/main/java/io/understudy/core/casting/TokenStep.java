package io.understudy.core.casting;

/**
 * Something that the token vote sends. Frames must leave in the order of their steps.
 *
 * @param number what the reply to a read must carry
 */
public record TokenStep(Kind kind, long number) {

    /** What is sent. */
    public enum Kind {
        /** Makes the device's entry for this node's token name this node. */
        WRITE_OWN,
        /** Makes the device's entry for the other node's token name this node. */
        WRITE_OTHER,
        /** Pings the device from this node's token. */
        READ_OWN,
        /** Pings the device from the other node's token. */
        READ_OTHER,
        /** Sends the other node a {@link TokenRequest}. */
        ASK_PEER
    }
}
