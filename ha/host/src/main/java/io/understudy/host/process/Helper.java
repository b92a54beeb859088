package io.understudy.host.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * A small program that does the same again and again, each time it is given a line: to start a
 * process for each time costs several programs more. It ends when this is closed, after what it
 * does, and with this node. No method waits for it. Not thread safe.
 */
public final class Helper implements AutoCloseable {

    private static final int OUTPUT_LIMIT = 64 * 1024;

    private final Process process;
    private final StringBuilder said = new StringBuilder();

    Helper(Process process) {
        this.process = process;
    }

    /**
     * Gives it a line and forgets what it said before. Only when it has answered the one before:
     * otherwise this could wait.
     *
     * @return false if it has ended
     */
    public boolean ask(String line) {
        said.setLength(0);
        try {
            OutputStream input = process.getOutputStream();
            input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            input.flush();
            return process.isAlive();
        } catch (IOException ended) {
            return false;
        }
    }

    /**
     * Returns what it has said since it was asked, at most 64 KiB.
     *
     * @throws IOException if its output cannot be read any more
     */
    public String said() throws IOException {
        InputStream output = process.getInputStream();
        int there = output.available();
        while (there > 0 && said.length() < OUTPUT_LIMIT) {
            said.append(new String(output.readNBytes(there), StandardCharsets.UTF_8));
            there = output.available();
        }
        return said.toString();
    }

    /** Returns whether it has ended, by itself or killed. */
    public boolean hasEnded() {
        return !process.isAlive();
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            process.destroy();
        }
    }
}
