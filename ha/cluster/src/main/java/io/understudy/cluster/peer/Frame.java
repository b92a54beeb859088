package io.understudy.cluster.peer;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * What members exchange on an encrypted connection, one after the other: kind (1 byte), number (8),
 * length (4), content.
 *
 * @param number of the call that it belongs to, chosen by the caller; 0 for what belongs to none
 */
record Frame(Kind kind, long number, byte[] content) {

    /** A body of the largest size with its path. */
    private static final int MOST = PeerServer.MAXIMUM_BODY + 1024;

    /**
     * The number of a {@link Kind#HELLO}. Without it, version 1.1 sends errors as plain English.
     */
    static final long READS_CODES = 1;

    private static final String CODED = "\0";
    private static final Kind[] KINDS = Kind.values();

    /** The order counts: it is what is sent. New ones come last. */
    enum Kind {
        /** Begins a connection: what the caller says of itself. */
        HELLO,
        /** Answers {@link #HELLO}: calls may come. */
        WELCOME,
        /** Answers {@link #HELLO}: the caller has another secret. */
        STRANGER,
        /** Asks: a {@link Call}. */
        CALL,
        /** Asks for a stream: a {@link Call}. */
        STREAM,
        /** Asks for a {@link PeerChannel}: a {@link Call} without a body. */
        CHANNEL,
        /** Answers well: JSON, or nothing before a stream or a channel. */
        ANSWER,
        /** Answers no: why. Nothing was done. */
        REFUSAL,
        /** Answers that it failed: why. Also ends a stream as an error. */
        FAILURE,
        /** A piece of a stream. */
        DATA,
        /** Ends a stream well: a cut can never look like the end. */
        END,
        /** Asks for a {@link #PONG}. */
        PING,
        /** Says that the other end is there. */
        PONG
    }

    static Frame of(Kind kind, long number, String text) {
        return new Frame(kind, number, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a refusal or a failure. */
    static Frame error(Kind kind, long number, Phrase why) {
        String json = new String(PeerJson.write(new CodedError(why)), StandardCharsets.UTF_8);
        return of(kind, number, CODED + json);
    }

    /** Returns the cause that a refusal or a failure holds. */
    Phrase message() {
        String text = text();
        try {
            return text.startsWith(CODED)
                    ? PeerJson.read(
                                    text.substring(1).getBytes(StandardCharsets.UTF_8),
                                    CodedError.class)
                            .cause()
                    : Phrase.plain(text);
        } catch (IOException unreadable) {
            return Phrase.plain(text.substring(1));
        }
    }

    private record CodedError(@EnglishInJson Phrase cause) {}

    static Frame of(Kind kind) {
        return new Frame(kind, 0, new byte[0]);
    }

    String text() {
        return new String(content, StandardCharsets.UTF_8);
    }

    /** Writes this; the caller flushes. */
    void write(DataOutputStream out) throws IOException {
        out.writeByte(kind.ordinal());
        out.writeLong(number);
        out.writeInt(content.length);
        out.write(content);
    }

    /**
     * Reads the next one.
     *
     * @throws EOFException if the connection ended, between two frames or within one
     * @throws TooLargeException if the frame is larger than any may be
     */
    static Frame read(DataInputStream in) throws IOException {
        int kind = in.readUnsignedByte();
        long number = in.readLong();
        int length = in.readInt();
        if (kind >= KINDS.length) {
            throw new IOException("a frame of the unknown kind " + kind);
        }
        if (length < 0 || length > MOST) {
            throw new TooLargeException(length);
        }
        byte[] content = new byte[length];
        in.readFully(content);
        return new Frame(KINDS[kind], number, content);
    }

    /** Thrown for a frame that is larger than any may be. */
    static final class TooLargeException extends IOException {

        private static final long serialVersionUID = 1L;

        TooLargeException(int length) {
            super("a frame of " + length + " bytes");
        }
    }
}
