package io.understudy.systemtests.copy;

import io.understudy.core.view.CopyRunView;
import io.understudy.systemtests.ClusterFiles;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.ProcessFigures;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Copies databases from one PostgreSQL to another, by hand in three ways and through a cluster, in
 * turns, and prints how long each took until the copy could be used. Every copy is compared with
 * its original by checksums, outside of the time.
 */
public final class ColdCopyBenchmark {

    /** What stands in the table for the copy through a cluster. */
    static final String OURS = "understudy";

    private static final int USUAL_RUNS = 5;
    private static final int SMALL_SCALE = 5;
    private static final String USER = "bench";
    private static final Duration LIMIT = Duration.ofMinutes(30);

    /**
     * Of both servers: no checkpoint is forced while a copy comes in, what is acknowledged is on
     * disk, and nothing tidies up in the middle of a measurement.
     */
    private static final Map<String, String> SETTINGS =
            new TreeMap<>(
                    Map.of(
                            "shared_buffers", "512MB",
                            "maintenance_work_mem", "256MB",
                            "max_wal_size", "4GB",
                            "fsync", "on",
                            "autovacuum", "off"));

    /** As often as somebody who watches looks: each look takes some of the host. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final PrintStream out;
    private final CopyTimes times = new CopyTimes();
    private final Map<String, Long> idle = new HashMap<>();
    private final Map<String, Long> peak = new HashMap<>();
    private EnginePair pair;
    private Optional<ColdCluster> cold = Optional.empty();

    private ColdCopyBenchmark(PrintStream out) {
        this.out = out;
    }

    /**
     * Takes {@code --runs N} (5 if it is left out), {@code --small} (a tenth of the data), and the
     * names of ways ({@code custom}, {@code directory}, {@code pipe}, {@code understudy}) and data
     * sets ({@code pgbench}, {@code text}); all if none is given. Ends with status 1 if a copy
     * failed, with 2 if this host cannot run it.
     */
    public static void main(String[] arguments) throws IOException, SQLException {
        int runs = USUAL_RUNS;
        int scale = DataSet.FULL_SCALE;
        List<String> names = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].equals("--runs") && i + 1 < arguments.length) {
                runs = Integer.parseInt(arguments[++i]);
            } else if (arguments[i].equals("--small")) {
                scale = SMALL_SCALE;
            } else {
                names.add(arguments[i].toLowerCase(Locale.ROOT));
            }
        }
        List<String> ways = chosen(names, ways());
        List<DataSet> data =
                chosen(names, Arrays.stream(DataSet.values()).map(DataSet::database).toList())
                        .stream()
                        .map(n -> DataSet.valueOf(n.toUpperCase(Locale.ROOT)))
                        .toList();
        String obstacle =
                names.isEmpty()
                        ? ColdCluster.obstacle(List.of(EnginePair.Kind.POSTGRESQL))
                        : "unknown: " + names;
        if (!obstacle.isEmpty()) {
            System.err.println(obstacle);
            System.exit(2);
        }
        System.exit(new ColdCopyBenchmark(System.out).run(data, ways, scale, runs) ? 0 : 1);
    }

    private static List<String> ways() {
        List<String> ways = new ArrayList<>();
        for (PlainWay way : PlainWay.values()) {
            ways.add(way.name().toLowerCase(Locale.ROOT));
        }
        ways.add(OURS);
        return ways;
    }

    /** Takes out of {@code names} those that are possible; all possible ones if there are none. */
    private static List<String> chosen(List<String> names, List<String> possible) {
        List<String> found = possible.stream().filter(names::contains).toList();
        names.removeAll(possible);
        return found.isEmpty() ? possible : found;
    }

    private boolean run(List<DataSet> data, List<String> ways, int scale, int runs)
            throws IOException, SQLException {
        out.println("PostgreSQL 15, both servers with " + SETTINGS + ", in turns");
        try (EnginePair engines = EnginePair.started(EnginePair.Kind.POSTGRESQL, SETTINGS)) {
            pair = engines;
            for (DataSet one : data) {
                one.fill(pair, USER, scale);
                out.println(one.database() + " has " + megabytes(one) + " MB");
            }
            pair.create(Layout.BETA, USER, USER);
            if (ways.contains(OURS)) {
                start(data);
            }
            for (int i = 1; i <= runs; i++) {
                for (DataSet one : data) {
                    round(one, ways, i);
                }
            }
            cold.ifPresent(ColdCluster::close);
        } catch (IOException | SQLException | RuntimeException | AssertionError e) {
            out.println("FAILED: " + e);
            cold.ifPresent(c -> c.abandon("cold-copy", e));
            return false;
        } finally {
            out.println();
            times.table().forEach(out::println);
            peak.forEach(
                    (node, megabytes) ->
                            out.println(
                                    "memory of "
                                            + node
                                            + ": "
                                            + idle.get(node)
                                            + " MB before, at most "
                                            + megabytes
                                            + " MB"));
            out.flush();
        }
        return true;
    }

    private String megabytes(DataSet data) throws SQLException, IOException {
        try (Connection connection = pair.open(Layout.ALPHA, data.database(), USER)) {
            return Contents.read(
                            connection,
                            "select 'MB', pg_database_size(current_database()) / 1000000")
                    .get("MB");
        }
    }

    private void start(List<DataSet> data) throws IOException {
        Map<String, String> users =
                data.stream().collect(Collectors.toMap(DataSet::database, d -> USER));
        ColdCluster made =
                ColdCluster.started(
                        List.of(
                                new ColdInstance(
                                        Layout.INSTANCE,
                                        pair,
                                        users,
                                        Map.of(),
                                        "schedule: \"off\", keep: 2")));
        cold = Optional.of(made);
        for (String node : Layout.NODES) {
            idle.put(node, resident(made, node));
        }
    }

    private static long resident(ColdCluster cluster, String node) {
        return ProcessFigures.of(cluster.cluster().server(node)).residentMegabytes();
    }

    /** All ways copy to an empty standby, then 1 % changes, then all do it again. */
    private void round(DataSet data, List<String> ways, int number)
            throws IOException, SQLException {
        List<String> turn = new ArrayList<>(ways);
        Collections.rotate(turn, number - 1);
        for (boolean again : new boolean[] {false, true}) {
            if (again) {
                data.change(pair, USER, number);
            }
            for (String way : turn) {
                String load = Host.load();
                settle();
                CopyTimes.Key key;
                CopyTimes.Time time;
                if (way.equals(OURS)) {
                    key = new CopyTimes.Key(data, again, OURS);
                    time = ours(data);
                } else {
                    PlainWay plain = PlainWay.valueOf(way.toUpperCase(Locale.ROOT));
                    key = new CopyTimes.Key(data, again, plain.words());
                    time = plain(plain, data);
                }
                times.add(key, time);
                out.printf(
                        "%s %d %s %s%s: usable after %s, counted after %s, load %s%n",
                        LocalTime.now().truncatedTo(ChronoUnit.SECONDS),
                        number,
                        data.database(),
                        way,
                        again ? " again" : "",
                        CopyTimes.seconds(time.usable()),
                        CopyTimes.seconds(time.checked()),
                        load);
                out.flush();
            }
        }
        pair.at(Layout.BETA).drop(data.database());
        for (PlainWay way : PlainWay.values()) {
            pair.at(Layout.BETA).drop(way.target(data));
        }
    }

    /** Each begins with nothing left to write, and with the original in the host's memory. */
    private void settle() throws IOException, SQLException {
        for (String node : Layout.NODES) {
            try (Connection connection = pair.at(node).administer("")) {
                EngineServer.execute(connection, List.of("checkpoint"));
            }
        }
        EngineClients.pipe(
                new ProcessBuilder("sync", "--file-system", pair.directory().toString()));
    }

    private CopyTimes.Time plain(PlainWay way, DataSet data) throws IOException, SQLException {
        String target = way.target(data);
        Path home = Files.createDirectory(pair.directory().resolve("dump-home"));
        Path standby = Files.createDirectory(pair.directory().resolve("dump-standby"));
        long began = System.nanoTime();
        pair.at(Layout.BETA).drop(target);
        pair.create(Layout.BETA, target, USER);
        way.copy(data, pair, USER, home, standby);
        Duration usable = Duration.ofNanos(System.nanoTime() - began);
        compare(data, target, Contents::rows);
        Duration counted = Duration.ofNanos(System.nanoTime() - began);
        ClusterFiles.delete(home);
        ClusterFiles.delete(standby);
        compare(data, target, Contents::of);
        return new CopyTimes.Time(usable, counted);
    }

    private CopyTimes.Time ours(DataSet data) throws IOException, SQLException {
        ColdCluster cluster = cold.orElseThrow();
        long began = System.nanoTime();
        CopyRunView run = cluster.backUp(Layout.INSTANCE, List.of(data.database()));
        Map<String, String> steps = new LinkedHashMap<>();
        cluster.awaitDone(
                run,
                LIMIT,
                seen -> {
                    Duration since = Duration.ofNanos(System.nanoTime() - began);
                    steps.putIfAbsent(seen.parts().get(0).step(), CopyTimes.seconds(since));
                    if (seen.state().equals("RUNNING")) {
                        weigh(cluster);
                        LockSupport.parkNanos(LOOK_NANOS);
                    }
                });
        Duration done = Duration.ofNanos(System.nanoTime() - began);
        out.println("   seen " + steps);
        compare(data, data.database(), Contents::of);
        return new CopyTimes.Time(done, done);
    }

    private void weigh(ColdCluster cluster) {
        for (String node : Layout.NODES) {
            peak.merge(node, resident(cluster, node), Math::max);
        }
    }

    /** How two databases are compared. */
    private interface Look {
        Map<String, String> at(EnginePair.Kind kind, Connection connection) throws SQLException;
    }

    private void compare(DataSet data, String copy, Look look) throws IOException, SQLException {
        try (Connection original = pair.open(Layout.ALPHA, data.database(), USER);
                Connection copied = pair.open(Layout.BETA, copy, USER)) {
            Map<String, String> expected = look.at(pair.kind(), original);
            Map<String, String> found = look.at(pair.kind(), copied);
            if (!expected.equals(found)) {
                throw new AssertionError(copy + " differs: " + expected + " and " + found);
            }
        }
    }
}
