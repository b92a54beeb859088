package io.understudy.cluster.peer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * What is asked of a member, as the content of a {@link Frame}: length of the path (2 bytes), path,
 * body.
 *
 * @param path begins with a slash
 * @param body JSON, or empty
 */
record Call(String path, byte[] body) {

    byte[] encoded() {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + name.length + body.length)
                .putShort((short) name.length)
                .put(name)
                .put(body)
                .array();
    }

    static Call decode(byte[] content) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(content);
        int length = bytes.remaining() < Short.BYTES ? -1 : bytes.getShort();
        if (length < 0 || length > bytes.remaining()) {
            throw new IOException("a call without a path");
        }
        byte[] name = new byte[length];
        bytes.get(name);
        byte[] body = new byte[bytes.remaining()];
        bytes.get(body);
        return new Call(new String(name, StandardCharsets.UTF_8), body);
    }
}
