package io.understudy.devices.speak;

import io.understudy.text.TextDecoder;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The output of a shell since the last command. The library writes to it on its threads; one other
 * thread waits and reads.
 */
final class ShellOutput extends OutputStream {

    private static final int MOST_BYTES = 16 * 1024 * 1024;
    private static final int FIRST_BYTES = 8 * 1024;

    /** Colours, cursor movements and window titles; then characters that only move the cursor. */
    private static final Pattern CONTROL =
            Pattern.compile(
                    "\\x1b\\[[0-9;?]*["
                            + " -/]*[@-~]|\\x1b\\][^\\x07]*\\x07|\\x1b[()][A-Z0-9]|\\x1b[=>78]"
                            + "|[\\x00\\x07]");

    private static final Pattern LEFT = Pattern.compile("\\x1b\\[(\\d{1,3})D");

    private final Charset charset;
    private byte[] bytes = new byte[FIRST_BYTES];
    private int length;
    private boolean full;
    private boolean ended;

    ShellOutput(Charset charset) {
        this.charset = charset;
    }

    @Override
    public synchronized void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] from, int offset, int count) {
        if (length + count > MOST_BYTES) {
            full = true;
        } else {
            if (length + count > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + count));
            }
            System.arraycopy(from, offset, bytes, length, count);
            length += count;
        }
        notifyAll();
    }

    @Override
    public synchronized void close() {
        ended = true;
        notifyAll();
    }

    synchronized boolean isFull() {
        return full;
    }

    synchronized boolean isEnded() {
        return ended;
    }

    synchronized int length() {
        return length;
    }

    synchronized void clear() {
        length = 0;
        bytes = new byte[FIRST_BYTES];
    }

    /**
     * Waits until there is more than a number of bytes.
     *
     * @return whether there is, and not just the end of the time
     */
    synchronized boolean awaitMore(int than, long millis) throws InterruptedException {
        long until = System.nanoTime() + millis * 1_000_000;
        while (length <= than && !full && !ended) {
            long left = (until - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(left);
        }
        return length > than;
    }

    /** Returns the text as it stands on a screen, with {@code U+FFFD} for invalid bytes. */
    synchronized String text() {
        return clean(decode(0));
    }

    /** Returns the last characters only, for a look at what the shell waits for. */
    synchronized String end(int most) {
        return clean(decode(Math.max(0, length - most)));
    }

    /** Returns the last characters, but none from before a position. */
    synchronized String endAfter(int position, int most) {
        return end(Math.min(most, length - position));
    }

    /** Returns whether a part of the text has a character that stands for invalid bytes. */
    synchronized boolean isGarbled(String part) {
        return part.indexOf('\uFFFD') >= 0
                && TextDecoder.strict(Arrays.copyOf(bytes, length), charset).isEmpty();
    }

    private String decode(int from) {
        return new String(bytes, from, length - from, charset);
    }

    private static String clean(String text) {
        String moved =
                LEFT.matcher(text).replaceAll(by -> "\b".repeat(Integer.parseInt(by.group(1))));
        String plain = CONTROL.matcher(moved).replaceAll("");
        StringBuilder screen = new StringBuilder(plain.length());
        int lineStart = 0;
        for (int i = 0; i < plain.length(); i++) {
            char one = plain.charAt(i);
            if (one == '\n') {
                screen.append(one);
                lineStart = screen.length();
            } else if (one == '\b') {
                screen.setLength(Math.max(lineStart, screen.length() - 1));
            } else if (one == '\r') {
                // Back to the start of the line: what follows on it replaces it.
                boolean more = i + 1 < plain.length() && "\r\n".indexOf(plain.charAt(i + 1)) < 0;
                if (more) {
                    screen.setLength(lineStart);
                }
            } else {
                screen.append(one);
            }
        }
        return screen.toString();
    }
}
