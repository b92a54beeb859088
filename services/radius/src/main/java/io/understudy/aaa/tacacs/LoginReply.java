package io.understudy.aaa.tacacs;

import io.understudy.aaa.packet.MalformedPacketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The packets of a login after its first one (RFC 8907, sections 5.2 and 5.3). */
final class LoginReply {

    static final int PASS = 1;
    static final int FAIL = 2;
    static final int GET_USER = 4;
    static final int GET_PASSWORD = 5;
    static final int ERROR = 7;

    private static final int DO_NOT_SHOW = 1;
    private static final int ABORTED = 1;

    private LoginReply() {}

    static byte[] body(int status, String message) {
        byte[] text = message.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(6 + text.length)
                .put((byte) status)
                .put((byte) (status == GET_PASSWORD ? DO_NOT_SHOW : 0))
                .putShort((short) text.length)
                .putShort((short) 0)
                .put(text)
                .array();
    }

    /** Returns what a user has typed; null if the user has given up. */
    static byte[] typed(byte[] body) throws MalformedPacketException {
        TacacsFields fields = new TacacsFields(body);
        int message = fields.nextShort();
        int data = fields.nextShort();
        int flags = fields.next();
        byte[] typed = fields.next(message);
        fields.next(data);
        fields.end();
        return (flags & ABORTED) == 0 ? typed : null;
    }
}
