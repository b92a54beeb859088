package io.understudy.aaa.certificate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Logs a list of warnings when it changes, and daily while it lasts. Not thread-safe. */
public final class RepeatedWarnings {

    private static final Duration INTERVAL = Duration.ofDays(1);

    private final System.Logger log;
    private List<String> last = List.of();
    private Instant logged = Instant.EPOCH;

    public RepeatedWarnings(System.Logger log) {
        this.log = log;
    }

    /** Takes the warnings that apply now. */
    public void update(List<String> warnings, Instant now) {
        if (!warnings.equals(last) || now.isAfter(logged.plus(INTERVAL))) {
            warnings.forEach(line -> log.log(System.Logger.Level.WARNING, "{0}", line));
            last = warnings;
            logged = now;
        }
    }
}
