package io.understudy.web;

import static io.understudy.testsupport.ReleasedData.V0_3;
import static io.understudy.testsupport.ReleasedData.V0_3_FIRST;
import static io.understudy.testsupport.ReleasedData.V1_0;
import static io.understudy.web.ReleasedAnswers.assertKept;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.access.AccessRuntime;
import io.understudy.access.api.AccessServices;
import io.understudy.access.api.LoginSessions;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.access.https.HttpsSupervisor;
import io.understudy.alerts.delivery.AlertRuntime;
import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.cluster.ClusterBackupService;
import io.understudy.backup.cold.ColdBackupService;
import io.understudy.backup.run.JobPlatform;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.witness.Witness;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.record.EarlierLines;
import io.understudy.core.record.Recorded;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.services.ServiceRuntime;
import io.understudy.ejb.services.ServiceType;
import io.understudy.json.Json;
import io.understudy.node.NodeRuntime;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.Node;
import io.understudy.node.face.RefusedException;
import io.understudy.node.task.ClusterJobs;
import io.understudy.os.files.DurableFile;
import io.understudy.otp.Totp;
import io.understudy.pki.X509Certificates;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.ReleasedData;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Starts today's node and witness on the data directories of each release, as after a full stop.
 * The other node stays down.
 */
@Tag("servers")
class ReleasedNodeTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final InstanceName DESK = InstanceName.of("desk");
    private static final InstanceName NMS = InstanceName.of("nms");

    @TempDir private Path files;
    private ReleasedData release;
    private ReleasedAnswers answers;
    private Path data;
    private Node node;
    private NodeAccess access;

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("try") // The witness only votes.
    void aNodeHasAllThatTheReleaseStoredAndServesAgain(ReleasedData stored) throws Exception {
        release = stored;
        release.unpack(files);
        answers = ReleasedAnswers.read(files.resolve("node-answers.json"));
        data = files.resolve("alpha/data");
        // The settings then come from the replicated document, and no service can start.
        DurableFile.removeTree(data.resolve("service-settings"));
        int port = FreePorts.block(4);
        Path witnessFile = moveToLoopback("witness", port);
        Path nodeFile = moveToLoopback("alpha", port);
        decisionsAreReadable();

        try (Witness witness =
                        Witness.start(
                                SavedFile.node(witnessFile, Map.of()).orThrow(),
                                files.resolve("witness/data"),
                                files.resolve("witness/secret"));
                NodeRuntime runtime =
                        new NodeRuntime(nodeFile, data, files.resolve("alpha/secret"), () -> {})) {
            node = runtime.face();
            access = at(release.clock(), runtime.access());
            try {
                theInstanceIsServedInALaterEpoch();
                assertAll(
                        this::configurationAndHistoryAreKept,
                        this::backupsAreListed,
                        this::administratorsSignIn,
                        this::alertSettingsAreKept,
                        this::serviceSettingsAreKept,
                        this::nothingWasSetAside);
            } finally {
                runtime.end(LIMIT);
            }
        }
    }

    private Path moveToLoopback(String member, int port) throws IOException {
        Path file = files.resolve(member).resolve("node.properties");
        String text = Files.readString(file).replace("192.0.2.", "127.83.9.");
        return Files.writeString(file, text + "cluster.port=" + port + "\nevents.keep-days=3650\n");
    }

    private static NodeAccess at(Clock clock, NodeAccess real) {
        return (NodeAccess)
                Proxy.newProxyInstance(
                        NodeAccess.class.getClassLoader(),
                        new Class<?>[] {NodeAccess.class},
                        (proxy, method, arguments) -> {
                            try {
                                return method.getName().equals("wall")
                                        ? clock
                                        : method.invoke(real, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    private void decisionsAreReadable() throws IOException {
        EarlierLines earlier = new EarlierLines();
        int read = 0;
        for (String line : Files.readAllLines(data.resolve("decisions/decisions.jsonl"))) {
            Map<String, Object> tree = Json.STRICT.readValue(line, new TypeReference<>() {});
            if (tree.containsKey("event") && !earlier.take(tree)) {
                assertEquals("alpha", Recorded.of(tree).node().toString());
                read++;
            }
        }
        // The rules of 0.1 were others, so its decisions are only counted.
        assertTrue((release.since(V0_3_FIRST) ? read : earlier.count()) > 10);
    }

    /** The ledger names alpha as the holder of both instances, but nms has lost its database. */
    private void theInstanceIsServedInALaterEpoch() {
        await().atMost(LIMIT).until(() -> node.status().active(DESK));
        JsonNode before = answers.get("cluster").at("/groups/0/instances/0");
        assertEquals("desk", before.get("name").asText());
        assertTrue(access.epoch(DESK) > before.get("epoch").asLong());
        assertFalse(node.status().active(NMS));
    }

    private void configurationAndHistoryAreKept() throws Exception {
        assertEquals(
                answers.get("cluster").get("configuration").asText(),
                node.groups().configuration().version());
        assertEquals(
                List.of(DESK, NMS),
                access.groups().get(0).instances().stream().map(one -> one.name()).toList());
        JsonNode events = answers.get("events?after=0&limit=1000");
        assertKept("events", events, node.events().events(0, events.size()));
        await().atMost(LIMIT).until(() -> node.events().lastEvent() > events.size());
        await().atMost(LIMIT).until(() -> node.moves().moves(NMS).size() >= 2);
        assertEquals(
                List.of("alpha>beta true", "beta>alpha true"),
                node.moves().moves(NMS).stream()
                        .map(move -> move.from() + ">" + move.to() + " " + move.succeeded())
                        .sorted()
                        .toList());
        Instant end = release.clock().instant();
        assertFalse(
                node.reasons()
                        .decisions(NMS, end.minus(Duration.ofHours(1)), end)
                        .nodes()
                        .get(0)
                        .lines()
                        .isEmpty());
        if (release.since(V0_3_FIRST)) {
            assertKept(
                    "former configurations",
                    answers.get("configuration/former"),
                    node.groups().formerConfigurations());
        }
    }

    private void backupsAreListed() throws Exception {
        JobPlatform noJobs = new JobPlatform(null, new ClusterJobs(), Runnable::run);
        try (ColdBackupService cold = new ColdBackupService(access, noJobs);
                ClusterBackupService cluster =
                        new ClusterBackupService(
                                access,
                                files.resolve("alpha/node.properties"),
                                files.resolve("alpha/secret"),
                                noJobs,
                                cold,
                                ArchiveKey::create)) {
            List<JsonNode> own =
                    answers.get("instances/desk/copies/sets")
                            .valueStream()
                            .filter(set -> set.get("node").asText().equals("alpha"))
                            .toList();
            assertKept("sets", Json.STRICT.valueToTree(own), cold.sets(DESK));
            if (release.since(V0_3)) {
                assertKept(
                        "backup schedule",
                        answers.get("cluster-backup/schedule"),
                        cluster.schedule());
            }
        }
    }

    private void administratorsSignIn() throws Exception {
        if (!release.since(V0_3_FIRST)) {
            return;
        }
        try (AccessRuntime runtime = new AccessRuntime(access, new ClusterJobs())) {
            AccessServices services = runtime.services();
            assertKept("accounts", answers.get("people/accounts"), services.accounts().accounts());
            assertKept("tokens", answers.get("people/tokens"), services.accounts().tokens());
            // The first 0.3 showed the whole URL of a webhook.
            String records = answers.get("audit?limit=200").get("records").toString();
            JsonNode audit = Json.STRICT.readTree(records.replace("/hook", "/<hidden>"));
            String newest = audit.at("/0/time").asText();
            AuditSearch search = new AuditSearch("", "", "", newest, "", 200);
            assertKept("audit records", audit, services.audit().search(search).records());
            assertKept(
                    "LDAP settings",
                    answers.get("people/sources"),
                    services.signInSettings().sources());

            LoginSessions sessions = services.sessions();
            String token = Files.readString(files.resolve("api-token"));
            assertEquals("monitor", sessions.program(token).orElseThrow().name());
            assertEquals("ann", sessions.signIn(credentials("ann"), null).name());
            if (release.since(V1_0)) {
                assertThrows(
                        RefusedException.class, () -> sessions.signIn(credentials("otto"), null));
                // The recording has used the present code.
                Instant next = access.wall().instant().plusSeconds(30);
                String code = Totp.parse(ReleasedData.TOTP_SECRET).orElseThrow().code(next);
                assertEquals("otto", sessions.signIn(credentials("otto"), code).name());
            }
        }
        assertEquals(
                X509Certificates.read(Files.readAllBytes(data.resolve("access/authority.pem"))),
                HttpsSupervisor.authority(access).orElseThrow());
    }

    private static LoginSessions.Credentials credentials(String name) {
        return new LoginSessions.Credentials(name, "the password of " + name, "127.0.0.1", "");
    }

    /** The runtime is not started, so it sends nothing. */
    private void alertSettingsAreKept() throws IOException {
        if (!release.since(V0_3_FIRST)) {
            return;
        }
        try (AlertRuntime alerts = new AlertRuntime(access, sockets -> (to, texts, sent) -> {})) {
            assertKept(
                    "alert settings",
                    answers.get("notices").get("settings"),
                    alerts.notices().view().settings(),
                    "url");
            assertEquals(
                    "the mail password",
                    alerts.notices().mailServer().orElseThrow().mail().orElseThrow().password());
        }
    }

    private void serviceSettingsAreKept() throws Exception {
        if (!release.since(V0_3)) {
            return;
        }
        try (ServiceRuntime services =
                new ServiceRuntime(
                        access, node.groups(), BeanContainer.registry(data.resolve("run")))) {
            Map<ServiceType, String> settings =
                    Map.of(
                            ServiceType.RADIUS, "radius.realms=example.org",
                            ServiceType.DEVICES, "devices.check-at=04:15",
                            ServiceType.LICENCES, "licences.grace-days=30",
                            ServiceType.PRESENCE, "presence.domain=example.org");
            for (ServiceType type : ServiceType.values()) {
                List<String> set =
                        services.settings(type, Locale.ROOT).fields().stream()
                                .filter(field -> field.set())
                                .map(field -> field.key() + "=" + field.value())
                                .toList();
                assertTrue(set.contains(settings.get(type)), set::toString);
            }
            // A digest of the settings, with the key, and of the certificate.
            assertEquals(
                    answers.get("services/radius/settings").get("version").asText(),
                    services.settings(ServiceType.RADIUS, Locale.ROOT).version());
        }
    }

    /** A member renames a file that it cannot read, and goes on without it. */
    private void nothingWasSetAside() throws IOException {
        try (Stream<Path> all = Files.walk(files)) {
            assertEquals(
                    List.of(), all.filter(file -> file.toString().contains("damaged")).toList());
        }
    }
}
