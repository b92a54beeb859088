package io.understudy.presence.ejabberd;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A command that prepares ejabberd. What it writes goes to the service's log. */
public final class HostCommand {

    private HostCommand() {}

    /**
     * Runs it to its end.
     *
     * @param what it does, for the message
     * @throws IOException if it fails, or was ended at its limit
     */
    public static void run(String what, ProcessBuilder command, Duration limit)
            throws IOException, InterruptedException {
        Process process = command.inheritIO().redirectInput(new File("/dev/null")).start();
        try {
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(
                        what
                                + " took more than "
                                + limit.toSeconds()
                                + " s; see the service's log");
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new IOException(
                    what + " ended with status " + process.exitValue() + "; see the service's log");
        }
    }
}
