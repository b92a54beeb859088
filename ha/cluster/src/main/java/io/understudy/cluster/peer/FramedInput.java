package io.understudy.cluster.peer;

import io.understudy.cluster.peer.Dialling.Connection;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;

/** Reads what {@link FramedOutput} wrote, on a connection of its own. */
final class FramedInput extends InputStream {

    private final Connection connection;
    private final Phrase source;
    private final Duration limit;
    private final StallWatch watch;
    private ByteBuffer frame = ByteBuffer.allocate(0);
    private boolean ended;

    /**
     * @param source names it in messages
     * @param limit for each wait for more
     */
    FramedInput(
            Connection connection,
            Phrase source,
            Duration limit,
            ScheduledExecutorService scheduler) {
        this.connection = connection;
        this.source = source;
        this.limit = limit;
        this.watch = new StallWatch(scheduler, limit, connection::close);
    }

    @Override
    public int read() throws IOException {
        return ready() ? frame.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!ready()) {
            return -1;
        }
        int part = Math.min(length, frame.remaining());
        frame.get(bytes, offset, part);
        return part;
    }

    @Override
    public int available() {
        return frame.remaining();
    }

    private boolean ready() throws IOException {
        while (!frame.hasRemaining() && !ended) {
            Frame next = next();
            switch (next.kind()) {
                case DATA -> frame = ByteBuffer.wrap(next.content());
                case END -> ended = true;
                default ->
                        throw new PhrasedIOException("peer.stream-failed", source, next.message());
            }
        }
        return frame.hasRemaining();
    }

    private Frame next() throws IOException {
        watch.begin();
        try {
            return Frame.read(connection.in());
        } catch (IOException e) {
            Phrase why =
                    watch.stalled()
                            ? Phrase.of("peer.stream-silent", limit.toMillis())
                            : Phrase.of("peer.connection-cut");
            throw new PhrasedIOException(Phrase.of("peer.stream-broken", source, why), e);
        } finally {
            watch.end();
        }
    }

    /** Ends a stream that nobody reads. */
    void discard() {
        watch.close();
        frame = ByteBuffer.allocate(0);
        ended = true;
        connection.close();
    }

    @Override
    public void close() {
        discard();
    }
}
