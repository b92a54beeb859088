package io.understudy.aaa.server;

import io.understudy.aaa.server.BenchmarkServers.CpuTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.ToDoubleFunction;

/**
 * Measures the logins per second of this server and of FreeRADIUS with a users file, in turns; see
 * docs/reference/benchmarks.md. A turn of this server ends when the database has committed its last
 * login. Arguments: the number of rounds, and the names of the {@link Load}s to run.
 */
final class RadiusBenchmark {

    private static final int ROUNDS = 5;
    private static final int PAP_LOGINS = 100_000;
    private static final int PEAP_LOGINS_PER_CLIENT = 10;

    /** Requests wait while so many logins are not in the database, so that no backlog builds up. */
    private static final int MAX_BACKLOG = 20_000;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Duration DELIVERY_LIMIT = Duration.ofSeconds(60);

    private final BenchmarkServers servers;

    private enum Load {
        PAP("PAP", 3),
        MAC("PAP with a MAC address", 3),
        PEAP("PEAP", 4);

        private final String title;

        /** Turns of this server that do not count, because the JIT compiler is at work. */
        private final int warmUpTurns;

        Load(String title, int warmUpTurns) {
            this.title = title;
            this.warmUpTurns = warmUpTurns;
        }
    }

    private record Turn(long logins, long nanos) {

        double perSecond() {
            return logins * 1e9 / nanos;
        }
    }

    /** A turn of each server. What one does during the other's turn counts as its CPU time too. */
    private record Round(Turn ours, Turn theirs, CpuTime before, CpuTime after) {

        double ratio() {
            return ours.perSecond() / theirs.perSecond();
        }

        double cpuMicros(Function<CpuTime, Duration> process, Turn turn) {
            return process.apply(after).minus(process.apply(before)).toNanos()
                    / 1e3
                    / turn.logins();
        }
    }

    private RadiusBenchmark(BenchmarkServers servers) {
        this.servers = servers;
    }

    public static void main(String[] arguments) throws Exception {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : ROUNDS;
        List<Load> loads = new ArrayList<>();
        for (int i = 1; i < arguments.length; i++) {
            loads.add(Load.valueOf(arguments[i].toUpperCase(Locale.ROOT)));
        }
        System.out.printf(
                "%s cores, Java %s, load average %s%n",
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                Files.readString(Path.of("/proc/loadavg")).split(" ", 2)[0]);
        BenchmarkServers servers = new BenchmarkServers();
        Runtime.getRuntime().addShutdownHook(new Thread(servers::stop));
        List<String> rows = new ArrayList<>();
        try {
            servers.start();
            for (Load load : loads.isEmpty() ? List.of(Load.values()) : loads) {
                rows.add(row(load, new RadiusBenchmark(servers).measure(load, rounds)));
            }
        } finally {
            servers.stop();
        }
        System.out.println(
                """

                | logins per second | Understudy | FreeRADIUS | ratio (range) \
                | CPU µs per login: Understudy + PostgreSQL | FreeRADIUS |
                |---|---|---|---|---|---|""");
        rows.forEach(System.out::println);
    }

    private List<Round> measure(Load load, int count) throws Exception {
        freeRadiusTurn(load);
        for (int i = 0; i < load.warmUpTurns; i++) {
            understudyTurn(load);
        }
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            CpuTime before = servers.cpuTime();
            long lastRow = servers.lastLogRow();
            Round round =
                    new Round(
                            understudyTurn(load), freeRadiusTurn(load), before, servers.cpuTime());
            long rows = servers.countLogRows(lastRow);
            if (rows != round.ours().logins()) {
                throw new IOException(rows + " rows for " + round.ours().logins() + " logins");
            }
            System.out.println("round " + (i + 1) + " " + row(load, List.of(round)));
            rounds.add(round);
        }
        return rounds;
    }

    private Turn freeRadiusTurn(Load load) throws Exception {
        long start = System.nanoTime();
        long logins = send(load, servers.freeRadiusPort(), sent -> true);
        return new Turn(logins, System.nanoTime() - start);
    }

    private Turn understudyTurn(Load load) throws Exception {
        Backlog backlog = new Backlog();
        long start = System.nanoTime();
        long logins = send(load, servers.understudyPort(), sent -> backlog.of(sent) < MAX_BACKLOG);
        while (backlog.of(logins) > 0) {
            TimeUnit.MILLISECONDS.sleep(2);
        }
        return new Turn(logins, System.nanoTime() - start);
    }

    private long send(Load load, int port, LongPredicate maySend) throws Exception {
        if (load == Load.PEAP) {
            return PeapLoad.run(servers.directory(), port, PEAP_LOGINS_PER_CLIENT);
        }
        try (PapLoad pap = new PapLoad(port, load == Load.MAC)) {
            pap.run(PAP_LOGINS, maySend);
            return PAP_LOGINS;
        }
    }

    /** The logins of a turn that are not in the database yet. */
    private final class Backlog {

        private final long firstRow;
        private long stored;
        private long polledAt = System.nanoTime();
        private long storedAt = polledAt;

        Backlog() throws SQLException {
            firstRow = servers.lastLogRow();
        }

        long of(long logins) {
            if (System.nanoTime() - polledAt > POLL_NANOS) {
                long row;
                try {
                    row = servers.lastLogRow() - firstRow;
                } catch (SQLException e) {
                    throw new IllegalStateException("the login log cannot be read", e);
                }
                polledAt = System.nanoTime();
                storedAt = row > stored ? polledAt : storedAt;
                stored = row;
                if (polledAt - storedAt > DELIVERY_LIMIT.toNanos()) {
                    throw new IllegalStateException(
                            (logins - stored) + " logins did not reach the database");
                }
            }
            return logins - stored;
        }
    }

    private static String row(Load load, List<Round> rounds) {
        double[] ratios = sorted(rounds, Round::ratio);
        return String.format(
                Locale.ROOT,
                "| %s | %,.0f | %,.0f | %.2f (%.2f to %.2f) | %,.0f + %,.0f | %,.0f |",
                load.title,
                median(rounds, round -> round.ours().perSecond()),
                median(rounds, round -> round.theirs().perSecond()),
                median(rounds, Round::ratio),
                ratios[0],
                ratios[ratios.length - 1],
                median(rounds, round -> round.cpuMicros(CpuTime::understudy, round.ours())),
                median(rounds, round -> round.cpuMicros(CpuTime::database, round.ours())),
                median(rounds, round -> round.cpuMicros(CpuTime::freeRadius, round.theirs())));
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> figure) {
        double[] values = sorted(rounds, figure);
        return (values[(values.length - 1) / 2] + values[values.length / 2]) / 2;
    }

    private static double[] sorted(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return rounds.stream().mapToDouble(figure).sorted().toArray();
    }
}
