package io.understudy.storage.compare;

import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Compares one store. The two nodes are never read at the same moment, so a row counts as different
 * only if it stays so through many readings, each after the standby has caught up. Nothing is
 * locked or paused, and the comparison rests as long as it reads.
 *
 * @param progress is called after each range
 */
public record ContentComparison(Contents own, Standby standby, Runnable progress) {
    /** A row that keeps changing between two values passes them all with a chance of 4^-20. */
    private static final int READINGS = 20;

    private static final int LEAST_READINGS = 3;
    private static final Duration READINGS_LIMIT = Duration.ofMinutes(1);
    private static final Duration CATCH_UP_LIMIT = Duration.ofMinutes(5);
    private static final long PAUSE_MILLIS = 20;

    /** Reads a range on the other node. */
    public interface Standby {
        /**
         * Returns its fingerprints; empty if they have the {@linkplain Fingerprints#digest digest}.
         */
        Optional<List<String>> read(Contents.Range range, String digest) throws DatabaseException;
    }

    /** The outcomes, from the best to the worst. */
    public enum Verdict {
        EQUAL,
        INCONCLUSIVE,
        DIFFERENT
    }

    /**
     * @param range the first that differs or keeps changing; null if there is none, or the
     *     comparison failed
     * @param detail what differs, or why that is unknown; null if equal
     */
    public record Result(Verdict verdict, Contents.Range range, Phrase detail) {
        static final Result EQUAL = new Result(Verdict.EQUAL, null, null);
    }

    /** Compares everything, up to the first difference. */
    public Result run() throws InterruptedException {
        try {
            Result result = compare(new Contents.Range(null, "", ""));
            for (Contents.Table table : own.tables()) {
                String from = "";
                while (result.verdict() != Verdict.DIFFERENT) {
                    String to = own.next(table, from);
                    Result part = compare(new Contents.Range(table, from, to));
                    result = part.verdict().compareTo(result.verdict()) > 0 ? part : result;
                    if (to.isEmpty()) {
                        break;
                    }
                    from = to;
                }
            }
            return result;
        } catch (DatabaseException e) {
            return new Result(Verdict.INCONCLUSIVE, null, Phrase.cause(e));
        }
    }

    /** Compares one range. */
    public Result compare(Contents.Range range) throws DatabaseException, InterruptedException {
        long began = System.nanoTime();
        Set<String> suspects = null;
        boolean folded = false;
        for (int reading = 0;
                reading < READINGS
                        && (reading < LEAST_READINGS
                                || System.nanoTime() - began < READINGS_LIMIT.toNanos());
                reading++) {
            long start = System.nanoTime();
            List<String> here = own.read(range);
            if (reading > 0) {
                awaitStandby();
            }
            Optional<List<String>> there = standby.read(range, Fingerprints.digest(here));
            progress.run();
            TimeUnit.NANOSECONDS.sleep(
                    Math.min(System.nanoTime() - start, TimeUnit.SECONDS.toNanos(10)));
            if (there.isEmpty()) {
                return Result.EQUAL;
            }
            Set<String> differing = differing(here, there.get());
            folded |= differing.stream().anyMatch(row -> row.startsWith(Fingerprints.FOLDED, 1));
            if (suspects != null) {
                differing.retainAll(suspects);
            }
            suspects = differing;
            if (suspects.isEmpty()) {
                return folded
                        ? new Result(
                                Verdict.INCONCLUSIVE,
                                range,
                                Phrase.of("compare.keeps-changing", range.table()))
                        : Result.EQUAL;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS * reading);
        }
        String[] first = suspects.iterator().next().split(" ", 2);
        return new Result(
                Verdict.DIFFERENT,
                range,
                Phrase.plain(first.length > 1 ? first[1] : range.table().toString()));
    }

    /** Returns the rows that only one side has, each after a sign for its side. */
    private static Set<String> differing(List<String> here, List<String> there) {
        Set<String> differing = new HashSet<>();
        Set<String> others = new HashSet<>(there);
        here.stream().filter(row -> !others.remove(row)).forEach(row -> differing.add("+" + row));
        others.forEach(row -> differing.add("-" + row));
        return differing;
    }

    private void awaitStandby() throws DatabaseException, InterruptedException {
        StandbyProgress.Mark mark = own.written();
        long deadline = System.nanoTime() + CATCH_UP_LIMIT.toNanos();
        while (!mark.isApplied()) {
            if (System.nanoTime() - deadline > 0) {
                throw new DatabaseException("compare.standby-behind", CATCH_UP_LIMIT.toMinutes());
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }
}
