package io.understudy.core.copy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which sets of a path are kept. A set is <em>fit</em> if it is good and no restore of it has
 * failed. Of each database
 *
 * <ul>
 *   <li>the newest set that was restored is never deleted: later ones may all turn out to be
 *       useless. Where none was restored yet, every set that may be the last useful one stays, up
 *       to {@link #CANDIDATES} of them;
 *   <li>the newest fit set is never deleted either; where none is fit, the newest good one, as it
 *       is all there is;
 *   <li>a set that is not fit stays only while it is newer than every restored one: what kept it
 *       from being restored may be mended. It takes no other set's place.
 * </ul>
 *
 * @param sets how many fit sets of each database are kept at most, at least 1; and how many that
 *     are not fit
 * @param age how old a set may become; empty: any age
 * @param bytes how much all of them may take together; empty: any
 */
public record Retention(int sets, Optional<Duration> age, Optional<Long> bytes) {

    /**
     * So many sets of a database stay whatever the limits say while none of them was restored: a
     * month of nights. Of more the newest stay, and the oldest.
     */
    static final int CANDIDATES = 31;

    /** Refuses less than one set. */
    public Retention {
        if (sets < 1) {
            throw new IllegalArgumentException("sets is " + sets + "; at least one is kept");
        }
    }

    /** The outcome of a set when it was restored; a restore drill is a restore too. */
    public enum Outcome {
        /** It was restored. */
        RESTORED,
        /** It could not be restored. */
        FAILED,
        /** It was not restored yet. */
        UNTRIED,
        /** The node that restores it does not answer: it may be the last that was restored. */
        UNKNOWN
    }

    /**
     * A set that is kept. What is being made, received or restored is not to be among them.
     *
     * @param id its name
     * @param database of which database
     * @param taken the moment whose data it holds
     * @param bytes what it takes on disk
     * @param good whether it is sealed, and whole as far as known
     * @param outcome what came of its newest restore
     */
    public record Held(
            String id, String database, Instant taken, long bytes, boolean good, Outcome outcome) {

        boolean fit() {
            return good && outcome != Outcome.FAILED;
        }

        boolean restored() {
            return good && outcome == Outcome.RESTORED;
        }
    }

    /**
     * Returns what is to be deleted, in the order in which to delete it: the oldest first. Where
     * room is short although only sets are left that must not be deleted, they stay.
     *
     * @param held the sets of a path, of all databases, in any order
     * @param now the time
     */
    public List<Held> toDelete(Collection<Held> held, Instant now) {
        List<Held> newestFirst = new ArrayList<>(held);
        newestFirst.sort(Comparator.comparing(Held::taken).thenComparing(Held::id).reversed());
        Set<Held> untouchable = new HashSet<>();
        Set<Held> deleted = new HashSet<>();
        Map<String, List<Held>> byDatabase =
                newestFirst.stream().collect(Collectors.groupingBy(Held::database));
        for (List<Held> own : byDatabase.values()) {
            Set<Held> last = last(own);
            untouchable.addAll(last);
            deleted.addAll(ofDatabase(own, last, now));
        }
        deleted.addAll(forRoom(newestFirst, untouchable, deleted));
        List<Held> oldestFirst = new ArrayList<>(newestFirst);
        oldestFirst.sort(Comparator.comparing(Held::taken).thenComparing(Held::id));
        return oldestFirst.stream().filter(deleted::contains).toList();
    }

    /** Returns what may be the last useful set of a database. */
    private static Set<Held> last(List<Held> newestFirst) {
        Set<Held> last = new HashSet<>();
        newestFirst.stream()
                .filter(Held::fit)
                .findFirst()
                .or(() -> newestFirst.stream().filter(Held::good).findFirst())
                .ifPresent(last::add);
        Optional<Held> restored = newestFirst.stream().filter(Held::restored).findFirst();
        restored.ifPresent(last::add);
        List<Held> candidates =
                newestFirst.stream()
                        .takeWhile(s -> !s.restored())
                        .filter(Held::fit)
                        .filter(s -> restored.isEmpty() || s.outcome() == Outcome.UNKNOWN)
                        .toList();
        boolean all = candidates.size() <= CANDIDATES;
        last.addAll(all ? candidates : candidates.subList(0, CANDIDATES - 1));
        if (!all) {
            last.add(candidates.get(candidates.size() - 1));
        }
        return last;
    }

    /** Returns what goes by fitness, number and age. */
    private List<Held> ofDatabase(List<Held> newestFirst, Set<Held> last, Instant now) {
        List<Held> deleted = new ArrayList<>();
        int fit = 0;
        int unfit = 0;
        boolean restored = false;
        for (Held set : newestFirst) {
            fit += set.fit() ? 1 : 0;
            unfit += set.fit() ? 0 : 1;
            restored |= set.restored();
            boolean tooOld = age.filter(a -> set.taken().plus(a).isBefore(now)).isPresent();
            boolean stays = set.fit() ? fit <= sets : !restored && unfit <= sets;
            if (!last.contains(set) && (!stays || tooOld)) {
                deleted.add(set);
            }
        }
        return deleted;
    }

    /** Returns what goes so that the rest has room: what is not fit first, then the oldest. */
    private List<Held> forRoom(List<Held> newestFirst, Set<Held> untouchable, Set<Held> deleted) {
        long room = bytes.orElse(Long.MAX_VALUE);
        long taken =
                newestFirst.stream().filter(s -> !deleted.contains(s)).mapToLong(Held::bytes).sum();
        List<Held> candidates = new ArrayList<>(newestFirst);
        candidates.removeAll(untouchable);
        candidates.removeAll(deleted);
        candidates.sort(Comparator.comparing(Held::fit).thenComparing(Held::taken));
        List<Held> more = new ArrayList<>();
        for (Held set : candidates) {
            if (taken > room) {
                more.add(set);
                taken -= set.bytes();
            }
        }
        return more;
    }
}
