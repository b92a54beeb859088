package io.understudy.web;

import static io.understudy.testsupport.ReleasedData.V0_3;
import static io.understudy.testsupport.ReleasedData.V1_0;
import static io.understudy.web.ReleasedAnswers.assertKept;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.aaa.device.AccessSwitch;
import io.understudy.aaa.server.RadiusServer;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.devices.control.DeviceControl;
import io.understudy.devices.history.ConfigurationHistory;
import io.understudy.devices.store.DeviceTables;
import io.understudy.devices.store.SealedSettings;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceFixture;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.server.LicenceService;
import io.understudy.licences.server.LicenceSettings;
import io.understudy.licences.wire.RegistrationAnswer;
import io.understudy.os.io.ResourceStack;
import io.understudy.otp.Totp;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.store.WritableCopy;
import io.understudy.presence.store.PresenceTables;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.ReleasedData;
import io.understudy.web.json.JsonBody;
import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs today's services on the tables, keys and files of each release that has services. */
@Tag("servers")
class ReleasedServicesTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String LOOPBACK = "127.0.0.1";

    /**
     * The port is another, an editor's version need not outlast a dump or an upgrade, and the fake
     * node has none of the accounts that hold roles.
     */
    private static final Map<String, List<String>> CHANGED_FIELDS =
            Map.of(
                    "licences/address", List.of("url"),
                    "aaa/devices", List.of("version"),
                    "aaa/device-groups", List.of("version"),
                    "devices", List.of("editVersion"),
                    "presence/users", List.of("version"),
                    "licences/accounts/1", List.of("people", "peopleVersion"));

    private static PartPostgres postgres;

    private final ResourceStack running = new ResourceStack();
    @TempDir private Path files;
    private ReleasedData release;
    private Clock clock;
    private PartDatabase database;
    private RestServer server;
    private AccessSwitch device;
    private int productPort;

    @BeforeAll
    static void startPostgres() throws Exception {
        postgres = new PartPostgres();
    }

    @AfterAll
    static void stopPostgres() throws IOException {
        postgres.close();
    }

    @AfterEach
    void stopServices() {
        running.close();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1")
    void radiusAcceptsUsersFromItsSavedPolicyWithoutADatabase(ReleasedData stored)
            throws Exception {
        unpack(stored);
        database = postgres.place().at(LOOPBACK + ":" + FreePorts.next());

        startRadius();

        awaitLogin("alice", "her password");
        assertFalse(device.logIn("mallory", "her password"));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1")
    void theTablesAreReadUsedAndChanged(ReleasedData stored) throws Exception {
        unpack(stored);
        postgres.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        postgres.query(Files.readString(files.resolve("services.sql")));
        database = postgres.place();
        Files.delete(files.resolve("alpha/data/radius/last-policy"));

        startRadius();
        startLicences();
        publishDevices();
        publishPresence();
        server = running.add(new RestServer(Files.writeString(token(), RestServer.TOKEN)));

        theJournalReachesTheDatabase();
        listsAreKept();
        usersLogIn();
        theProductIsStillRegistered();
        secretsAreKept();
        usersAreChangedAndAnImportIsUndone();
    }

    private void unpack(ReleasedData stored) throws IOException {
        release = stored;
        release.unpack(files);
        clock = release.clock();
    }

    private boolean hasDevices() {
        return release != V0_3;
    }

    private Path token() {
        return files.resolve("token");
    }

    private Path state() {
        return files.resolve("run/state");
    }

    private Path key(String service) {
        return files.resolve(
                release.since(V0_3)
                        ? "alpha/data/service-settings/%s/%1$s.key-file".formatted(service)
                        : "alpha/settings/key");
    }

    private Path settings(String service, String... lines) throws IOException {
        String text = service + ".key-file=" + key(service) + "\n" + String.join("\n", lines);
        return Files.writeString(files.resolve(service + ".properties"), text);
    }

    /** Returns what a node tells its services. */
    private Map<String, String> environment() throws IOException {
        Files.createDirectories(state().getParent());
        Files.write(
                state(),
                List.of(
                        "UNDERSTUDY_ACTIVE=alpha",
                        "UNDERSTUDY_OTHER_NODE=beta",
                        "UNDERSTUDY_DATABASE_1_WRITABLE=" + database.addresses(),
                        "UNDERSTUDY_PRESENCE_1_GROUP=campus",
                        "UNDERSTUDY_PRESENCE_1_NODES=alpha@127.0.0.1,beta@127.0.0.2",
                        "UNDERSTUDY_PRESENCE_1_FAILOVER=automatic"));
        return Map.of(
                "UNDERSTUDY_NODE",
                "alpha",
                "UNDERSTUDY_INSTANCE",
                "nms",
                "UNDERSTUDY_STATE_FILE",
                state().toString(),
                "UNDERSTUDY_DATABASE_1_HOST",
                LOOPBACK,
                "UNDERSTUDY_DATABASE_1_PORT",
                database.addresses().split(":", 2)[1],
                "UNDERSTUDY_DATABASE_1_NAME",
                database.database(),
                "UNDERSTUDY_DATABASE_1_USER",
                database.user(),
                "UNDERSTUDY_DATABASE_1_PASSWORD_FILE",
                files + "/alpha/data/databases/nms/nms/password");
    }

    private void startRadius() throws IOException {
        int port = FreePorts.block(2);
        Path file =
                settings(
                        "radius",
                        "radius.addresses=" + LOOPBACK,
                        "radius.auth-port=" + port,
                        "radius.acct-port=" + (port + 1),
                        "data.directory=alpha/data/radius");
        running.add(new RadiusServer(RadiusSettings.read(file, environment(), "alpha"), clock));
        device =
                running.add(
                        new AccessSwitch(
                                List.of(InetAddress.getByName(LOOPBACK)),
                                port,
                                port + 1,
                                "the secret of the switch",
                                new SecureRandom()));
    }

    private void startLicences() throws IOException {
        productPort = FreePorts.next();
        Path file =
                settings(
                        "licences",
                        "licences.host-file=alpha/machine-id",
                        "licences.active-addresses=" + LOOPBACK,
                        "licences.port=" + productPort);
        running.add(new LicenceService(LicenceSettings.read(file, environment(), "alpha"), clock));
    }

    /** Without the daemon, which would connect to the devices. */
    private void publishDevices() throws Exception {
        WritableCopy tables = DeviceTables.writable(postgres::place);
        ConfigurationHistory.migrate(tables.connect());
        tables.close();
        Map<String, String> settings =
                Map.of(
                        DeviceControl.KEY_FILE, key("devices").toString(),
                        DeviceControl.KEY_FINGERPRINT, deviceKey().fingerprint(),
                        DeviceControl.KINDS, "[]");
        ServiceFixture.publish(
                state().getParent(),
                BuiltInService.DEVICES,
                new ServiceDescriptor(database, state(), settings));
    }

    private SealedSecrets deviceKey() throws IOException {
        return SealedSecrets.read(key("devices"), new SecureRandom());
    }

    /** Without the daemon, which needs ejabberd. */
    private void publishPresence() throws Exception {
        try (Connection connection = database.connect(PartDatabase.Wanted.WRITABLE)) {
            PresenceTables.SCHEMA.bringUpToDate(connection);
            connection.commit();
        }
        Map<String, String> settings =
                Map.of("domain", "example.org", "port", "5222", "link-port", "22004");
        ServiceFixture.publish(
                state().getParent(),
                BuiltInService.PRESENCE,
                new ServiceDescriptor(database, state(), settings));
    }

    private void theJournalReachesTheDatabase() {
        String sessions = "SELECT string_agg(acctsessionid, ' ' ORDER BY username) FROM radacct";
        await().atMost(LIMIT).until(() -> postgres.query(sessions), "alice-1 carol-1"::equals);
    }

    private void listsAreKept() throws Exception {
        await().atMost(LIMIT)
                .until(() -> server.get("/licences/address").body().contains("CERTIFICATE"));
        ReleasedAnswers answers = ReleasedAnswers.read(files.resolve("service-answers.json"));
        assertAll(
                answers.byPath()
                        .propertyStream()
                        .map(answer -> () -> assertListKept(answer.getKey(), answer.getValue())));
    }

    private void assertListKept(String path, JsonNode released) throws Exception {
        if (path.equals("aaa/sessions")) {
            // The session from the journal is newer.
            assertKept(path, released.at("/sessions/0"), get(path).at("/sessions/1"));
        } else if (hasDevices() || !path.startsWith("devices")) {
            List<String> changed = CHANGED_FIELDS.getOrDefault(path, List.of());
            assertKept(path, released, get(path), changed.toArray(String[]::new));
        }
    }

    private void usersLogIn() throws IOException {
        awaitLogin("alice", "her password");
        assertTrue(device.logIn("李伟", "his password"));
        assertFalse(device.logIn("alice", "his password"));
        assertFalse(device.logIn("mallory", "her password"));
        if (release.since(V1_0)) {
            String code = Totp.parse(ReleasedData.TOTP_SECRET).orElseThrow().code(clock.instant());
            assertFalse(device.logIn("tina", "her password"));
            assertTrue(device.logIn("tina", "her password" + code));
        }
    }

    /** The product has the state and the CA of that time, and only the server's address is new. */
    private void theProductIsStillRegistered() throws Exception {
        Path state = files.resolve("product.state");
        String url = "https://" + LOOPBACK + ":" + productPort;
        Files.writeString(state, Files.readString(state).replace("https://192.0.2.100:8444", url));
        String authority = Files.readString(files.resolve("licence-ca.pem"));
        LicenceClient product =
                new LicenceClient(AuthorityTrust.client(authority), state, "client", clock);
        put("licences/name", "name", LOOPBACK);
        assertEquals(url, get("licences/address").get("url").asText());

        RegistrationAnswer answer =
                await().atMost(LIMIT)
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .until(product::renew, any -> true);

        assertEquals("campus", answer.account());
        assertEquals(2, answer.standing().used());
        assertEquals(3, answer.standing().entitled());
        assertEquals(List.of("vpn"), answer.standing().features());
    }

    private void secretsAreKept() throws Exception {
        if (hasDevices()) {
            String group = postgres.query("SELECT settings FROM understudy_device_group");
            String opened = new SealedSettings(deviceKey()).secret(group).orElseThrow();
            assertTrue(opened.contains("the-ssh-password"));
        }

        // Setting the same chat password again keeps its salt and so its hash.
        String hash = "SELECT scram FROM understudy_presence_user WHERE name = 'ann'";
        String before = postgres.query(hash);
        put("presence/users/ann", "password", "her password");
        assertEquals(before, postgres.query(hash));
    }

    private void usersAreChangedAndAnImportIsUndone() throws Exception {
        put("aaa/users/alice", "password", "a new password");
        awaitLogin("alice", "a new password");

        String id = get("aaa/imports").findValue("id").asText();
        assertEquals(0, body(server.delete("/aaa/imports/" + id)).get("left").asInt());
        assertFalse(get("aaa/users").toString().contains("李伟"));
    }

    private void put(String path, String field, String value) throws Exception {
        String json = JsonBody.MAPPER.writeValueAsString(Map.of(field, value));
        body(
                server.send(
                        server.operator("/" + path)
                                .header("Content-Type", "application/json")
                                .PUT(HttpRequest.BodyPublishers.ofString(json))));
    }

    private void awaitLogin(String user, String password) {
        await().atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> device.logIn(user, password));
    }

    private JsonNode get(String path) throws Exception {
        return body(server.get("/" + path));
    }

    private static JsonNode body(HttpResponse<String> response) throws IOException {
        assertEquals(200, response.statusCode(), response::body);
        return JsonBody.MAPPER.readTree(response.body());
    }
}
