package io.understudy.storage.postgresql;

import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A server ended by itself. Its log tells whether the copy is to blame, which a new copy mends, or
 * its settings or its host, where a new copy would only cost the time and fail likewise.
 */
final class ServerEndedException extends DatabaseException {

    private static final long serialVersionUID = 1;

    /** PostgreSQL says so when it has taken its settings, memory and port, and opens the copy. */
    private static final String OPENS = "database system was ";

    private static final String RECOVERY_FAILED = "due to startup process failure";

    /** Before it opens the copy, these are of the copy nonetheless. */
    private static final Pattern COPY =
            Pattern.compile(
                    "control file|pg_control|PG_VERSION|not a valid data directory"
                            + "|database files are incompatible");

    /** After it has opened the copy, these are not of the copy. */
    private static final Pattern HOST =
            Pattern.compile(
                    "insufficient parameter settings|maximum number of prepared transactions"
                            + "|No space left on device|Disk quota exceeded|Read-only file system"
                            + "|Permission denied|Too many open files|annot allocate memory"
                            + "|out of memory|out of shared memory|could not fork");

    private final String words;
    private final boolean copyDamaged;
    private final boolean portTaken;

    /**
     * @param message with cause and next step
     */
    ServerEndedException(Phrase message, String log) {
        super(message);
        words = lastWords(log);
        String complaints =
                log.lines()
                        .filter(line -> line.contains("FATAL:") || line.contains("PANIC:"))
                        .reduce("", (a, b) -> a + "\n" + b);
        copyDamaged =
                log.contains(OPENS)
                        ? log.contains(RECOVERY_FAILED) && !HOST.matcher(complaints).find()
                        : COPY.matcher(complaints).find();
        portTaken = complaints.contains("TCP/IP sockets");
    }

    /**
     * @param how what happened to which database
     * @param log the server's log file
     * @param from where in it the server started
     */
    static ServerEndedException of(Phrase how, Path log, long from) {
        String written = written(log, from);
        return new ServerEndedException(
                Phrase.of("storage.failed-see", how, lastWords(written), log), written);
    }

    /** As {@link #of}, where a server was ended as it did not come up in time. */
    static ServerEndedException late(Phrase how, Path log, long from) {
        return new ServerEndedException(
                Phrase.of("storage.failed-see", how, lastWords(written(log, from)), log),
                OPENS + "interrupted\n" + RECOVERY_FAILED + "\nFATAL:  it took too long");
    }

    private static String written(Path log, long from) {
        try {
            byte[] all = Files.readAllBytes(log);
            int start = (int) Math.min(Math.max(0, from), all.length);
            return new String(all, start, all.length - start, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "FATAL:  its log cannot be read (" + unreadable.getMessage() + ")";
        }
    }

    /** Returns the last complaint in what a server wrote, without time and process. */
    private static String lastWords(String text) {
        return text.lines()
                .filter(line -> line.contains("FATAL:") || line.contains("PANIC:"))
                .map(line -> line.replaceFirst("^.*?(FATAL|PANIC):\\s*", ""))
                .reduce((a, b) -> b)
                .orElse("it logged nothing");
    }

    /** Returns what the server complained of last. */
    String words() {
        return words;
    }

    /** Returns whether a new copy would help. */
    boolean isCopyDamaged() {
        return copyDamaged;
    }

    /** Returns whether another process has the database's port. */
    boolean isPortTaken() {
        return portTaken;
    }
}
