package io.understudy.aaa.journal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The outcome of one login, in words that an administrator understands.
 *
 * @param accepted whether the user was let in
 * @param user the name as it was sent
 * @param station who asked to be let in, mostly a hardware address
 * @param device the name of the device that asked here
 * @param address its address
 * @param port of the device
 * @param rule the row that decided
 * @param node the server that answered
 * @param explanation the rules that a rejected login reached, as JSON; empty if not recorded
 */
public record LoginRecord(
        Instant at,
        boolean accepted,
        String user,
        String method,
        String station,
        String device,
        String address,
        String port,
        String why,
        String rule,
        String node,
        String explanation) {

    private static final byte KIND = 2;

    /** Creates a record without an explanation. */
    public LoginRecord(
            Instant at,
            boolean accepted,
            String user,
            String method,
            String station,
            String device,
            String address,
            String port,
            String why,
            String rule,
            String node) {
        this(at, accepted, user, method, station, device, address, port, why, rule, node, "");
    }

    /** Returns this record with an explanation. */
    public LoginRecord withExplanation(String json) {
        return new LoginRecord(
                at, accepted, user, method, station, device, address, port, why, rule, node, json);
    }

    /** Reads a record of the journal; empty if it is of another kind. */
    public static Optional<LoginRecord> read(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != KIND) {
            return Optional.empty();
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            in.readByte();
            return Optional.of(
                    new LoginRecord(
                            Instant.ofEpochMilli(in.readLong()),
                            in.readBoolean(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readUTF(),
                            in.available() > 0 ? in.readUTF() : ""));
        } catch (IOException e) {
            throw new UncheckedIOException("only whole records are written", e);
        }
    }

    /** Returns the record as the journal keeps it. */
    public byte[] bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(KIND);
            out.writeLong(at.toEpochMilli());
            out.writeBoolean(accepted);
            for (String text :
                    new String[] {user, method, station, device, address, port, why, rule, node}) {
                out.writeUTF(text);
            }
            // An earlier release ignores what follows.
            if (!explanation.isEmpty()) {
                out.writeUTF(explanation);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory takes everything", e);
        }
        return bytes.toByteArray();
    }

    /** Returns the record as a line; what comes from outside cannot begin another one. */
    public String line() {
        StringBuilder line = new StringBuilder(200);
        line.append(at.truncatedTo(ChronoUnit.MILLIS))
                .append(' ')
                .append(accepted ? "accepted" : "refused")
                .append(' ');
        quote(line, user);
        line.append(" by ").append(method).append(" at ");
        quote(line, device);
        line.append(" (").append(address);
        if (!port.isEmpty()) {
            line.append(", port ");
            quote(line, port);
        }
        line.append(')');
        if (!station.isEmpty()) {
            line.append(" from ");
            quote(line, station);
        }
        line.append(": ");
        escape(line, why);
        line.append(" [").append(rule.isEmpty() ? "no rule" : rule).append("; ").append(node);
        return line.append(']').toString();
    }

    /** Returns a text from outside in quotation marks, as it cannot begin another line. */
    public static String quoted(String text) {
        StringBuilder line = new StringBuilder(text.length() + 2);
        quote(line, text);
        return line.toString();
    }

    private static void quote(StringBuilder line, String text) {
        line.append('"');
        escape(line, text);
        line.append('"');
    }

    private static boolean isPlain(char c) {
        return c >= ' ' && c <= '~' && c != '"' && c != '\\';
    }

    private static void escape(StringBuilder line, String text) {
        int plain = 0;
        while (plain < text.length() && isPlain(text.charAt(plain))) {
            plain++;
        }
        line.append(text.substring(0, plain));
        for (int i = plain; i < text.length(); i++) {
            char c = text.charAt(i);
            int kind = Character.getType(c);
            boolean hidden =
                    Character.isISOControl(c)
                            || kind == Character.FORMAT
                            || kind == Character.LINE_SEPARATOR
                            || kind == Character.PARAGRAPH_SEPARATOR;
            if (hidden) {
                line.append(String.format("\\u%04x", (int) c));
            } else {
                if (c == '"' || c == '\\') {
                    line.append('\\');
                }
                line.append(c);
            }
        }
    }
}
