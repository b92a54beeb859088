package io.understudy.host.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file by which a node's server tells its launcher that it ended because an operator stopped
 * the node, so that it is not started again. Every start of the launcher removes it.
 *
 * @param data the node's data directory
 */
public record StopMarker(Path data) {

    /** Returns the file. */
    public Path file() {
        return data.resolve("run").resolve("stopped");
    }

    /** Records the stop. A failure is logged, because the stop goes on in any case. */
    public void set() {
        try {
            Files.write(file(), new byte[0]);
        } catch (IOException e) {
            System.getLogger(StopMarker.class.getName())
                    .log(
                            System.Logger.Level.ERROR,
                            "cannot write {0} ({1}), so the node will start again; stop it with"
                                    + " systemctl or SIGTERM",
                            file(),
                            e.getMessage());
        }
    }

    /** Returns whether the node was stopped on request. */
    public boolean isSet() {
        return Files.exists(file());
    }

    /** Forgets an earlier stop. */
    public void clear() throws IOException {
        Files.deleteIfExists(file());
    }
}
