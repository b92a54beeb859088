package io.understudy.storage.mariadb.snapshot;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * The text of a {@code mariadb-dump} on its way to the client program, made fit for the server that
 * it is loaded into. Written down, a value takes up to twice the room that it has in its row, and a
 * command must not be larger than the server's {@code max_allowed_packet}: a long value is sent
 * before its command, in parts, and put together there. Definitions of tables are passed on as a
 * whole, so that they can be changed.
 *
 * <p>Memory is held for one command without its long values. One that is cut is not passed on.
 */
final class FittedScript extends FilterOutputStream {

    private static final int LARGEST_HELD = 8 * 1024 * 1024;
    private static final int SMALLEST_PART = 1024;
    private static final String VARIABLE = "@understudy_";
    private static final byte[] BINARY = bytes("_binary ");
    private static final byte[] TABLE = bytes("CREATE TABLE ");

    private final UnaryOperator<String> tables;
    private final int most;
    private byte[] held = new byte[64 * 1024];
    private int size;

    /** The sign that ends the name or text one is in; 0 outside. */
    private byte quote;

    private boolean escaped;

    /** Where the text that one is in begins, with its quote. */
    private int text;

    /** How many texts of this command were sent before it. */
    private int sent;

    /** Whether the text that one is in is sent before its command, and what it begins with. */
    private boolean sending;

    private String introducer = "";

    /**
     * @param tables changes the definition of a table
     * @param packet the server's {@code max_allowed_packet}
     */
    FittedScript(OutputStream client, UnaryOperator<String> tables, long packet) {
        super(client);
        this.tables = tables;
        this.most = (int) Math.min(LARGEST_HELD, packet / 2);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int at = offset; at < offset + length; at++) {
            pass(bytes[at]);
        }
    }

    private void pass(byte next) throws IOException {
        if (quote == 0) {
            hold(next);
            if (next == '\'' || next == '"' || next == '`') {
                quote = next;
                text = size - 1;
            } else if (next == ';') {
                end();
            }
        } else if (escaped) {
            hold(next);
            escaped = false;
        } else if (next == quote) {
            hold(next);
            quote = 0;
            if (sending) {
                sendLast();
            }
        } else {
            // A character of several bytes is not taken apart.
            if (quote == '\'' && (next & 0xc0) != 0x80 && tooLong()) {
                send();
            }
            hold(next);
            escaped = next == '\\' && quote != '`';
        }
    }

    /** Returns whether what is held of the text that one is in is to be sent now. */
    private boolean tooLong() {
        int length = size - text;
        return sending ? length >= most : size >= most && length >= SMALLEST_PART;
    }

    private void hold(byte next) {
        if (size == held.length) {
            held = Arrays.copyOf(held, 2 * size);
        }
        held[size++] = next;
    }

    /** Sends what is held of the text that one is in. */
    private void send() throws IOException {
        if (!sending) {
            int before = text - BINARY.length;
            boolean binary =
                    before >= 0 && Arrays.equals(held, before, text, BINARY, 0, BINARY.length);
            introducer = binary ? "_binary " : "";
            out.write(bytes("SET " + VARIABLE + sent + " = " + introducer + "'"));
            out.write(held, text + 1, size - text - 1);
            out.write(bytes("';\n"));
            text = binary ? before : text;
            sending = true;
        } else {
            append(VARIABLE + sent);
        }
        size = text;
        hold((byte) '\'');
    }

    private void append(String variable) throws IOException {
        out.write(bytes("SET " + variable + " = concat(" + variable + ", " + introducer + "'"));
        out.write(held, text + 1, size - text - 1);
        out.write(bytes("');\n"));
    }

    /** Sends the rest of a text, and lets the command take it from there. */
    private void sendLast() throws IOException {
        size--;
        String variable = VARIABLE + sent;
        append(variable);
        // A value too large for this server would be NULL, with a warning only.
        String check =
                "SET @understudy = if(%s IS NULL,"
                        + " 'SIGNAL SQLSTATE ''45000'' SET MYSQL_ERRNO = %d', 'DO 0');\n"
                        + "PREPARE understudy FROM @understudy;\nEXECUTE understudy;\n";
        out.write(bytes(check.formatted(variable, MariaTrouble.TOO_LARGE)));
        size = text;
        for (byte one : bytes(variable)) {
            hold(one);
        }
        sending = false;
        sent++;
    }

    /** Passes a command on. */
    private void end() throws IOException {
        int begin = 0;
        while (Character.isWhitespace(held[begin])) {
            begin++;
        }
        int after = begin + TABLE.length;
        if (after <= size && Arrays.equals(held, begin, after, TABLE, 0, TABLE.length)) {
            out.write(table(Arrays.copyOf(held, size)));
        } else {
            out.write(held, 0, size);
        }
        for (; sent > 0; sent--) {
            out.write(bytes("\nSET " + VARIABLE + (sent - 1) + " = NULL;"));
        }
        size = 0;
    }

    private byte[] table(byte[] definition) {
        String text = new String(definition, StandardCharsets.UTF_8);
        // A default may hold bytes that are no characters.
        boolean readable = Arrays.equals(definition, bytes(text));
        return readable ? bytes(tables.apply(text)) : definition;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
