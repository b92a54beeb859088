package io.understudy.systemtests;

import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Shows whether a healthy holder keeps its lease on a busy host. A pair has one group and so one
 * length of the lease: each length gets a cluster of its own, with a service and a database, and
 * all run side by side. Nothing is done to them.
 */
public final class LeaseBenchmark {

    private static final String USAGE = "usage: --minutes N --leases MILLIS,MILLIS --busy THREADS";
    private static final int RENEWALS = 5;
    private static final Duration TELL_EVERY = Duration.ofMinutes(1);

    private final PrintStream out = System.out;
    private final List<Holding> holdings = new ArrayList<>();
    private volatile boolean over;

    private LeaseBenchmark() {}

    /**
     * Takes {@code --minutes N} (60), {@code --leases} in milliseconds (1000,1500,2000; 300 is
     * {@code rapid}) and {@code --busy N} threads that compute beside whatever else the host does
     * (0); ends with status 1 if a lease was lost.
     */
    public static void main(String[] arguments) throws IOException {
        Map<String, String> options = new LinkedHashMap<>();
        options.put("--minutes", "60");
        options.put("--leases", "1000,1500,2000");
        options.put("--busy", "0");
        for (int i = 0; i + 1 < arguments.length; i += 2) {
            options.put(arguments[i], arguments[i + 1]);
        }
        if (!Host.obstacle().isEmpty() || options.size() != 3 || arguments.length % 2 != 0) {
            System.err.println((Host.obstacle() + " " + USAGE).strip());
            System.exit(2);
        }
        List<Duration> leases =
                Stream.of(options.get("--leases").split(",", -1))
                        .map(millis -> Duration.ofMillis(Long.parseLong(millis)))
                        .toList();
        Duration time = Duration.ofMinutes(Long.parseLong(options.get("--minutes")));
        int busy = Integer.parseInt(options.get("--busy"));
        System.exit(new LeaseBenchmark().run(leases, time, busy) ? 0 : 1);
    }

    private boolean run(List<Duration> leases, Duration time, int busy) throws IOException {
        try {
            for (Duration lease : leases) {
                Holding holding = new Holding(lease, Cluster.make(NodeServer.PAYARA));
                holdings.add(holding);
                holding.start();
                out.printf("lease %d ms: %s%n", lease.toMillis(), holding.cluster.layout());
            }
            for (Holding holding : holdings) {
                holding.begin();
                begin("look-at-lease", holding::look);
            }
            for (int i = 0; i < busy; i++) {
                begin("busy", LeaseBenchmark::compute);
            }
            for (long minute = 1; minute <= time.toMinutes(); minute++) {
                Await.pass(TELL_EVERY);
                tell(minute);
            }
            return holdings.stream()
                    .allMatch(holding -> holding.lost == 0 && holding.looks.get() > 0);
        } finally {
            over = true;
            holdings.forEach(Holding::end);
        }
    }

    private void begin(String name, Runnable round) {
        Thread thread =
                new Thread(
                        () -> {
                            while (!over) {
                                round.run();
                            }
                        },
                        name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Sorts, which takes memory and cache as a compiler does. */
    private static void compute() {
        Arrays.sort(ThreadLocalRandom.current().longs(1_000_000).toArray());
    }

    private void tell(long minute) {
        out.printf(
                "%n%s, minute %d, load %s%n",
                LocalTime.now().truncatedTo(ChronoUnit.SECONDS), minute, Host.load());
        out.println("| lease | right | lost | new tenures | least seen left | looks | no answer |");
        out.println("|---|---|---|---|---|---|---|");
        holdings.forEach(holding -> out.println(holding.row()));
        out.flush();
    }

    /** One cluster, and what was seen of its lease. */
    private static final class Holding {

        private final Duration lease;
        private final Cluster cluster;
        private long lostBefore;
        private long firstEpoch;
        private long lost;
        private String asked = Layout.ALPHA;
        private final AtomicLong epoch = new AtomicLong();
        private final AtomicLong leastLeft = new AtomicLong(Long.MAX_VALUE);
        private final AtomicLong looks = new AtomicLong();
        private final AtomicLong unanswered = new AtomicLong();

        Holding(Duration lease, Cluster cluster) {
            this.lease = lease;
            this.cluster = cluster;
        }

        void start() throws IOException {
            String timers =
                    isRapid()
                            ? "timers: rapid"
                            : "timers: { lease: %dms, renew-every: %dms }"
                                    .formatted(lease.toMillis(), lease.toMillis() / RENEWALS);
            cluster.startAll(Layout.MEMBERS);
            cluster.apply(
                    Files.readString(cluster.layout().groupFile()).replace("timers: fast", timers));
            cluster.awaitWhole(Await.value("a node serves", Cluster.SETTLE, this::active));
        }

        private boolean isRapid() {
            return lease.equals(Timers.RAPID.lease());
        }

        private Optional<String> active() {
            return cluster.instance(Layout.ALPHA).map(ClusterView.Instance::active);
        }

        void begin() throws IOException {
            lostBefore = cluster.node(Layout.ALPHA).told("LEASE_LOST");
            firstEpoch = cluster.instance(cluster.active()).orElseThrow().epoch();
            epoch.set(firstEpoch);
        }

        /**
         * Asks the holder what is left of its right. Looks are samples, at random times so as not
         * to keep step with the renewals; the losses are the node's own count.
         */
        void look() {
            Await.pass(Duration.ofMillis(ThreadLocalRandom.current().nextLong(100, 400)));
            Optional<ClusterView.Instance> seen = cluster.instance(asked);
            if (seen.isEmpty()) {
                unanswered.incrementAndGet();
            } else if (seen.get().leaseLeftMillis() == null) {
                asked = Layout.other(asked);
            } else {
                looks.incrementAndGet();
                epoch.accumulateAndGet(seen.get().epoch(), Math::max);
                leastLeft.accumulateAndGet(seen.get().leaseLeftMillis(), Math::min);
            }
        }

        String row() {
            String stale = "";
            try {
                lost = Math.max(lost, cluster.node(Layout.ALPHA).told("LEASE_LOST") - lostBefore);
            } catch (IOException notNow) {
                stale = " or more";
            }
            return String.format(
                    Locale.ROOT,
                    "| %d ms | %d ms | %d%s | %d | %s | %d | %d |",
                    lease.toMillis(),
                    (isRapid() ? Timers.RAPID : Timers.FAST.with(Map.of(Timer.LEASE, lease)))
                            .right()
                            .toMillis(),
                    lost,
                    stale,
                    epoch.get() - firstEpoch,
                    looks.get() == 0 ? "" : leastLeft + " ms",
                    looks.get(),
                    unanswered.get());
        }

        /** Keeps the logs, where the reason of a loss is, and ends the cluster. */
        void end() {
            AssertionError problems = new AssertionError("the cluster did not end well");
            cluster.abandon("lease-" + lease.toMillis(), problems);
            Stream.of(problems.getSuppressed()).forEach(System.err::println);
        }
    }
}
