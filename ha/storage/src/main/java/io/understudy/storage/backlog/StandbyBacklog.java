package io.understudy.storage.backlog;

import io.understudy.core.time.DurationText;
import io.understudy.storage.directory.ReplicatedFiles;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Replica;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Measures what the standby has yet to apply, for a planned move: marks the present position of
 * every database and directory, and times how long the standby takes to reach the marks. Bytes
 * would not do, as one short statement can take hours.
 */
public final class StandbyBacklog implements AutoCloseable {

    /** One check holds up the instance's other steps for about this long. */
    private static final Duration CHECK = Duration.ofMillis(500);

    private static final long POLL_MILLIS = 3;
    private static final long RETRY_MILLIS = 100;

    private final Map<String, Replica> engines;
    private final Supplier<List<Pending>> directories;
    private final LongSupplier nanos;
    private final Map<String, StandbyProgress> open = new LinkedHashMap<>();
    private final List<Pending> pending = new ArrayList<>();
    private long markedAt;

    /** A mark, and what to say while the standby has not reached it. */
    public record Pending(StandbyProgress.Mark mark, Phrase problem) {}

    /**
     * @param directories marks the replicated directories
     */
    public StandbyBacklog(
            Map<String, Replica> engines, Supplier<List<Pending>> directories, LongSupplier nanos) {
        this.engines = engines;
        this.directories = directories;
        this.nanos = nanos;
    }

    /** Begins a round in each directory, and returns a mark for its end. */
    public static List<Pending> rounds(ReplicatedFiles files) {
        return files.requestRounds().entrySet().stream()
                .map(round -> round(files, round.getKey(), round.getValue()))
                .toList();
    }

    private static Pending round(ReplicatedFiles files, String path, long number) {
        return new Pending(
                () ->
                        files.facts().stream()
                                .filter(facts -> facts.configuration().path().equals(path))
                                .allMatch(facts -> facts.round() >= number),
                Phrase.of("heard.standby-copying", path));
    }

    /**
     * Checks briefly, while the instance serves, whether the standby lags by at most {@code
     * allowed}. Marks that are not reached yet are kept for the next check.
     *
     * @return why the move has to wait; empty if it need not
     */
    public synchronized Optional<Phrase> check(Duration allowed) throws InterruptedException {
        long deadline = nanos.getAsLong() + CHECK.toNanos();
        try {
            boolean overdue = !pending.isEmpty();
            overdue &= nanos.getAsLong() - markedAt > allowed.toNanos();
            if (pending.isEmpty() || (overdue && await(deadline).isEmpty())) {
                mark(true);
            }
            Optional<Phrase> problem = await(deadline);
            boolean slow = nanos.getAsLong() - markedAt > allowed.toNanos();
            return problem.isEmpty() && slow
                    ? Optional.of(Phrase.of("heard.standby-slow", DurationText.format(allowed)))
                    : problem;
        } catch (DatabaseException e) {
            close();
            return Optional.of(Phrase.of("heard.standby-unknown", e));
        }
    }

    /**
     * Waits, after the databases have stopped, until the standby has applied all that it received.
     *
     * @return why it cannot take over after {@code limit}; empty if it can
     */
    public synchronized Optional<Phrase> awaitApplied(Duration limit) throws InterruptedException {
        long deadline = nanos.getAsLong() + limit.toNanos();
        while (true) {
            try {
                mark(false);
                return await(deadline);
            } catch (DatabaseException e) {
                if (nanos.getAsLong() - deadline >= 0) {
                    return Optional.of(Phrase.of("heard.standby-unknown", e));
                }
            } finally {
                close();
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    private void mark(boolean serving) throws DatabaseException {
        pending.clear();
        markedAt = nanos.getAsLong();
        for (Map.Entry<String, Replica> one : engines.entrySet()) {
            StandbyProgress standby = progress(one.getKey(), one.getValue());
            pending.add(
                    new Pending(
                            serving ? standby.written() : standby.received(),
                            Phrase.of("heard.standby-applying", one.getKey())));
        }
        if (serving) {
            pending.addAll(directories.get());
        }
    }

    private StandbyProgress progress(String name, Replica engine) {
        return open.computeIfAbsent(name, absent -> engine.standbyProgress());
    }

    private Optional<Phrase> await(long deadline) throws DatabaseException, InterruptedException {
        while (!pending.isEmpty()) {
            if (pending.get(0).mark().isApplied()) {
                pending.remove(0);
            } else if (nanos.getAsLong() - deadline >= 0) {
                return Optional.of(pending.get(0).problem());
            } else {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }
        return Optional.empty();
    }

    /** Forgets the marks, and closes the connections to the standby. */
    @Override
    public synchronized void close() {
        pending.clear();
        open.values().forEach(StandbyProgress::close);
        open.clear();
    }
}
