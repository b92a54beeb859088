package io.understudy.aaa.journal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Optional;

/**
 * A command that an administrator has typed on a device, or was not allowed to type.
 *
 * @param device its name
 * @param address its address
 * @param port the line on which the administrator works
 * @param station from where
 * @param level of the administrator on the device
 * @param command empty for the beginning and end of the work on the device
 * @param node the server that answered
 */
public record CommandRecord(
        Instant at,
        Kind kind,
        String user,
        String device,
        String address,
        String port,
        String station,
        int level,
        String command,
        String node) {

    private static final byte MARK = 3;

    /** The ways in which a command ends, and the work on the device. */
    public enum Kind {
        TYPED,
        REFUSED,
        BEGAN,
        ENDED
    }

    /** Reads a record of the journal; empty if it is of another kind. */
    public static Optional<CommandRecord> read(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != MARK) {
            return Optional.empty();
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            in.readByte();
            return Optional.of(
                    new CommandRecord(
                            Instant.ofEpochMilli(in.readLong()),
                            Kind.valueOf(in.readUTF()),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readInt(),
                            in.readUTF(),
                            in.readUTF()));
        } catch (IOException e) {
            throw new UncheckedIOException("only whole records are written", e);
        }
    }

    /** Returns the same record with another text of the command. */
    CommandRecord withCommand(String text) {
        return new CommandRecord(at, kind, user, device, address, port, station, level, text, node);
    }

    /** Returns the record as the journal keeps it. */
    public byte[] bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(MARK);
            out.writeLong(at.toEpochMilli());
            out.writeUTF(kind.name());
            for (String text : new String[] {user, device, address, port, station}) {
                out.writeUTF(text);
            }
            out.writeInt(level);
            out.writeUTF(command);
            out.writeUTF(node);
        } catch (IOException e) {
            throw new UncheckedIOException("memory takes everything", e);
        }
        return bytes.toByteArray();
    }
}
