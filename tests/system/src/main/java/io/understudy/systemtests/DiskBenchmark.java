package io.understudy.systemtests;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Fills and freezes the disk under the database of the active node, again and again, under writes:
 * how long until the other node serves, and when each node came into which phase. Needs root. The
 * delay of 5 s that the profile gives such a disk is part of the figures.
 */
public final class DiskBenchmark {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int MEGABYTES = 640;

    /** What is done to a disk, and how it is mended. */
    private enum Disk {
        FULL,
        HANGING;

        void strike(LoopDisk disk) throws IOException {
            if (this == FULL) {
                disk.fill();
            } else {
                disk.freeze();
            }
        }

        void mend(LoopDisk disk) throws IOException {
            if (this == FULL) {
                disk.empty();
            } else {
                disk.thaw();
            }
        }
    }

    private final PrintStream out = System.out;
    private final Cluster cluster;
    private final Map<Disk, List<Long>> took = new TreeMap<>();

    private DiskBenchmark(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Takes {@code --runs N} (5) of each; ends with status 1 if a row was lost. */
    public static void main(String[] arguments) throws Exception {
        int runs = 5;
        if (arguments.length == 2 && arguments[0].equals("--runs")) {
            runs = Integer.parseInt(arguments[1]);
        } else if (arguments.length != 0) {
            System.err.println("usage: --runs N");
            System.exit(2);
        }
        String obstacle = Host.obstacle() + LoopDisk.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println(obstacle);
            System.exit(2);
        }
        Cluster cluster = Cluster.make(NodeServer.PAYARA);
        Map<String, LoopDisk> disks = new LinkedHashMap<>();
        boolean good = false;
        try {
            for (String node : Layout.NODES) {
                Path directory = cluster.layout().directory();
                disks.put(
                        node,
                        LoopDisk.mount(
                                directory.resolve(node + ".img"),
                                cluster.layout().data(node).resolve("databases"),
                                MEGABYTES));
            }
            cluster.startAll(Layout.MEMBERS);
            cluster.apply();
            new DiskBenchmark(cluster).run(disks.get(Layout.ALPHA), runs);
            good = true;
        } finally {
            for (LoopDisk disk : disks.values()) {
                disk.thawIfFrozen();
            }
            cluster.endMembers();
            for (LoopDisk disk : disks.values()) {
                disk.close();
            }
            cluster.close();
        }
        System.exit(good ? 0 : 1);
    }

    private void run(LoopDisk disk, int runs) throws Exception {
        for (int i = 1; i <= runs; i++) {
            for (Disk fault : Disk.values()) {
                once(fault, disk, i);
            }
        }
        took.forEach(
                (fault, all) -> {
                    all.sort(null);
                    out.printf(
                            "%s: median %d, least %d, most %d ms of %d%n",
                            fault,
                            all.get(all.size() / 2),
                            all.get(0),
                            all.get(all.size() - 1),
                            all.size());
                });
    }

    private void once(Disk fault, LoopDisk disk, int number) throws Exception {
        cluster.bringHome();
        try (Load load = cluster.load()) {
            fault.strike(disk);
            long struck = System.nanoTime();
            Instant at = Instant.now();
            cluster.awaitServing(Layout.BETA, LIMIT);
            long millis = (System.nanoTime() - struck) / 1_000_000;
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            took.computeIfAbsent(fault, f -> new ArrayList<>()).add(millis);
            out.printf(
                    Locale.ROOT,
                    "%s %d: beta serves after %d ms, no write for %d ms, load %s%n",
                    fault,
                    number,
                    millis,
                    load.outageSince(struck).toMillis(),
                    Host.load());
            for (String node : Layout.NODES) {
                out.println(
                        "   " + node + " " + DecisionTimes.millis(cluster.layout().data(node), at));
            }
            fault.mend(disk);
            // It would be tried again by itself, a minute later.
            cluster.act("recover");
            cluster.awaitWhole(Layout.BETA);
            load.finish().assertGood();
        }
    }
}
