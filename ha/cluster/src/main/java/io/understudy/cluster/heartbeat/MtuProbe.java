package io.understudy.cluster.heartbeat;

import io.understudy.cluster.peer.Secret;
import io.understudy.os.io.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;

/**
 * A padded datagram to the heartbeat's port, or the small answer to one. Release 1.1 ignores both.
 *
 * @param boot the sender's process
 * @param toBoot the receiver's process
 * @param round identifies the probe, and is repeated by its answer
 * @param size of the probe's IP packet, likewise
 * @param mtu the sender's own
 * @param limit what the sender has found in its own direction; 0: no black hole
 */
record MtuProbe(boolean answer, long boot, long toBoot, long round, int size, int mtu, int limit) {

    private static final int MAGIC = 0x55534d31;
    private static final int SIGNED_BYTES = 41;
    private static final int MAC_BYTES = 16;

    /** Signs and checks; used by the heartbeat's thread only. */
    static final class Codec {
        private final Mac mac;

        Codec(Secret secret, String cluster) {
            mac = Digests.hmacSha256(secret.derive("MTU probe 1 of cluster " + cluster));
        }

        /** What follows in the buffer is the padding: unsigned, as the receiver cuts it off. */
        void encode(MtuProbe probe, ByteBuffer out) {
            out.clear();
            out.putInt(MAGIC).put((byte) (probe.answer() ? 1 : 0));
            out.putLong(probe.boot()).putLong(probe.toBoot()).putLong(probe.round());
            out.putInt(probe.size()).putInt(probe.mtu()).putInt(probe.limit());
            out.put(sign(out)).flip();
        }

        /** Returns null, and leaves the buffer as it is, if it holds no authentic probe. */
        MtuProbe decode(ByteBuffer in) {
            if (in.remaining() < SIGNED_BYTES + MAC_BYTES || in.getInt(0) != MAGIC) {
                return null;
            }
            byte[] given = new byte[MAC_BYTES];
            in.get(SIGNED_BYTES, given);
            if (!MessageDigest.isEqual(given, sign(in))) {
                return null;
            }
            in.getInt();
            return new MtuProbe(
                    in.get() == 1,
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getInt(),
                    in.getInt(),
                    in.getInt());
        }

        private byte[] sign(ByteBuffer datagram) {
            mac.update(datagram.array(), 0, SIGNED_BYTES);
            return Arrays.copyOf(mac.doFinal(), MAC_BYTES);
        }
    }
}
