package io.understudy.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.json.Json;
import io.understudy.systemtests.ServingWatch.Observation;
import io.understudy.systemtests.ServingWatch.Question;
import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Watches both nodes from their own hosts during one fault, whatever happens to the network. */
final class CampaignChecker implements AutoCloseable {

    /** A status that is still green this long into an outage is wrong. */
    private static final Duration LASTING = Duration.ofSeconds(15);

    private final CampaignSite site;
    private final List<String> paused;
    private final Map<String, List<Observation>> primaries = new HashMap<>();
    private final List<Green> greens = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong clockShift = new AtomicLong();
    private volatile boolean stopping;

    private record Green(String node, long nanos, String situation) {}

    /**
     * @param paused the nodes whose processes will all be stopped. When they continue, the database
     *     answers before anything can kill it, so it counts as a primary only if it commits.
     */
    CampaignChecker(CampaignSite site, List<String> paused) {
        this.site = site;
        this.paused = paused;
        for (String node : Layout.NODES) {
            List<Observation> seen = Collections.synchronizedList(new ArrayList<>());
            primaries.put(node, seen);
            IncreasingWriter.Connector database = site.start().database(Wires.address(node));
            String token = site.hosts().type(node, "cat /var/lib/understudy/token");
            AtomicInteger sessions = new AtomicInteger();
            repeat(
                    node,
                    Duration.ofMillis(100),
                    () -> watchDatabase(node, database, sessions.incrementAndGet(), seen));
            repeat(node, Duration.ofSeconds(1), () -> readStatus(node, token));
        }
    }

    private void repeat(String node, Duration pause, Runnable look) {
        Thread thread =
                new Thread(
                        () -> {
                            while (!stopping) {
                                try {
                                    site.lab().place(node).run(look);
                                } catch (RuntimeException booting) {
                                    // A host that boots gets a new network.
                                    System.out.println("cannot look at " + node + ": " + booting);
                                }
                                Await.pass(pause);
                            }
                        },
                        "check-" + node);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void watchDatabase(
            String node, IncreasingWriter.Connector database, int session, List<Observation> seen) {
        long began = System.nanoTime();
        try (Connection connection = database.open();
                Statement query = connection.createStatement()) {
            while (!stopping) {
                began = System.nanoTime();
                boolean primary = isPrimary(query);
                if (primary && paused.contains(node)) {
                    query.executeUpdate("insert into writes (id) values (-1)");
                }
                seen.add(
                        new Observation(
                                node,
                                Question.DATABASE,
                                session,
                                began,
                                System.nanoTime(),
                                primary));
                Await.pass(Duration.ofMillis(50));
            }
        } catch (SQLException down) {
            seen.add(
                    new Observation(
                            node, Question.DATABASE, session, began, System.nanoTime(), false));
        }
    }

    private static boolean isPrimary(Statement query) throws SQLException {
        try (ResultSet row = query.executeQuery("select not pg_is_in_recovery()")) {
            return row.next() && row.getBoolean(1);
        }
    }

    private void readStatus(String node, String token) {
        long asked = System.nanoTime();
        try {
            HttpURLConnection request =
                    (HttpURLConnection)
                            URI.create("http://" + Wires.address(node) + ":8080/api/v1/cluster")
                                    .toURL()
                                    .openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(1_000);
            request.setReadTimeout(2_000);
            request.setRequestProperty("Authorization", "Bearer " + token);
            request.setRequestProperty("Connection", "close");
            JsonNode status = Json.STRICT.readTree(request.getInputStream());
            long shift =
                    Math.abs(
                            Duration.between(
                                            Instant.now(),
                                            OffsetDateTime.parse(status.path("time").asText()))
                                    .toSeconds());
            clockShift.accumulateAndGet(shift, Math::max);
            if (Set.of("GOOD", "AWAY").contains(status.at("/headline/gravity").asText())) {
                greens.add(new Green(node, asked, status.at("/headline/situation").asText()));
            }
        } catch (IOException down) {
            // Then it shows no status at all.
        }
    }

    /** Returns by how many seconds a node's clock was off at most. */
    long clockShift() {
        return clockShift.get();
    }

    /** Returns what was seen that must never happen. To be called after {@link #close}. */
    List<String> violations(WriteLoad load) {
        List<String> found = new ArrayList<>();
        for (String node : Layout.NODES) {
            ServingWatch.between(primaries.get(node), primaries.get(Layout.other(node))).stream()
                    .limit(1)
                    .forEach(proof -> found.add("two primaries: " + proof));
        }
        greens.stream()
                .filter(green -> !bothWrote(load, green.nanos()))
                .limit(1)
                .forEach(green -> found.add("green during an outage: " + green));
        return found;
    }

    private boolean bothWrote(WriteLoad load, long nanos) {
        long from = nanos - LASTING.toNanos();
        long until = nanos + TimeUnit.SECONDS.toNanos(2);
        return load.wroteBetween(from, until) && site.notes().wroteBetween(from, until);
    }

    @Override
    public void close() {
        stopping = true;
        Watchers.awaitEnd(threads);
    }
}
