package io.understudy.aaa.tacacs;

import io.understudy.aaa.packet.MalformedPacketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The fields of a body: some numbers, then texts whose lengths are among them. They must fill the
 * body exactly; if not, the device has probably covered it with another secret.
 */
final class TacacsFields {

    private final byte[] body;
    private int at;

    TacacsFields(byte[] body) {
        this.body = body;
    }

    int next() throws MalformedPacketException {
        return next(1)[0] & 0xff;
    }

    int nextShort() throws MalformedPacketException {
        return ByteBuffer.wrap(next(2)).getShort() & 0xffff;
    }

    byte[] next(int length) throws MalformedPacketException {
        if (at + length > body.length) {
            throw new MalformedPacketException("its fields are longer than it is");
        }
        at += length;
        return Arrays.copyOfRange(body, at - length, at);
    }

    String text(int length) throws MalformedPacketException {
        return new String(next(length), StandardCharsets.UTF_8);
    }

    List<String> texts(byte[] lengths) throws MalformedPacketException {
        List<String> texts = new ArrayList<>();
        for (byte length : lengths) {
            texts.add(text(length & 0xff));
        }
        return texts;
    }

    void end() throws MalformedPacketException {
        if (at != body.length) {
            throw new MalformedPacketException("it is longer than its fields");
        }
    }
}
