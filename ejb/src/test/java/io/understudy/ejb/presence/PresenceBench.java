package io.understudy.ejb.presence;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.part.control.ServiceException;
import io.understudy.part.health.Health;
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
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.WaitTimeoutError;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Two presence services with their ejabberds and one database. The test plays their nodes: alpha is
 * home of {@link #A}, beta of {@link #B}. A test may add the group branch of gamma and delta, whose
 * homes {@link #C} and {@link #D} have no addresses.
 */
public final class PresenceBench implements AutoCloseable {

    public static final String ALPHA = "alpha";
    public static final String BETA = "beta";
    public static final String A = "chat-a";
    public static final String B = "chat-b";
    static final String GAMMA = "gamma";
    static final String DELTA = "delta";
    static final String C = "chat-c";
    static final String D = "chat-d";

    /** Each JVM has a loopback network of its own, because ejabberd's port 5269 is fixed. */
    static final String NETWORK =
            "127.%d.%d"
                    .formatted(
                            128 + ProcessHandle.current().pid() / 256 % 127,
                            ProcessHandle.current().pid() % 256);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, String> PARTNERS =
            Map.of(ALPHA, BETA, BETA, ALPHA, GAMMA, DELTA, DELTA, GAMMA);
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Map<String, String> ADDRESSES =
            Map.of(
                    ALPHA,
                    NETWORK + ".1",
                    BETA,
                    NETWORK + ".2",
                    GAMMA,
                    NETWORK + ".3",
                    DELTA,
                    NETWORK + ".4",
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
    private boolean withBranch;
    private final Map<String, String> stateOverrides = new HashMap<>();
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
        port = FreePorts.next();
        webPort = FreePorts.next();
        settings =
                site.settings(
                        "presence.address=${OWN}\ndata.directory=${DATA}\npresence.port=%d\npresence.link-port=%d\npresence.home-addresses=%s=%s, %s=%s\n%s"
                                .formatted(
                                        port,
                                        FreePorts.next(),
                                        A,
                                        address(A),
                                        B,
                                        address(B),
                                        "presence.web-port=" + webPort + "\n" + more));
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
                        isInBranch(node) ? C : A,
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
                        PresenceSettings.read(settings, environment, node),
                        System::nanoTime,
                        Clock.systemUTC()));
    }

    /** Tells a node's service where the database takes changes. */
    public void tell(String node, String writable) throws IOException {
        String other = PARTNERS.get(node);
        Path next =
                Files.writeString(
                        Files.createDirectories(run(node)).resolve("next"),
                        "UNDERSTUDY_ACTIVE=%s\nUNDERSTUDY_OTHER_NODE=%s\nUNDERSTUDY_OWN_ADDRESS=%s\nUNDERSTUDY_OTHER_ADDRESS=%s\nUNDERSTUDY_DATABASE_1_WRITABLE=%s\n"
                                        .formatted(
                                                isInBranch(node) ? GAMMA : active,
                                                other,
                                                address(node),
                                                linked ? address(other) : "",
                                                writable)
                                + groupLines(node));
        Files.move(next, run(node).resolve("state"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean isInBranch(String node) {
        return List.of(GAMMA, DELTA).contains(node);
    }

    private String groupLines(String node) {
        String group =
                """
                UNDERSTUDY_PRESENCE_%1$d_GROUP=%2$s
                UNDERSTUDY_PRESENCE_%1$d_NODES=%3$s@%4$s,%5$s@%6$s
                UNDERSTUDY_PRESENCE_%1$d_FAILOVER=automatic
                """;
        String lines = group.formatted(1, "campus", ALPHA, address(ALPHA), BETA, address(BETA));
        if (withBranch) {
            lines += group.formatted(2, "branch", GAMMA, address(GAMMA), DELTA, address(DELTA));
        }
        if (isInBranch(node)) {
            lines += "UNDERSTUDY_PRESENCE_ACTIVE=" + active + "\n";
        }
        return lines + stateOverrides.getOrDefault(node, "");
    }

    /** Replaces lines in the state files of these nodes; an empty text ends that. */
    public void override(String lines, String... nodes) throws IOException {
        List.of(nodes).forEach(node -> stateOverrides.put(node, lines));
        tellAll();
    }

    /** Starts the group branch, and returns when all four servers work. */
    void addBranch() throws Exception {
        withBranch = true;
        whole();
    }

    /** Stops the group branch, and takes it out of the domain. */
    void removeBranch() throws Exception {
        withBranch = false;
        kill(GAMMA);
        kill(DELTA);
        whole();
    }

    /** Makes a node the active one of the instance that has the presence service. */
    public void activate(String node) throws IOException {
        active = node;
        tellAll();
    }

    /** As {@link #activate}, but the other node has not heard of it yet. */
    public void activateUnannounced(String node) throws IOException {
        active = node;
        tell(node, postgres.place().addresses());
    }

    /** Cuts or restores the link between the servers. Both keep their database. */
    public void link(boolean up) throws Exception {
        linked = up;
        tellAll();
        until(
                "the link has changed",
                () ->
                        server(ALPHA).report().linked() == up
                                && server(BETA).report().linked() == up);
    }

    private void tellAll() throws IOException {
        for (String node : homes().keySet()) {
            tell(node, postgres.place().addresses());
        }
    }

    /** Returns each node with its home. */
    private Map<String, String> homes() {
        Map<String, String> homes = new TreeMap<>(Map.of(ALPHA, A, BETA, B));
        if (withBranch) {
            homes.putAll(Map.of(GAMMA, C, DELTA, D));
        }
        return homes;
    }

    /** Kills a node's ejabberd, and ends its service. */
    public void kill(String node) throws IOException {
        services.remove(node).close();
    }

    /** Returns when all run, each serves its own home, and they are linked. */
    public void whole() throws Exception {
        linked = true;
        activate(ALPHA);
        for (Map.Entry<String, String> home : homes().entrySet()) {
            start(home.getKey());
        }
        for (Map.Entry<String, String> home : homes().entrySet()) {
            say(PARTNERS.get(home.getKey()), home.getValue(), ServedHomes.Stage.LEFT);
        }
        for (Map.Entry<String, String> home : homes().entrySet()) {
            serve(home.getKey(), home.getValue());
        }
        await("all servers are linked")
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
                                        == homes().size());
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
                        homes().entrySet().stream()
                                .sorted(Map.Entry.comparingByValue())
                                .map(
                                        one ->
                                                new GroupHomes.Home(
                                                        one.getValue(), one.getKey(), List.of()))
                                .toList());
        ServedHomes.HomeClaim claim =
                new ServedHomes.HomeClaim(++sequence, stage, Duration.ofHours(1).toMillis(), group);
        return JSON.readTree(send(node, "presence-homes", "PUT", "homes/" + home, claim).body())
                .get("done")
                .asBoolean();
    }

    /** Returns whether a node's ejabberd is ready, by its own report. */
    public boolean answers(String node) throws Exception {
        return report(node).contains("READY");
    }

    String report(String node) throws Exception {
        return send(node, "part-presence", "GET", "report", "").body();
    }

    /** Returns the result of a node's health check. */
    Health health(String node) {
        return services.get(node).checkHealth();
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
        users().create(name, new PresenceUserRequest(ChatSite.PASSWORD, home, null, null, null));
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
            if (System.nanoTime() - began >= LIMIT.toNanos()) {
                throw new WaitTimeoutError("not within " + LIMIT + ": " + what);
            }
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
