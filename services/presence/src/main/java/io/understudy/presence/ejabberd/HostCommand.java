package io.understudy.presence.ejabberd;

import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.File;
import java.io.IOException;
import java.time.Duration;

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
        CommandResult result =
                Command.of(command.inheritIO().redirectInput(new File("/dev/null"))).run(limit);
        if (!result.succeeded()) {
            String end =
                    result.timedOut()
                            ? " took more than " + limit.toSeconds() + " s"
                            : " ended with status " + result.status();
            throw new IOException(what + end + "; see the service's log");
        }
    }
}
