package io.understudy.cli.compare;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import java.util.List;
import java.util.Locale;

/**
 * What one server answered.
 *
 * @param attributes decrypted, in their order
 */
record Answer(Result result, List<Attribute> attributes) {

    static final Answer NONE = new Answer(Result.NONE, List.of());

    enum Result {
        ACCEPT,
        REJECT,
        CHALLENGE,
        NONE;

        /** Returns {@link #NONE} for a packet that does not answer a login. */
        static Result of(Packet packet) {
            return switch (packet.code()) {
                case Packet.ACCESS_ACCEPT -> ACCEPT;
                case Packet.ACCESS_REJECT -> REJECT;
                case Packet.ACCESS_CHALLENGE -> CHALLENGE;
                default -> NONE;
            };
        }

        /** Returns the name in JSON and in the keys of texts. */
        String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
