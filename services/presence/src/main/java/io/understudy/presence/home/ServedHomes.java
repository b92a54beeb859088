package io.understudy.presence.home;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The homes whose instances this node serves. The node says so at each look at its service of kind
 * {@code users}; a word that is not repeated runs out, and one that was overtaken counts for
 * nothing.
 */
public final class ServedHomes {

    private final LongSupplier nanos;
    private final Map<String, Word> words = new TreeMap<>();
    private Optional<GroupHomes> group = Optional.empty();

    /** A home's stage on its node. */
    public enum Stage {
        SERVES,
        /** The instance is about to move, and its users are to go ahead. */
        LEAVES,
        LEFT
    }

    /**
     * A node's word on a home.
     *
     * @param sequence higher in each later word of that node
     * @param millis for how long it holds
     */
    public record HomeClaim(long sequence, Stage stage, long millis, GroupHomes group) {}

    private record Word(long sequence, Stage stage, long ends) {}

    public ServedHomes(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Takes a word; returns whether it says anything new. */
    public synchronized boolean hear(String home, HomeClaim claim) {
        Word former = words.get(home);
        if (former != null && claim.sequence() - former.sequence() <= 0) {
            return false;
        }
        boolean news = stage(home) != claim.stage() || !group.equals(Optional.of(claim.group()));
        long ends = nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(claim.millis());
        words.put(home, new Word(claim.sequence(), claim.stage(), ends));
        group = Optional.of(claim.group());
        return news;
    }

    private Stage stage(String home) {
        Word word = words.get(home);
        return word == null || nanos.getAsLong() - word.ends() > 0 ? Stage.LEFT : word.stage();
    }

    /** Returns the homes that are served here, also those about to leave. */
    public synchronized List<String> served() {
        return words.keySet().stream().filter(home -> stage(home) != Stage.LEFT).toList();
    }

    /** Returns the homes that are about to leave, each with the time that its users have left. */
    public synchronized Map<String, Duration> leaving() {
        return words.keySet().stream()
                .filter(home -> stage(home) == Stage.LEAVES)
                .collect(
                        Collectors.toMap(
                                home -> home,
                                home ->
                                        Duration.ofNanos(
                                                words.get(home).ends() - nanos.getAsLong())));
    }

    /**
     * Returns the group as the node told it last; empty while it serves no home, and so tells
     * nothing.
     */
    public synchronized Optional<GroupHomes> group() {
        return group.filter(told -> !served().isEmpty());
    }
}
