package io.understudy.host.log;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Puts a bounded queue in front of a stream of text, as {@link QueuedHandler} does for a log. */
public final class QueuedOutput {

    private static final System.Logger LOG = System.getLogger(QueuedOutput.class.getName());

    private final WriteQueue queue;
    private final PrintStream stream;

    /** Starts the thread that writes to {@code target} for the rest of the process. */
    public QueuedOutput(PrintStream target) {
        queue = new WriteQueue("understudy-output", QueuedOutput::reportDropped);
        OutputStream buffer =
                new ByteArrayOutputStream() {
                    @Override
                    public synchronized void flush() {
                        String text = toString(StandardCharsets.UTF_8);
                        reset();
                        if (!text.isEmpty()) {
                            queue.offer(() -> print(target, text));
                        }
                    }
                };
        stream = new PrintStream(buffer, false, StandardCharsets.UTF_8);
    }

    /** Returns the stream that never blocks. Each flush queues what was printed before it. */
    public PrintStream stream() {
        return stream;
    }

    /** Waits briefly for the queued text. Call it before {@link Runtime#halt}. */
    public void drain() {
        queue.drain();
    }

    private static void print(PrintStream target, String text) {
        target.print(text);
        target.flush();
    }

    private static void reportDropped(long count) {
        LOG.log(System.Logger.Level.WARNING, count + " lines were dropped: the output was blocked");
    }
}
