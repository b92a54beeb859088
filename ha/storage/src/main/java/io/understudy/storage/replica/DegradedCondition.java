package io.understudy.storage.replica;

import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Reports a condition once when it lasts and once when it has ended, however it flaps between. */
public final class DegradedCondition {

    /** Long enough for a role change or an automatic repair to end the condition. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(5);

    private static final Duration OVER_AFTER = Duration.ofSeconds(15);

    private final DatabaseEvents events;
    private final LongSupplier nanos;
    private OptionalLong firstSeen = OptionalLong.empty();
    private long lastSeen;
    private Optional<Phrase> reported = Optional.empty();

    public DegradedCondition(DatabaseEvents events, LongSupplier nanos) {
        this.events = events;
        this.nanos = nanos;
    }

    /** Takes one observation, and returns it. */
    public synchronized Optional<Phrase> observe(Optional<Phrase> cause) {
        long now = nanos.getAsLong();
        if (cause.isPresent()) {
            lastSeen = now;
            firstSeen = OptionalLong.of(firstSeen.orElse(now));
            if (reported.isEmpty() && now - firstSeen.getAsLong() >= REPORT_AFTER.toNanos()) {
                reported = cause;
                events.report(DatabaseEvent.Code.DATABASE_DEGRADED, cause.get());
            }
        } else if (firstSeen.isPresent() && now - lastSeen >= OVER_AFTER.toNanos()) {
            reported.ifPresent(why -> events.report(DatabaseEvent.Code.DATABASE_NORMAL, why));
            reported = Optional.empty();
            firstSeen = OptionalLong.empty();
        }
        return cause;
    }
}
