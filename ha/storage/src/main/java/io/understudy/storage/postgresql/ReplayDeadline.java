package io.understudy.storage.postgresql;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The deadline of a start or promotion. It counts from the last progress of the log's replay, which
 * a kill would make begin again at the last checkpoint.
 */
final class ReplayDeadline {

    private static final Pattern RECOVERING = Pattern.compile("recovering [0-9A-F]{24}");
    private static final long LOOK_NANOS = Duration.ofMillis(250).toNanos();

    /** Tells how far the replay is; empty if that is not known. */
    interface Position<E extends Exception> {
        Optional<String> now() throws E;
    }

    private final LongSupplier nanos;
    private final long limit;
    private long deadline;
    private long lookAt;
    private Optional<String> last = Optional.empty();

    ReplayDeadline(long deadline, LongSupplier nanos) {
        long now = nanos.getAsLong();
        this.nanos = nanos;
        this.deadline = deadline;
        this.limit = deadline - now;
        this.lookAt = now + LOOK_NANOS;
    }

    /** Returns whether the time is over; to be called often. */
    <E extends Exception> boolean hasPassed(Position<E> position) throws E {
        long now = nanos.getAsLong();
        if (now - lookAt >= 0) {
            lookAt = now + LOOK_NANOS;
            Optional<String> seen = position.now();
            if (seen.isPresent() && last.isPresent() && !seen.equals(last)) {
                deadline = now + limit;
            }
            last = seen.or(() -> last);
        }
        return now - deadline > 0;
    }

    /** Returns the log file that a server replays; before it takes connections only ps shows it. */
    static Optional<String> segmentOf(long postmaster) {
        return ProcessHandle.of(postmaster).stream()
                .flatMap(ProcessHandle::children)
                .flatMap(child -> RECOVERING.matcher(title(child)).results())
                .map(MatchResult::group)
                .findFirst();
    }

    private static String title(ProcessHandle process) {
        try {
            return Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), "cmdline"),
                    StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }
}
