package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.device.AccessSwitch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code understudy service enable} under faults, on a cluster without a group. */
@Tag("system")
@Tag("slow")
@Order(103)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class EnableIT {

    private static final String ENABLE = "service enable radius --yes --set radius.peap=off";
    private static final String SETTINGS = "service settings radius ";
    private static final String SECRET = "the secret of the switch";
    private static final Duration LIMIT = Duration.ofMinutes(6);

    private Cluster cluster;

    private interface Scenario {
        void run() throws Exception;
    }

    @Test
    void radiusKeepsItsKeyAndUsersThroughEveryFault() throws Exception {
        onCluster(
                () -> {
                    start(Layout.MEMBERS);
                    killInTheMiddle();
                    String key = Files.readString(file(BETA, "radius.key-file")).strip();
                    ManagedServices.post(
                            cluster.node(ALPHA),
                            "aaa/devices",
                            "{'address': '127.0.0.0/8', 'secret': '" + SECRET + "'}");
                    ManagedServices.post(
                            cluster.node(ALPHA),
                            "aaa/users",
                            "{'name': 'ann', 'password': 'her password'}");
                    assertLogin();
                    breakTheStandby();
                    done("service disable radius --yes");
                    changeTheSecretAndLoseFiles();
                    done(ENABLE);
                    assertLogin();
                    assertEquals(key, Files.readString(file(BETA, "radius.key-file")).strip());
                    assertNotIn(cluster.layout().data(WITNESS), key);
                    assertNotIn(cluster.layout().data(ALPHA).resolve("audit"), key);
                    assertNotIn(cluster.layout().data(ALPHA).resolve("logs"), key);
                    assertFalse(done(SETTINGS + "--json").contains(key));
                });
    }

    /** The settings are stored first, and the group last. */
    private void killInTheMiddle() throws Exception {
        Path document = cluster.layout().data(BETA).resolve("services/current.json");
        CompletableFuture<Command> first = CompletableFuture.supplyAsync(() -> run(ALPHA, ENABLE));
        Await.until(
                "the settings are stored", LIMIT, () -> Files.exists(document) || first.isDone());
        cluster.killNodes(List.of(ALPHA));
        // The command is killed with its host.
        assertNotEquals(0, first.get().status(), first.get().output());

        Command alone = run(BETA, "service enable licences --yes");
        assertEquals(1, alone.status(), alone.output());
        assertTrue(alone.output().contains("alpha is not reachable"), alone.output());

        start(List.of(ALPHA));
        done(ENABLE);
        assertTrue(done(ENABLE + " --json").contains("\"changed\" : false"));
    }

    /** Only a starting service reads its dictionaries. */
    private void breakTheStandby() throws IOException {
        Path dictionaries =
                Files.createDirectory(cluster.layout().directory().resolve("dictionaries"));
        Files.writeString(dictionaries.resolve("dictionary"), "ATTRIBUTE broken\n");
        String active = cluster.active();

        refused(
                SETTINGS + "--set radius.dictionary-directory=" + dictionaries,
                "previous settings");

        assertFalse(Files.readString(file(active, "radius.properties")).contains("dictionar"));
        assertLogin();

        // The standby has the broken settings on its disk when it takes over.
        cluster.killNodes(List.of(active));
        assertLogin();
        cluster.killNodes(Layout.NODES.stream().filter(node -> !node.equals(active)).toList());
        start(Layout.NODES);
        assertLogin();
        done(SETTINGS + "--unset radius.dictionary-directory --set radius.realms=example.org");
        assertTrue(Files.readString(file(active, "radius.properties")).contains("example.org"));
    }

    /** Only alpha has the copy from which the document can be encrypted again. */
    private void changeTheSecretAndLoseFiles() throws IOException {
        cluster.endMembers();
        Path secret = cluster.layout().directory().resolve("secret");
        Files.writeString(
                secret, Files.readAllLines(secret).get(0) + "\nnodes " + "5e".repeat(32) + "\n");
        Files.move(
                cluster.layout().data(BETA).resolve("service-settings"),
                cluster.layout().directory().resolve("lost"));
        start(Layout.MEMBERS);
        Await.until(
                "beta can read the settings", LIMIT, () -> run(BETA, "service list").status() == 0);
    }

    private void assertLogin() throws IOException {
        InetAddress common = InetAddress.getByName(cluster.layout().network() + ".100");
        try (AccessSwitch device =
                new AccessSwitch(List.of(common), 1812, 1813, SECRET, new SecureRandom())) {
            ManagedServices.awaitLogin(device, "ann", "her password");
        }
    }

    private static void assertNotIn(Path directory, String secret) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(
                        Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret),
                        file::toString);
            }
        }
    }

    private void onCluster(Scenario scenario) throws Exception {
        cluster = Cluster.make(NodeServer.PAYARA);
        try {
            scenario.run();
        } catch (Exception | AssertionError e) {
            cluster.abandon("EnableIT", e);
            throw e;
        }
        cluster.close();
    }

    private void start(List<String> members) {
        cluster.startAll(members);
        for (String node : Layout.NODES) {
            Await.until(node + " answers", Cluster.SETTLE, () -> cluster.status(node).isPresent());
        }
    }

    private Path file(String node, String name) {
        return cluster.layout().data(node).resolve("service-settings/radius").resolve(name);
    }

    private String done(String line) {
        Command command = run(ALPHA, line);
        assertEquals(0, command.status(), line + ": " + command.output());
        return command.output();
    }

    private void refused(String line, String cause) {
        Command command = run(ALPHA, line);
        assertEquals(1, command.status(), command.output());
        assertTrue(command.output().contains(cause), command.output());
    }

    private Command run(String node, String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.addAll(
                List.of(
                        "--url",
                        cluster.layout().url(node),
                        "--token-file",
                        cluster.layout().token(node).toString()));
        try {
            return Command.run(cluster.distribution(), LIMIT, words);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
