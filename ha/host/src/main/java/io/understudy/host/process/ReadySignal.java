package io.understudy.host.process;

import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * A signal that is sent at once when its time has come: the shell that sends it has been started
 * beforehand, as that takes tens of milliseconds on a busy host. It ends without having sent
 * anything when this is closed and when this process dies. Not thread safe.
 */
public record ReadySignal(ProcessId target, Process shell) implements AutoCloseable {

    /**
     * Makes one ready.
     *
     * @param signal its name without SIG, for example {@code INT}
     * @throws IOException if the shell cannot be started
     */
    public static ReadySignal of(ProcessId target, String signal) throws IOException {
        return new ReadySignal(
                target,
                new ProcessBuilder(
                                "/bin/sh",
                                "-c",
                                "read -r now && kill -\"$1\" \"$2\"",
                                "kill",
                                signal,
                                Long.toString(target.pid()))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
    }

    /**
     * Sends it, once.
     *
     * @return whether it was sent; if not, {@link ProcessId#signal} tells why
     * @throws InterruptedException if interrupted while the shell ends
     */
    public boolean send() throws InterruptedException {
        if (!target.isAlive()) {
            return false;
        }
        try (var input = shell.getOutputStream()) {
            input.write('\n');
        } catch (IOException gone) {
            return false;
        }
        return shell.waitFor(2, TimeUnit.SECONDS) && shell.exitValue() == 0;
    }

    @Override
    public void close() {
        shell.destroyForcibly();
    }
}
