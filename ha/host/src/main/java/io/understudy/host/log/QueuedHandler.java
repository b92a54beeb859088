package io.understudy.host.log;

import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Puts a bounded queue in front of a log handler. The JDK's handlers write in the caller's thread,
 * so a stalled journal, terminal or disk would stop a thread that has a deadline to keep.
 */
public final class QueuedHandler extends Handler {

    private static final Formatter MESSAGES = new SimpleFormatter();

    private final Handler target;
    private final WriteQueue queue;

    /** Takes over the target's filter, so that rejected records do not fill the queue. */
    QueuedHandler(Handler target) {
        this.target = target;
        this.queue = new WriteQueue("understudy-log", count -> target.publish(dropped(count)));
        setLevel(target.getLevel());
        setFilter(target.getFilter());
        target.setFilter(null);
    }

    /** Queues the root logger's console and file handlers from now on. Idempotent. */
    public static synchronized void install() {
        Logger root = Logger.getLogger("");
        for (Handler handler : root.getHandlers()) {
            if (handler instanceof ConsoleHandler || handler instanceof FileHandler) {
                root.addHandler(new QueuedHandler(handler));
                root.removeHandler(handler);
            }
        }
    }

    /** Restores the former handlers, so that an undeployed application can be unloaded. */
    public static synchronized void uninstall() {
        Logger root = Logger.getLogger("");
        for (Handler handler : root.getHandlers()) {
            // A blocked handler keeps its queue: it would hold up the shutdown.
            if (handler instanceof QueuedHandler queued && queued.queue.drain()) {
                queued.target.setFilter(queued.getFilter());
                root.addHandler(queued.target);
                root.removeHandler(queued);
                queued.queue.close();
            }
        }
    }

    /** Waits briefly for the queued records. Call it before {@link Runtime#halt}. */
    public static void drain() {
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            if (handler instanceof QueuedHandler queued) {
                queued.queue.drain();
            }
        }
    }

    @Override
    public void publish(LogRecord record) {
        if (isLoggable(record)) {
            // The parameters may change once the caller goes on.
            LogRecord copy = new LogRecord(record.getLevel(), MESSAGES.formatMessage(record));
            copy.setLoggerName(record.getLoggerName());
            copy.setInstant(record.getInstant());
            copy.setThrown(record.getThrown());
            copy.setSourceClassName(null);
            queue.offer(() -> target.publish(copy));
        }
    }

    @Override
    public void flush() {
        queue.offer(target::flush);
    }

    @Override
    public void close() {
        if (queue.drain()) {
            target.close();
        }
        queue.close();
    }

    private static LogRecord dropped(long count) {
        LogRecord record =
                new LogRecord(
                        Level.WARNING, count + " log records were dropped: the log was blocked");
        record.setLoggerName(QueuedHandler.class.getName());
        return record;
    }
}
