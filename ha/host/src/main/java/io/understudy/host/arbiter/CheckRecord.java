package io.understudy.host.arbiter;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The result of a check, kept across restarts in the data directory. */
public record CheckRecord(Path file) {
    /** Returns the record of the named check. */
    public static CheckRecord in(Path data, String name) {
        return new CheckRecord(data.resolve("arbiter-" + name));
    }

    /** Returns whether this is the stored result; false if none can be read. */
    public boolean is(String result) {
        try {
            return Files.readString(file).equals(result + "\n");
        } catch (IOException none) {
            return false;
        }
    }

    /** Replaces the result atomically and durably. */
    public void store(String result) throws IOException {
        if (is(result)) {
            return;
        }
        // Root may run a drill for a node that runs as another user.
        DurableFile.replace(
                file, (result + "\n").getBytes(StandardCharsets.UTF_8), DurableFile.READABLE);
    }
}
