package io.understudy.aaa.tunnel;

import io.understudy.aaa.packet.Proof;
import java.util.Arrays;

/**
 * A key for the radio link (RFC 2548, section 2.4.2), covered by a secret and a request's
 * authenticator. The device has others than FreeRADIUS, so it is uncovered and covered anew.
 */
final class TunnelKey {

    private static final int SALT = 2;
    private static final int BLOCK = 16;

    private TunnelKey() {}

    /** One end of a conversation. */
    record End(byte[] secret, byte[] authenticator) {}

    /** Returns an attribute's value for another end; empty if it is no whole one. */
    static byte[] recovered(byte[] value, End from, End to) {
        if (value.length < SALT + BLOCK || (value.length - SALT) % BLOCK != 0) {
            return new byte[0];
        }
        byte[] plain = covered(value, from, false);
        return covered(plain, to, true);
    }

    private static byte[] covered(byte[] value, End end, boolean cover) {
        byte[] result = value.clone();
        byte[] salt = Arrays.copyOf(value, SALT);
        byte[] before = end.authenticator();
        for (int at = SALT; at < value.length; at += BLOCK) {
            byte[] mask =
                    at == SALT
                            ? Proof.md5(end.secret(), before, salt)
                            : Proof.md5(end.secret(), before);
            for (int i = 0; i < BLOCK; i++) {
                result[at + i] ^= mask[i];
            }
            before = Arrays.copyOfRange(cover ? result : value, at, at + BLOCK);
        }
        return result;
    }
}
