package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Operators change a group file while it is served, by the commands that they use. The last class
 * on the shared cluster, as it leaves a node dead.
 */
@Tag("system")
@Order(12)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.class)
@Tag("full")
class ChangesIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** An instance with a service and no database. */
    private static final String BELL = "bell";

    /** An instance with a database and no service. */
    private static final String SCRIPT = "script";

    /** The instances with databases, and the ports of these. */
    private static final Map<String, Integer> DATABASES =
            Map.of(Layout.INSTANCE, 24032, SCRIPT, 24033);

    @Test
    @Order(1)
    void aChangedStartCommandWaitsForARestartAndCanBeTakenBack(Cluster cluster) throws IOException {
        cluster.awaitNormal();
        Path before = sound(cluster, "before");
        Path after = sound(cluster, "after");
        applied(cluster, before);
        awaitRunning(cluster, before);

        String ringAnew = "understudy service restart bell bell";
        assertSays(ringAnew, applied(cluster, after));
        assertSays(ringAnew, done(cluster, "status"));
        assertTrue(runs(before) && !runs(after), "the service was interrupted by apply");
        done(cluster, "service", "restart", BELL, BELL);
        assertTrue(runs(after) && !runs(before), "the restart did not bring the change in");
        Await.until(
                "no change waits any more",
                LIMIT,
                () ->
                        seen(cluster, Layout.ALPHA, BELL).stream()
                                .allMatch(i -> i.waiting().isEmpty()));

        assertSays(before.toString(), done(cluster, "config", "apply", "--previous"));
        done(cluster, "service", "restart", BELL, BELL);
        assertTrue(runs(before) && !runs(after), "the former command is not back");
    }

    @Test
    @Order(2)
    void aSwitchoverToWhereAServiceCannotStartIsReportedAsFailed(Cluster cluster)
            throws IOException {
        Path sound = sound(cluster, "before");
        applied(cluster, sound);
        awaitRunning(cluster, sound);
        Path broken = Files.createFile(Path.of(sound + "-broken-on-" + Layout.BETA));
        Command moved = run(cluster, List.of("switchover", BELL));
        assertEquals(1, moved.status(), moved.output());
        assertSays("started but failed", moved.output());
        assertSays("ended with status 3", moved.output());
        Files.delete(broken);
        // Where it can start it does.
        awaitServing(cluster, Layout.ALPHA, BELL);
    }

    @Test
    @Order(3)
    void nothingOfARemovedInstanceIsLeftOnTheHost(Cluster cluster) throws IOException {
        Path sound = sound(cluster, "before");
        applied(cluster, sound);
        awaitRunning(cluster, sound);
        Await.until(
                "its command has put something into the background",
                LIMIT,
                () -> Host.processesOf(sound).size() == 2);
        cluster.apply(group(cluster, ""));
        Await.until(
                "all that was started for the removed instance ends",
                LIMIT,
                () -> Host.processesOf(sound).toString(),
                () -> !runs(sound));
    }

    @Test
    @Order(3)
    void aNewInstanceWithARemovedOnesNameGetsAnEmptyDatabase(Cluster cluster) throws IOException {
        cluster.apply(group(cluster, ""));
        awaitProtected(cluster, Layout.ALPHA);
        assertEquals(3, database(cluster, SCRIPT, Layout.NODES).write(3));
        for (int round = 0; round < 2; round++) {
            cluster.apply(Files.readString(cluster.layout().groupFile()));
            Await.until(
                    "the copies are set aside",
                    LIMIT,
                    () ->
                            Layout.NODES.stream()
                                    .noneMatch(node -> Files.exists(home(cluster, node, SCRIPT))));
            cluster.apply(group(cluster, ""));
            awaitProtected(cluster, Layout.ALPHA);
            if (round == 0) {
                assertEquals(1, database(cluster, SCRIPT, Layout.NODES).write(1));
            }
        }
    }

    @Test
    @Order(4)
    void rollbackKeepsAnEnabledServiceAndEveryStepIsAudited(Cluster cluster) throws IOException {
        cluster.awaitNormal();
        // Other classes share this database, and the new key cannot decrypt their secrets.
        PartServices.query(
                cluster.layout(),
                """
                DO $$ BEGIN
                    IF to_regclass('understudy_device') IS NOT NULL THEN
                        TRUNCATE understudy_device_group, understudy_device, understudy_device_job
                            CASCADE;
                    END IF;
                END $$""");
        String version =
                Json.LENIENT
                        .readTree(done(cluster, "config", "show", "--json"))
                        .path("version")
                        .asText();
        Path older =
                Files.writeString(
                        cluster.layout().directory().resolve("older.yaml"),
                        done(cluster, "config", "show"));
        assertSays("No changes", done(cluster, "config", "apply", "-f", older.toString()));

        done(cluster, "service", "enable", "devices", "--instance", Layout.INSTANCE, "--yes");
        String enabled = done(cluster, "config", "show");
        assertSays(
                "understudy service disable devices",
                done(cluster, "config", "apply", "-f", older.toString()));
        assertEquals(enabled, done(cluster, "config", "show"));

        Path sound = sound(cluster, "before");
        applied(cluster, sound);
        awaitRunning(cluster, sound);
        assertSays("Added service devices", done(cluster, "config", "history"));
        assertSays("instances[bell]", done(cluster, "config", "diff"));
        done(cluster, "service", "restart", BELL, BELL);
        awaitAudit(cluster, "Restarted bell of bell on alpha  DONE");
        done(cluster, "switchover", BELL);
        awaitAudit(cluster, "Switched over instance bell  DONE");
        done(cluster, "service", "stop", Layout.INSTANCE, "devices", "--yes");
        awaitAudit(cluster, "Stopped devices of " + Layout.INSTANCE + " on alpha  DONE");

        assertSays(
                "Applied",
                run(cluster, Layout.BETA, List.of("config", "rollback", version)).output());
        awaitAudit(cluster, "Rolled back to configuration version " + version);
        assertSays("Nothing to roll back", done(cluster, "config", "rollback", version));
        assertEquals(enabled, done(cluster, "config", "show"));

        done(cluster, "service", "disable", "devices", "--yes");
        assertSays("no longer be backed up", done(cluster, "config", "rollback", version));
        assertEquals(Files.readString(older), done(cluster, "config", "show"));
    }

    private static void awaitAudit(Cluster cluster, String line) {
        Supplier<String> audit =
                () -> {
                    try {
                        return done(cluster, "access", "audit");
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        Await.until("the audit log has " + line, LIMIT, audit, () -> audit.get().contains(line));
    }

    /** One has them in the group file, the other as of old, on the host that comes to serve. */
    @Test
    @Order(5)
    void databasesWithRaisedSettingsServeAfterTheLossOfTheActiveHost(Cluster cluster)
            throws IOException {
        cluster.apply(group(cluster, "        settings: { max_connections: 300 }\n"));
        cluster.awaitNormal();
        awaitProtected(cluster, Layout.ALPHA);
        Files.writeString(
                home(cluster, Layout.BETA, SCRIPT).resolve("settings/local.conf"),
                "max_connections = 320\n");
        ShapeDatabase script = database(cluster, SCRIPT, Layout.NODES);
        assertEquals(1, script.write(1));
        awaitConnections(cluster, Layout.BETA);
        awaitProtected(cluster, Layout.ALPHA);

        for (String instance : DATABASES.keySet()) {
            NodeApi.Answer asked = cluster.node(Layout.ALPHA).act(instance, "switchover");
            assertEquals(202, asked.status(), asked::body);
        }
        awaitProtected(cluster, Layout.BETA);
        awaitConnections(cluster, Layout.ALPHA);
        // The standby's databases were restarted for that; what a node tells may be a second old.
        Await.pass(Duration.ofMillis(1_500));
        awaitProtected(cluster, Layout.BETA);

        cluster.killNodes(List.of(Layout.BETA));
        for (String instance : DATABASES.keySet()) {
            awaitServing(cluster, Layout.ALPHA, instance);
        }
        assertEquals(2, script.write(1), "rows in the database of the instance without a service");
        awaitConnections(cluster, Layout.ALPHA);
    }

    /** Waits until both databases on a node, whatever their role, allow what was set for them. */
    private static void awaitConnections(Cluster cluster, String node) {
        Map.of(Layout.INSTANCE, "300", SCRIPT, "320")
                .forEach(
                        (instance, wanted) -> {
                            ShapeDatabase database = database(cluster, instance, List.of(node));
                            Await.until(
                                    "max_connections of %s on %s is %s"
                                            .formatted(instance, node, wanted),
                                    LIMIT,
                                    () -> "it is " + database.setting("max_connections"),
                                    () ->
                                            database.setting("max_connections")
                                                    .filter(wanted::equals)
                                                    .isPresent());
                        });
    }

    /** A file that the service names in its command, so that its processes can be told. */
    private static Path sound(Cluster cluster, String name) throws IOException {
        Path file = cluster.layout().directory().resolve("sound-" + name);
        return Files.exists(file) ? file : Files.createFile(file);
    }

    private static boolean runs(Path sound) {
        return !Host.processesOf(sound).isEmpty();
    }

    /** The usual group, its database with {@code settings}, and an instance of databases only. */
    private static String group(Cluster cluster, String settings) throws IOException {
        return Files.readString(cluster.layout().groupFile())
                + settings
                + """
                  - name: script
                    home: alpha
                    databases:
                      - { name: script, engine: postgresql, protection: synchronous, port: %d }
                """
                        .formatted(DATABASES.get(SCRIPT));
    }

    /** Applies the group with the bell, whose command leaves something in the background. */
    private static String applied(Cluster cluster, Path sound) throws IOException {
        Path file = cluster.layout().directory().resolve("changed.yaml");
        Files.writeString(
                file,
                group(cluster, "")
                        + """
                          - name: bell
                            home: alpha
                            services:
                              - name: bell
                                kind: process
                                start:
                                  - sh
                                  - -c
                                  - |
                                    test ! -e $0-broken-on-$UNDERSTUDY_NODE || exit 3
                                    setsid tail -f $0 &
                                    exec tail -f $0
                                  - "%s"
                                restarts: 0
                        """
                                .formatted(sound));
        return done(cluster, "config", "apply", "-f", file.toString());
    }

    private static void awaitRunning(Cluster cluster, Path sound) {
        awaitServing(cluster, Layout.ALPHA, BELL);
        assertTrue(runs(sound), "the service does not run as the file says");
    }

    private static void awaitServing(Cluster cluster, String node, String instance) {
        Await.until(
                node + " serves " + instance,
                LIMIT,
                () -> String.valueOf(seen(cluster, node, instance)),
                () ->
                        seen(cluster, node, instance)
                                .filter(i -> node.equals(i.active()))
                                .isPresent());
    }

    /** Waits until {@code node} serves both databases and the other node could take them over. */
    private static void awaitProtected(Cluster cluster, String node) {
        for (String instance : DATABASES.keySet()) {
            Await.until(
                    node + " serves " + instance + ", and the other could",
                    LIMIT,
                    () -> String.valueOf(seen(cluster, node, instance)),
                    () ->
                            seen(cluster, node, instance)
                                    .filter(i -> node.equals(i.active()))
                                    .filter(ClusterView.Instance::promotable)
                                    .isPresent());
        }
    }

    private static Optional<ClusterView.Instance> seen(
            Cluster cluster, String node, String instance) {
        return cluster.status(node).stream()
                .flatMap(view -> view.groups().stream())
                .flatMap(group -> group.instances().stream())
                .filter(i -> i.name().equals(instance))
                .findFirst();
    }

    private static ShapeDatabase database(Cluster cluster, String instance, List<String> nodes) {
        return new ShapeDatabase(
                instance,
                nodes.stream().map(cluster.layout()::address).toList(),
                DATABASES.get(instance),
                home(cluster, Layout.ALPHA, instance).resolve("password"));
    }

    private static Path home(Cluster cluster, String node, String instance) {
        Path databases = cluster.layout().data(node).resolve("databases");
        return databases.resolve(instance).resolve(instance);
    }

    /** Runs a command that must succeed, and returns what it says. */
    private static String done(Cluster cluster, String... words) throws IOException {
        Command command = run(cluster, List.of(words));
        assertEquals(0, command.status(), () -> List.of(words) + ": " + command.output());
        return command.output();
    }

    private static Command run(Cluster cluster, List<String> words) throws IOException {
        return run(cluster, Layout.ALPHA, words);
    }

    private static Command run(Cluster cluster, String node, List<String> words)
            throws IOException {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of("--url", cluster.layout().url(node), "--token-file"));
        all.add(cluster.layout().token(node).toString());
        return Command.run(cluster.distribution(), LIMIT, all);
    }

    private static void assertSays(String words, String output) {
        assertTrue(output.contains(words), () -> "'" + words + "' is not in: " + output);
    }
}
