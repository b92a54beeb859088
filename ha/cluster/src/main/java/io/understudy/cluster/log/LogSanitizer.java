package io.understudy.cluster.log;

import io.understudy.text.SingleLine;
import java.util.function.LongSupplier;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Protects a log from the clients of a process. It escapes line ends in messages and exceptions, so
 * that no text can pose as a record, and it applies {@link LogRateLimiter}.
 */
public final class LogSanitizer implements Filter {

    private static final Formatter MESSAGES = new SimpleFormatter();

    /**
     * Payara Micro lists its URLs there, line by line. Tools parse that, and no client adds to it.
     */
    private static final String STARTUP_SUMMARY = "PayaraMicro";

    /** Also ends a cycle of causes. */
    private static final int MAX_DEPTH = 10;

    private final Filter previous;
    private final LogRateLimiter limiter;

    LogSanitizer(Filter previous, LongSupplier nanos) {
        this.previous = previous;
        this.limiter = new LogRateLimiter(nanos);
    }

    /** Filters every handler of the root logger from now on. */
    public static void install() {
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            if (!(handler.getFilter() instanceof LogSanitizer)) {
                handler.setFilter(new LogSanitizer(handler.getFilter(), System::nanoTime));
            }
        }
    }

    /** Restores the former filters, so that an undeployed application can be unloaded. */
    public static void uninstall() {
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            if (handler.getFilter() instanceof LogSanitizer installed) {
                handler.setFilter(installed.previous);
            }
        }
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        if (previous != null && !previous.isLoggable(record)) {
            return false;
        }
        if (STARTUP_SUMMARY.equals(record.getLoggerName())) {
            return true;
        }
        LogRateLimiter.Verdict verdict = limiter.admit(record);
        if (!verdict.written()) {
            return false;
        }
        String message = String.valueOf(MESSAGES.formatMessage(record));
        String full = message;
        Throwable thrown = record.getThrown();
        if (thrown != null && !verdict.withTrace()) {
            full += " (" + thrown + "; repeated stack trace omitted)";
            record.setThrown(null);
        } else if (thrown != null && !isSafe(thrown, MAX_DEPTH)) {
            record.setThrown(escaped(thrown, MAX_DEPTH));
        }
        if (verdict.dropped() > 0) {
            full += " (" + verdict.dropped() + " earlier records of this logger were dropped)";
        }
        String safe = SingleLine.escaped(full);
        if (!safe.equals(message)) {
            record.setMessage(safe);
            record.setParameters(null);
            record.setResourceBundle(null);
        }
        return true;
    }

    private static boolean isSafe(Throwable thrown, int depth) {
        String text = thrown.toString();
        boolean safe = depth > 0 && SingleLine.escaped(text).equals(text);
        for (Throwable suppressed : thrown.getSuppressed()) {
            safe = safe && isSafe(suppressed, depth - 1);
        }
        return safe && (thrown.getCause() == null || isSafe(thrown.getCause(), depth - 1));
    }

    private static Throwable escaped(Throwable thrown, int depth) {
        boolean deeper = depth > 1;
        Throwable cause =
                deeper && thrown.getCause() != null ? escaped(thrown.getCause(), depth - 1) : null;
        Throwable copy = new EscapedException(SingleLine.escaped(thrown.toString()), cause);
        copy.setStackTrace(thrown.getStackTrace());
        if (deeper) {
            for (Throwable suppressed : thrown.getSuppressed()) {
                copy.addSuppressed(escaped(suppressed, depth - 1));
            }
        }
        return copy;
    }

    /** Prints like the exception that it replaces; its message starts with that one's class. */
    @SuppressWarnings("OverrideThrowableToString")
    private static final class EscapedException extends Exception {

        private static final long serialVersionUID = 1L;

        private EscapedException(String text, Throwable cause) {
            super(text, cause);
        }

        @Override
        public String toString() {
            return getMessage();
        }
    }
}
