package io.understudy.storage.mirror.block;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * What the two copies tell each other.
 *
 * @param number see its type
 * @param data from its position 0 to its limit
 */
public record Message(Type type, long number, ByteBuffer data) {

    private static final ByteBuffer NO_DATA = ByteBuffer.allocate(0);
    private static final Type[] TYPES = Type.values();

    /** Their order is part of the protocol, and of a redo log. */
    public enum Type {
        /** From the standby: the epoch that it follows, and its state. */
        HELLO,
        /** The primary's state. */
        WELCOME,
        /** Asks for the hashes of a region. */
        COMPARE,
        /** From the standby: a region, and the hashes of its chunks. */
        HASHES,
        /** A catch-up of about so many bytes begins. It ends with a checkpoint. */
        BEGIN,
        /** An offset, and what is written there. */
        WRITE,
        /** Asks for a sync; with the number of the primary's writes so far. */
        FLUSH,
        /** From the standby: so many of the primary's writes are on its disk. */
        FLUSHED,
        /** As a flush, and with the state that the standby has afterwards. */
        CHECKPOINT,
        /** From the standby: the position of a checkpoint that is on its disk. */
        CHECKPOINTED,
        /** The image's new size. */
        GROW,
        /** Asks for a sign of life; with the percentage of the catch-up. */
        PING,
        /** From the standby: it is making progress. */
        PONG
    }

    public Message(Type type, long number) {
        this(type, number, NO_DATA);
    }

    /**
     * @param scratch at least as long as the data
     */
    public void write(DataOutput out, byte[] scratch) throws IOException {
        data.get(0, scratch, 0, data.limit());
        out.writeByte(type.ordinal());
        out.writeLong(number);
        out.writeInt(data.limit());
        out.write(scratch, 0, data.limit());
    }

    /** Reads a whole message, whose data is then in {@code into}. */
    public static Message read(DataInput in, byte[] scratch, ByteBuffer into) throws IOException {
        int type = in.readUnsignedByte();
        long number = in.readLong();
        int length = in.readInt();
        if (type >= TYPES.length || length < 0 || length > into.capacity()) {
            throw new ProtocolException("message of type " + type + " and length " + length);
        }
        in.readFully(scratch, 0, length);
        return new Message(TYPES[type], number, into.clear().put(scratch, 0, length).flip());
    }
}
