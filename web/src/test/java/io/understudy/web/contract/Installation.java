package io.understudy.web.contract;

import io.understudy.aaa.device.AccessSwitch;
import io.understudy.aaa.server.RadiusServer;
import io.understudy.aaa.server.RadiusSettings;
import io.understudy.devices.server.DeviceService;
import io.understudy.devices.server.DeviceServiceSettings;
import io.understudy.devices.visit.EmulatedAgents;
import io.understudy.licences.bench.LicenceDaemon;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.server.LicenceService;
import io.understudy.licences.server.LicenceSettings;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.presence.server.PresenceService;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.store.PresenceTables;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Clock;
import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything around the application: a node's data directory, one PostgreSQL database, the four
 * services, and the switches, products and other licence servers that they talk to.
 */
final class Installation {

    /** The token in the data directory. */
    static final String TOKEN = "0123456789abcdef".repeat(4);

    private static final String LOOPBACK = "127.0.0.1";
    private static final int AGENTS = 3;

    /** The advisory lock of the node that runs device jobs; all releases must agree on it. */
    private static final long JOB_LOCK = 0x1dea_de71L;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, LicenceDaemon> partners = new HashMap<>();
    private final Clock clock = Clock.systemUTC();
    private final Path data;
    private PartPostgres postgres;
    private Connection otherNode;
    private AccessSwitch accessSwitch;

    Installation(Path data) {
        this.data = data;
    }

