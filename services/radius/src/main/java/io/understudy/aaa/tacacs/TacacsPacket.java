package io.understudy.aaa.tacacs;

import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Proof;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A packet of TACACS+ with its body in the open. On the wire a pad made of the secret covers the
 * body (RFC 8907, section 4.5).
 *
 * @param sequence odd from devices, even from servers
 * @param session chosen by the device, the same in all packets of one exchange
 */
record TacacsPacket(int version, int type, int sequence, int flags, int session, byte[] body) {

    static final int LOGIN = 1;
    static final int RIGHTS = 2;
    static final int ACCOUNTING = 3;

    /** The body is not covered: only for tests on a desk, and never taken here. */
    static final int UNCOVERED = 1;

    /** The device wants more than one exchange on a connection. */
    static final int SINGLE_CONNECTION = 4;

    static final int HEADER = 12;
    static final int MAJOR_VERSION = 0xc;

    /** All fields and arguments of the longest packet that makes sense. */
    static final int LONGEST_BODY = 1 << 16;

    private static final int PAD = 16;

    /** Reads a packet; null if the connection has ended before it. */
    static TacacsPacket read(InputStream in, byte[] secret)
            throws IOException, MalformedPacketException {
        int first = in.read();
        if (first < 0) {
            return null;
        }
        byte[] rest = in.readNBytes(HEADER - 1);
        if (rest.length < HEADER - 1) {
            throw new EOFException("a header is cut off");
        }
        ByteBuffer header = ByteBuffer.allocate(HEADER).put((byte) first).put(rest).rewind();
        int version = header.get() & 0xff;
        int type = header.get() & 0xff;
        int sequence = header.get() & 0xff;
        int flags = header.get() & 0xff;
        int session = header.getInt();
        int length = header.getInt();
        if (version >> 4 != MAJOR_VERSION || length < 0 || length > LONGEST_BODY) {
            throw new MalformedPacketException("this is no packet of TACACS+");
        }
        byte[] body = in.readNBytes(length);
        if (body.length < length) {
            throw new EOFException("a body is cut off");
        }
        cover(body, version, sequence, session, secret);
        return new TacacsPacket(version, type, sequence, flags, session, body);
    }

    /** Returns the packet as it is on the wire. */
    byte[] bytes(byte[] secret) {
        byte[] covered = body.clone();
        cover(covered, version, sequence, session, secret);
        return ByteBuffer.allocate(HEADER + body.length)
                .put((byte) version)
                .put((byte) type)
                .put((byte) sequence)
                .put((byte) flags)
                .putInt(session)
                .putInt(body.length)
                .put(covered)
                .array();
    }

    /** Covers a body, or uncovers it: it is the same. */
    private static void cover(byte[] body, int version, int sequence, int session, byte[] secret) {
        byte[] seed =
                ByteBuffer.allocate(4 + secret.length + 2)
                        .putInt(session)
                        .put(secret)
                        .put((byte) version)
                        .put((byte) sequence)
                        .array();
        byte[] pad = new byte[0];
        for (int at = 0; at < body.length; at++) {
            if (at % PAD == 0) {
                pad = Proof.md5(seed, pad);
            }
            body[at] ^= pad[at % PAD];
        }
    }

    /** Returns the answer to this packet. */
    TacacsPacket answer(byte[] answer) {
        return new TacacsPacket(
                version, type, sequence + 1, flags & SINGLE_CONNECTION, session, answer);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TacacsPacket packet
                && Arrays.equals(bytes(new byte[0]), packet.bytes(new byte[0]));
    }

    @Override
    public int hashCode() {
        return session;
    }
}
