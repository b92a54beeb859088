package io.understudy.host.systemd;

import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps logind from suspending the host: systemd-inhibit(1). The lock lasts until a pipe from this
 * process closes, so it never outlives it. A host without logind is no error. For one thread.
 */
public final class SleepInhibitor {

    private static final System.Logger LOG = System.getLogger(SleepInhibitor.class.getName());

    /** Where logind is missing or refuses, the program ends at once. */
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ProcessBuilder command;
    private final LongSupplier nanos;
    private Process lock;
    private long retryAt;

    /**
     * @param why shown by {@code systemd-inhibit --list}, and to whoever tries to suspend
     * @param environment of the program
     */
    public SleepInhibitor(String why, Map<String, String> environment, LongSupplier nanos) {
        this.nanos = nanos;
        this.retryAt = nanos.getAsLong();
        this.command =
                new ProcessBuilder(
                                List.of(
                                        "systemd-inhibit",
                                        "--what=sleep",
                                        "--mode=block",
                                        "--who=Understudy",
                                        "--why=" + why,
                                        "cat"))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        command.environment().putAll(environment);
        // systemd accepts notifications from the launcher only, and logs all others.
        command.environment().remove("NOTIFY_SOCKET");
    }

    /** Takes or releases the lock. Can be repeated, which also replaces a lock that was lost. */
    public void hold(boolean wanted) {
        if (lock != null && !lock.isAlive()) {
            release();
            failed("it ended");
        }
        if (!wanted && lock != null) {
            release();
        } else if (wanted && lock == null && nanos.getAsLong() - retryAt >= 0) {
            try {
                lock = command.start();
            } catch (IOException e) {
                failed(e.getMessage());
            }
        }
    }

    private void release() {
        ResourceStack.closeQuietly(lock.getOutputStream());
        lock = null;
    }

    private void failed(String why) {
        retryAt = nanos.getAsLong() + RETRY_NANOS;
        LOG.log(System.Logger.Level.DEBUG, "no sleep inhibitor by systemd-inhibit: {0}", why);
    }
}