    void start() throws Exception {
        Files.writeString(data.resolve("token"), TOKEN);
        Files.writeString(data.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        Files.writeString(data.resolve("password"), "unused");
        postgres = opened(new PartPostgres());
        otherNode = opened(postgres.place().connect(PartDatabase.Wanted.WRITABLE));
        startRadius();
        startDevices();
        ports.put("productPort", FreePorts.next());
        startLicences("alpha");
        startPresence();
    }

    /** Returns the ports that scenarios may use as variables. */
    Map<String, String> ports() {
        Map<String, String> texts = new HashMap<>();
        ports.forEach((name, port) -> texts.put(name, port.toString()));
        return texts;
    }

    private void startRadius() throws IOException {
        int login = FreePorts.next();
        int accounting = FreePorts.next();
        Path file =
                settings(
                        "radius",
                        "radius.addresses=" + LOOPBACK,
                        "radius.auth-port=" + login,
                        "radius.acct-port=" + accounting,
                        "radius.key-file=key",
                        "data.directory=radius");
        opened(new RadiusServer(RadiusSettings.read(file, environment("alpha"), "alpha"), clock));
        ports.put("switchPort", opened(new AcknowledgingSwitch()).port());
        accessSwitch =
                opened(
                        new AccessSwitch(
                                List.of(InetAddress.getByName(LOOPBACK)),
                                login,
                                accounting,
                                AcknowledgingSwitch.SECRET,
                                new SecureRandom()));
    }

    /** Jobs wait until a scenario lets them run, so that it can stop one that has not ended. */
    private void startDevices() throws Exception {
        sql("SELECT pg_advisory_lock(" + JOB_LOCK + ")");
        EmulatedAgents agents = opened(new EmulatedAgents(AGENTS));
        for (int i = 0; i < AGENTS; i++) {
            ports.put("agent" + (i + 1), agents.port(i));
        }
        Path file =
                settings(
                        "devices",
                        "devices.key-file=key",
                        "devices.check-at=" + LocalTime.now(clock).plusHours(12));
        opened(
                new DeviceService(
                        DeviceServiceSettings.read(file, environment("alpha"), "alpha"),
                        Path.of("../config/devices"),
                        clock));
    }

    private void startLicences(String node) throws IOException {
        Files.writeString(data.resolve("machine-" + node), "the machine of " + node);
        Path file =
                settings(
                        "licences-" + node,
                        "licences.key-file=key",
                        "licences.host-file=machine-" + node,
                        "licences.class=large",
                        "licences.port=" + ports.get("productPort"),
                        "licences.active-addresses=127.0.0.1, 127.0.0.2");
        opened(new LicenceService(LicenceSettings.read(file, environment(node), node), clock));
    }

    /**
     * The state file names neither the node's address nor a writable database. The service
     * therefore starts no ejabberd and writes no reports; the scenario writes them instead.
     */
    private void startPresence() throws Exception {
        PresenceTables.SCHEMA.bringUpToDate(otherNode);
        otherNode.commit();
        Path file =
                settings(
                        "presence",
                        "presence.domain=chat.example.org",
                        "presence.certificate-file=unused.pem",
                        "presence.key-file=key");
        Map<String, String> environment = environment("alpha");
        Path state =
                Files.write(
                        data.resolve("run/state-without-ejabberd"),
                        List.of(
                                "UNDERSTUDY_PRESENCE_1_GROUP=campus",
                                "UNDERSTUDY_PRESENCE_1_NODES=alpha@192.0.2.1,beta@192.0.2.2",
                                "UNDERSTUDY_PRESENCE_1_FAILOVER=automatic"));
        environment.put("UNDERSTUDY_STATE_FILE", state.toString());
        opened(
                new PresenceService(
                        PresenceSettings.read(file, environment, "alpha"),
                        System::nanoTime,
                        Clock.systemUTC()));
    }

    private Path settings(String service, String... lines) throws IOException {
        return Files.write(data.resolve(service + ".properties"), List.of(lines));
    }

    /** Returns what a node tells its services. The application runs on alpha, which is active. */
    private Map<String, String> environment(String node) throws IOException {
        boolean alpha = node.equals("alpha");
        PartDatabase database = postgres.place();
        Path state = Files.createDirectories(data.resolve(alpha ? "run" : node)).resolve("state");
        if (!Files.exists(state)) {
            Files.write(
                    state,
                    List.of(
                            "UNDERSTUDY_ACTIVE=alpha",
                            "UNDERSTUDY_OTHER_NODE=" + (alpha ? "beta" : "alpha"),
                            "UNDERSTUDY_DATABASE_1_WRITABLE=" + database.addresses()));
        }
        return new HashMap<>(
                Map.of(
                        "UNDERSTUDY_NODE",
                        node,
                        "UNDERSTUDY_INSTANCE",
                        "nms",
                        "UNDERSTUDY_STATE_FILE",
                        state.toString(),
                        "UNDERSTUDY_DATABASE_1_HOST",
                        LOOPBACK,
                        "UNDERSTUDY_DATABASE_1_PORT",
                        database.addresses().split(":", 2)[1],
                        "UNDERSTUDY_DATABASE_1_NAME",
                        database.database(),
                        "UNDERSTUDY_DATABASE_1_USER",
                        database.user(),
                        "UNDERSTUDY_DATABASE_1_PASSWORD_FILE",
                        data + "/password"));
    }

    /** Performs a {@code do} line, which may read and set variables. */
    void perform(String action, String arguments, Map<String, String> variables) throws Exception {
        String[] words = arguments.split(" ", -1);
        switch (action) {
            case "sql" -> sql(arguments);
            case "log-in" -> accessSwitch.logIn(words[0], words[1]);
            case "account" ->
                    accessSwitch.account(words[0], words[1], words[2], Long.parseLong(words[3]));
            case "let-jobs-run" -> sql("SELECT pg_advisory_unlock(" + JOB_LOCK + ")");
            case "start-standby-licence-server" -> startLicences("beta");
            case "register-product" -> register(words[0], words[1], variables.get("authority"));
            case "centre-invites" -> {
                LicenceDaemon centre = partner("centre");
                variables.put("centreUrl", centre.url(LicenceDaemon.VIRTUAL));
                variables.put("invitation", centre.seedSite("campus"));
            }
            case "centre-answers" ->
                    variables.put(
                            "answer",
                            partner("centre")
                                    .control("files", arguments)
                                    .at("/answer/text")
                                    .asText());
            case "site-joins" -> {
                LicenceDaemon site = partner("site");
                site.control("files", arguments);
                LicenceDaemon.until(
                        "the site has synchronised",
                        () ->
                                !site.query(
                                                "SELECT value::json ->> 'answered' FROM understudy_licence_setting"
                                                        + " WHERE name = 'synchronisation'")
                                        .contains(""));
                variables.put("siteUrl", site.url(LicenceDaemon.VIRTUAL));
                variables.put("siteRequest", site.control("request", "").get("text").asText());
            }
            case "site-takes" -> partner("site").control("files", arguments);
            default -> throw new IllegalArgumentException("there is no action " + action);
        }
    }

    private void sql(String text) throws Exception {
        try (Statement statement = otherNode.createStatement()) {
            statement.execute(text);
            otherNode.commit();
        }
    }

    private void register(String host, String token, String authority) throws Exception {
        LicenceClient product =
                new LicenceClient(
                        AuthorityTrust.client(authority), data.resolve(host), host, clock);
        product.register(
                "https://" + LOOPBACK + ":" + ports.get("productPort"), token, "Router", "17.9");
        product.report(2);
    }

    /** Returns a licence server of another installation. */
    private LicenceDaemon partner(String name) throws Exception {
        if (!partners.containsKey(name)) {
            partners.put(name, opened(new LicenceDaemon(postgres, data.resolve(name))));
        }
        return partners.get(name);
    }

    private <T extends AutoCloseable> T opened(T resource) {
        open.push(resource);
        return resource;
    }

    /** Stops everything that has started, also after a failure. */
    void stop() throws Exception {
        if (!open.isEmpty()) {
            try {
                open.pop().close();
            } finally {
                stop();
            }
        }
    }
}
