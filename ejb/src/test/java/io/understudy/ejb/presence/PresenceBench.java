package io.understudy.ejb.presence;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import io.understudy.presence.ejabberd.DatabaseAddress;
import io.understudy.presence.home.GroupHomes;
import io.understudy.presence.home.ServedHomes;
import io.understudy.presence.server.PresenceService;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.PresenceState;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Two presence services with their ejabberds and one database. The test plays their nodes: alpha is
 * home of {@link #A}, beta of {@link #B}.
 */
public final class PresenceBench implements AutoCloseable {

    public static final String ALPHA = "alpha";
    public static final String BETA = "beta";
    public static final String A = "chat-a";
    public static final String B = "chat-b";

    /** Each JVM has a loopback network of its own, because ejabberd's port 5269 is fixed. */
    static final String NETWORK =
            "127.%d.%d"
                    .formatted(
                            128 + ProcessHandle.current().pid() / 256 % 127,
                            ProcessHandle.current().pid() % 256);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Map<String, String> ADDRESSES =
            Map.of(
                    ALPHA,
                    NETWORK + ".1",
                    BETA,
                    NETWORK + ".2",
                    A,
                    NETWORK + ".101",
                    B,
                    NETWORK + ".102");

    public final ChatSite site;
    public final int port;
    public final int webPort;

    private final HttpClient http = HttpClient.newHttpClient();
    private final PartPostgres postgres;
    private final Path directory;
    private final Path settings;
    private final Map<String, PresenceService> services = new LinkedHashMap<>();
    private long sequence;
    private String active = ALPHA;
    private boolean linked = true;
    private final Map<String, BeanContainer> applications = new HashMap<>();

    /**
     * Starts both, and returns when each serves its home.
     *
     * @param directory the console of alpha finds its service in {@code run} below
     * @param more lines of the settings
     */
    public PresenceBench(PartPostgres postgres, Path directory, String more) throws Exception {
        this.postgres = postgres;
        this.directory = directory;
        site = new ChatSite(directory.resolve("site"));
        // The account of ejabberd must come through.
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        for (Path above = directory;
                above.getParent().startsWith(temporary);
                above = above.getParent()) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(above);
            if (permissions.add(PosixFilePermission.OTHERS_EXECUTE)) {
                Files.setPosixFilePermissions(above, permissions);
            }
        }
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getByName(address(ALPHA)));
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName(address(ALPHA)));
                ServerSocket web = new ServerSocket(0, 1, InetAddress.getByName(address(ALPHA)))) {
            port = one.getLocalPort();
            webPort = web.getLocalPort();
            settings =
                    site.settings(
                            "presence.address=${OWN}\ndata.directory=${DATA}\npresence.port=%d\npresence.link-port=%d\npresence.home-addresses=%s=%s, %s=%s\n%s"
                                    .formatted(
                                            port,
                                            other.getLocalPort(),
                                            A,
                                            address(A),
                                            B,
                                            address(B),
                                            "presence.web-port=" + webPort + "\n" + more));
        }
        Files.writeString(directory.resolve("password"), "none");
        try {
            start(ALPHA);
            start(BETA);
            whole();
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Returns the address of a node or a home. */
    public static String address(String name) {
        return ADDRESSES.get(name);
    }

    private Path run(String node) {
        return directory.resolve(node.equals(ALPHA) ? "run" : "run-" + node);
    }

    /** Starts a node's service, unless it runs. */
    public void start(String node) throws IOException {
        start(node, postgres.place().addresses());
    }

    /** Does the same, and tells it that the database is at this address. */
    public void start(String node, String writable) throws IOException {
        if (services.containsKey(node)) {
            return;
        }
        PartDatabase database = postgres.place();
        tell(node, writable);
        DatabaseAddress place = DatabaseAddress.of(database.addresses());
        Map<String, String> environment =
                Map.of(
                        "OWN",
                        address(node),
                        "UNDERSTUDY_INSTANCE",
                        A,
                        "DATA",
                        directory.resolve("presence-" + node).toString(),
                        "UNDERSTUDY_STATE_FILE",
                        run(node).resolve("state").toString(),
                        "UNDERSTUDY_DATABASE_1_HOST",
                        place.host(),
                        "UNDERSTUDY_DATABASE_1_PORT",
                        Integer.toString(place.port()),
                        "UNDERSTUDY_DATABASE_1_NAME",
                        database.database(),
                        "UNDERSTUDY_DATABASE_1_USER",
                        database.user(),
                        "UNDERSTUDY_DATABASE_1_PASSWORD_FILE",
                        directory.resolve("password").toString());
        services.put(
                node,
                new PresenceService(
                        PresenceSettings.read(settings, environment, node), System::nanoTime));
    }

    /** Tells a node's service where the database takes changes. */
    public void tell(String node, String writable) throws IOException {
        String other = node.equals(ALPHA) ? BETA : ALPHA;
        Path next =
                Files.writeString(
                        Files.createDirectories(run(node)).resolve("next"),
                        "UNDERSTUDY_ACTIVE=%s\nUNDERSTUDY_OTHER_NODE=%s\nUNDERSTUDY_OWN_ADDRESS=%s\nUNDERSTUDY_OTHER_ADDRESS=%s\nUNDERSTUDY_DATABASE_1_WRITABLE=%s\n"
                                .formatted(
                                        active,
                                        other,
                                        address(node),
                                        linked ? address(other) : "",
                                        writable));
        Files.move(next, run(node).resolve("state"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Makes a node the active one of the instance that has the presence service. */
    public void activate(String node) throws IOException {
        active = node;
        tellBoth();
    }

    /** As {@link #activate}, but the other node has not heard of it yet. */
    public void activateUnannounced(String node) throws IOException {
        active = node;
        tell(node, postgres.place().addresses());
    }

    /** Cuts or restores the link between the servers. Both keep their database. */
    public void link(boolean up) throws Exception {
        linked = up;
        tellBoth();
        until(
                "the link has changed",
                () ->
                        server(ALPHA).report().linked() == up
                                && server(BETA).report().linked() == up);
    }

    private void tellBoth() throws IOException {
        tell(ALPHA, postgres.place().addresses());
        tell(BETA, postgres.place().addresses());
    }

    /** Kills a node's ejabberd, and ends its service. */
    public void kill(String node) throws IOException {
        services.remove(node).close();
    }

    /** Returns when both run, each serves its own home, and they are linked. */
    public void whole() throws Exception {
        linked = true;
        activate(ALPHA);
        start(ALPHA);
        start(BETA);
        say(BETA, A, ServedHomes.Stage.LEFT);
        say(ALPHA, B, ServedHomes.Stage.LEFT);
        serve(ALPHA, A);
        serve(BETA, B);
        await("both servers are linked")
                .atMost(LIMIT)
                .ignoreException(ServiceException.class)
                .until(
                        () ->
                                state().servers().stream()
                                                .filter(
                                                        one ->
                                                                one.works()
                                                                        && one.report().linked()
                                                                        && one.report()
                                                                                        .serves()
                                                                                        .size()
                                                                                == 1)
                                                .count()
                                        == 2);
    }

    /** Has a node serve a home, and returns when it does. */
    public void serve(String node, String home) throws Exception {
        until(node + " serves " + home, () -> say(node, home, ServedHomes.Stage.SERVES));
    }

    /** Says what a node does with a home; returns whether that is done. */
    public boolean say(String node, String home, ServedHomes.Stage stage) throws Exception {
        GroupHomes group =
                new GroupHomes(
                        "BALANCED",
                        0,
                        1000,
                        List.of(
                                new GroupHomes.Home(A, ALPHA, List.of()),
                                new GroupHomes.Home(B, BETA, List.of())));
        ServedHomes.HomeClaim claim =
                new ServedHomes.HomeClaim(++sequence, stage, Duration.ofHours(1).toMillis(), group);
        return JSON.readTree(send(node, "presence-homes", "PUT", "homes/" + home, claim).body())
                .get("done")
                .asBoolean();
    }

    /** Returns whether a node's ejabberd is ready, by its own report. */
    public boolean answers(String node) throws Exception {
        return send(node, "part-presence", "GET", "report", "").body().contains("READY");
    }

    /** Returns the answer to a node whose group has other homes. */
    public String claimForAnotherGroup(String node) throws Exception {
        GroupHomes group =
                new GroupHomes(
                        "BALANCED", 0, 0, List.of(new GroupHomes.Home("other", node, List.of())));
        return send(
                        node,
                        "presence-homes",
                        "PUT",
                        "homes/other",
                        new ServedHomes.HomeClaim(
                                ++sequence, ServedHomes.Stage.SERVES, 1000, group))
                .body();
    }

    /** Adds a user at a home; with an empty one it is chosen. */
    public void add(String name, String home) throws Exception {
        users().create(name, new PresenceUserRequest(ChatSite.PASSWORD, home, null));
    }

    /** Returns a session of a user at a node or a home, which has not appeared yet. */
    public BareStream authenticated(String name, String place) throws Exception {
        BareStream stream = new BareStream(site, address(place), port);
        assertTrue(stream.authenticate(name, ChatSite.PASSWORD), stream::heard);
        return stream;
    }

    public PresenceState state() throws Exception {
        return servers().state();
    }

    /** Returns what a node's server has written of itself. */
    public PresenceServer server(String node) throws Exception {
        return state().servers().stream()
                .filter(one -> one.node().equals(node))
                .findFirst()
                .orElseThrow();
    }

    PresenceUserService users() {
        return application().get(PresenceUserService.class);
    }

    PresenceServerService servers() {
        return application().get(PresenceServerService.class);
    }

    /** Returns the beans of a node that runs. */
    BeanContainer application() {
        return applications.computeIfAbsent(
                services.keySet().iterator().next(), node -> new BeanContainer(run(node)));
    }

    private HttpResponse<String> send(
            String node, String file, String method, String path, Object body) throws Exception {
        Properties told = new Properties();
        told.load(new StringReader(Files.readString(run(node).resolve(file))));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + told.get("port") + "/" + path));
        request.method(
                method,
                HttpRequest.BodyPublishers.ofString(
                        body instanceof String text ? text : JSON.writeValueAsString(body)));
        return http.send(
                request.timeout(LIMIT).header("Authorization", "Bearer " + told.get("key")).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Waits until something is so. */
    public static void until(String what, Callable<Boolean> done) throws Exception {
        for (long began = System.nanoTime(); !done.call(); TimeUnit.MILLISECONDS.sleep(50)) {
            assertTrue(
                    System.nanoTime() - began < LIMIT.toNanos(),
                    "not within " + LIMIT + ": " + what);
        }
    }

    @Override
    public void close() throws IOException {
        applications.values().forEach(BeanContainer::close);
        for (String node : List.copyOf(services.keySet())) {
            kill(node);
        }
    }
}
