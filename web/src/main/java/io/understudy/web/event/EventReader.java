package io.understudy.web.event;

import io.understudy.core.view.EventView;
import io.understudy.json.Json;
import io.understudy.node.face.Events;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * One reader of the event stream: writes when there is something and the connection takes it, else
 * a comment now and then, by which both sides find out that the other is gone.
 */
final class EventReader implements EventWaiters.Waiter, WriteListener, AsyncListener {

    /** How long nothing may be written. */
    static final Duration HEARTBEAT = Duration.ofSeconds(5);

    /** A connection that takes nothing for so long is given up. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int BATCH = 50;

    private final Events log;
    private final EventFilter filter;
    private final EventWaiters waiters;
    private AsyncContext asynchronous;
    private ServletOutputStream out;
    private long last;
    private long wroteAt = System.nanoTime();
    private boolean greeted;
    private boolean unflushed;

    /** The connection may be written to: its listener is there. */
    private boolean ready;

    private boolean over;

    EventReader(Events log, EventFilter filter, long after, EventWaiters waiters) {
        this.log = log;
        this.filter = filter;
        this.last = after;
        this.waiters = waiters;
    }

    /** Begins to write; who was admitted and cannot be written to leaves again. */
    void begin(AsyncContext connection) throws IOException {
        try {
            synchronized (this) {
                asynchronous = connection;
                out = connection.getResponse().getOutputStream();
            }
            connection.addListener(this);
            out.setWriteListener(this);
            writable();
        } catch (IOException | RuntimeException e) {
            waiters.leave(this);
            throw e;
        }
    }

    /** The container may say so itself before, and some do not before something was written. */
    private synchronized void writable() {
        ready = true;
    }

    @Override
    public void onWritePossible() {
        writable();
        look();
    }

    /** Writes what there is, if the connection takes it; never blocks. */
    @Override
    public synchronized boolean look() {
        if (over || !ready) {
            return over;
        }
        try {
            if (out.isReady()) {
                write();
            } else if (System.nanoTime() - wroteAt > PATIENCE.toNanos()) {
                end();
            }
        } catch (IOException | RuntimeException gone) {
            end();
        }
        return over;
    }

    private void write() throws IOException {
        List<EventView> fresh = log.lastEvent() > last ? log.events(last, BATCH) : List.of();
        boolean silent = System.nanoTime() - wroteAt > HEARTBEAT.toNanos();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (!greeted) {
            greeted = true;
            line(bytes, "retry: 2000\n");
        }
        for (EventView event : fresh) {
            last = event.number();
            if (filter.passes(event)) {
                line(
                        bytes,
                        "id: " + last + "\ndata: " + Json.STRICT.writeValueAsString(event) + "\n");
            }
        }
        if (bytes.size() == 0 && silent) {
            // Without data it is no event, and still says where to go on.
            line(bytes, ": beat\nid: " + last + "\n");
        }
        if (bytes.size() > 0) {
            out.write(bytes.toByteArray());
            wroteAt = System.nanoTime();
            unflushed = true;
        }
        if (unflushed && out.isReady()) {
            out.flush();
            unflushed = false;
        }
    }

    private static void line(ByteArrayOutputStream bytes, String text) {
        bytes.writeBytes((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Ends the stream; the reader comes back by itself if it wants to. */
    @Override
    public void end() {
        AsyncContext connection;
        synchronized (this) {
            if (over) {
                return;
            }
            over = true;
            connection = asynchronous;
        }
        waiters.leave(this);
        try {
            if (connection != null) {
                connection.complete();
            }
        } catch (IllegalStateException ended) {
            // The container was faster.
            return;
        }
    }

    @Override
    public void onError(Throwable gone) {
        end();
    }

    @Override
    public void onComplete(AsyncEvent event) {
        end();
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        end();
    }

    @Override
    public void onError(AsyncEvent event) {
        end();
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
        // Is never started a second time.
    }
}
