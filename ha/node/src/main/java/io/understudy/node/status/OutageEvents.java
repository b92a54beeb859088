package io.understudy.node.status;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Obstacle;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells of each outage as a whole when it is over: from when until when nobody served an instance.
 * The node that serves it then tells it. When an instance was served last is kept in a file, as all
 * members may have been down.
 */
public final class OutageEvents {

    /** Hears of an outage that is over. */
    @FunctionalInterface
    public interface Listener {
        /**
         * An instance was served by no node from the one moment to the other.
         *
         * @param cause a name of the texts {@code cause.}; empty: nothing was looked at when it
         *     began, which was some time after {@code from}
         */
        void outage(InstanceName instance, Instant from, Instant to, Optional<String> cause);
    }

    /**
     * When an instance was served last, as this node saw it.
     *
     * @param epoch the tenure's, if it was this node's own; else 0: another node's may have gone on
     */
    private record Served(Instant at, long epoch) {

        static Served parse(String[] words) {
            return new Served(
                    Instant.parse(words[1]), words.length < 3 ? 0 : Long.parseLong(words[2]));
        }

        /**
         * Whether nobody served between this and the tenure {@code next}: no other has been on
         * record.
         */
        boolean isFollowedBy(long next) {
            return epoch != 0 && next == epoch + 1;
        }
    }

    /**
     * How often {@link #saveOn} wants to be called: an outage that this node did not see begins so.
     */
    public static final Duration SAVE_EVERY = Duration.ofSeconds(5);

    /** A move takes less, and has an event of its own. */
    private static final Duration TOLD = Duration.ofSeconds(5);

    /**
     * Obstacles that keep all nodes from serving for long, the graver first; others pass by
     * themselves.
     */
    private static final List<Obstacle> CAUSES =
            List.of(
                    Obstacle.PARKED,
                    Obstacle.HELD,
                    Obstacle.MANUAL,
                    Obstacle.PINNED,
                    Obstacle.NOT_IN_SYNC,
                    Obstacle.FAILED_HERE,
                    Obstacle.NO_MAJORITY);

    private static final String FAILED = "FAILED";

    private static final String OFF = "OFF";

    /**
     * Before this process began nothing was looked at, and whatever came later is not the cause.
     */
    private static final Map<String, Integer> NOT_SEEN = Map.of(OFF, Integer.MAX_VALUE);

    private static final System.Logger LOG = System.getLogger(OutageEvents.class.getName());

    private final NodeName self;
    private final Path file;
    private final Listener listener;
    private final InstantSource wall;
    private final AtomicBoolean saving = new AtomicBoolean();
    private final Map<String, Served> served = new ConcurrentHashMap<>();

    /** How many looks each cause has lasted in the outage that is going on. */
    private final Map<String, Map<String, Integer>> causes = new ConcurrentHashMap<>();

    private final Set<InstanceName> lostHosts = ConcurrentHashMap.newKeySet();

    /**
     * @param file where it is kept; need not exist
     */
    public OutageEvents(NodeName self, Path file, Listener listener, InstantSource wall) {
        this.self = self;
        this.file = file;
        this.listener = listener;
        this.wall = wall;
        try {
            if (Files.exists(file)) {
                Files.readAllLines(file).stream()
                        .map(line -> line.split(" "))
                        .forEach(
                                parts -> {
                                    served.put(parts[0], Served.parse(parts));
                                    causes.put(parts[0], new HashMap<>(NOT_SEEN));
                                });
            }
        } catch (IOException | RuntimeException e) {
            // Only the next outage's beginning is not known then.
            LOG.log(System.Logger.Level.WARNING, "{0} cannot be read: {1}", file, e);
        }
    }

    /**
     * Takes who serves an instance now; called several times a second.
     *
     * @param epoch of the newest tenure that is known; asked for only while a node serves
     * @param obstacles what keeps this node from serving it; asked for only while nobody does
     */
    void look(
            InstanceName instance,
            Optional<NodeName> active,
            LongSupplier epoch,
            Supplier<Set<Obstacle>> obstacles) {
        if (active.isEmpty()) {
            causes.computeIfAbsent(instance.value(), i -> new HashMap<>())
                    .merge(cause(obstacles.get()), 1, Integer::sum);
            return;
        }
        Map<String, Integer> seen = causes.remove(instance.value());
        boolean hostLost = lostHosts.remove(instance);
        boolean own = active.get().equals(self);
        long tenure = own ? epoch.getAsLong() : 0;
        Instant now = wall.instant();
        Served last = served.put(instance.value(), new Served(now, tenure));
        if (!own || last == null || Duration.between(last.at(), now).compareTo(TOLD) <= 0) {
            return;
        }
        String cause = hostLost && longest(seen).equals(FAILED) ? "NODE_LOST" : longest(seen);
        boolean unseen = cause.equals(OFF) && !last.isFollowedBy(tenure);
        listener.outage(instance, last.at(), now, Optional.of(cause).filter(c -> !unseen));
    }

    /** Notes during an outage that the node that served last is unreachable. */
    void nodeLost(InstanceName instance) {
        lostHosts.add(instance);
    }

    /** Returns the cause of an outage in which these obstacles keep this node from serving. */
    static String cause(Set<Obstacle> obstacles) {
        return CAUSES.stream()
                .filter(obstacles::contains)
                .findFirst()
                .map(Obstacle::name)
                .orElse(FAILED);
    }

    private static String longest(Map<String, Integer> seen) {
        return seen == null
                ? FAILED
                : seen.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(FAILED);
    }

    /** Keeps when each instance was served last; on {@code workers}, as a disk may hang. */
    public void saveOn(Executor workers) {
        if (!saving.compareAndSet(false, true)) {
            return;
        }
        try {
            workers.execute(
                    () -> {
                        try {
                            save();
                        } finally {
                            saving.set(false);
                        }
                    });
        } catch (RejectedExecutionException busyOrEnding) {
            saving.set(false);
            LOG.log(System.Logger.Level.DEBUG, "when instances were served is kept later");
        }
    }

    private void save() {
        String text =
                served.entrySet().stream()
                        .map(e -> e.getKey() + " " + e.getValue().at() + " " + e.getValue().epoch())
                        .sorted()
                        .collect(Collectors.joining("\n"));
        try {
            DurableFile.replace(file, text.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "when instances were served is not kept", e);
        }
    }
}
