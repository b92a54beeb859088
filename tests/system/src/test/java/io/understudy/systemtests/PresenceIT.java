package io.understudy.systemtests;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.core.view.ClusterView;
import io.understudy.presence.bench.ChatSite;
import io.understudy.presence.bench.SmackUser;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.PresenceState;
import io.understudy.systemtests.chat.ChatCrowd;
import io.understudy.systemtests.chat.Profanity;
import io.understudy.systemtests.chat.ScriptedClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real pair with ejabberd on both nodes, users at two homes, and real clients. */
@Tag("system")
@Order(10)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.OnPayara.class)
@Tag("full")
class PresenceIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final Duration CROWD_LIMIT = Duration.ofMinutes(6);
    private static final int PORT = 24_022;
    private static final String FIRST = Layout.INSTANCE;
    private static final String SECOND = "second";
    private static final String ALPHA = Layout.ALPHA;
    private static final String BETA = Layout.BETA;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Deque<AutoCloseable> clients = new ArrayDeque<>();
    private Cluster cluster;
    private ChatSite site;
    private Map<String, String> homes;

    @BeforeEach
    void addPresence(Cluster shared) throws Exception {
        cluster = shared;
        cluster.bringHome();
        String first = URI.create(cluster.layout().serviceUrl()).getHost();
        homes = Map.of(FIRST, first, SECOND, first.replaceAll("\\d+$", "201"));
        site = new ChatSite(cluster.layout().directory().resolve("site"));
        Path settings =
                site.settings(
                        """
                        presence.address=${UNDERSTUDY_DATABASE_1_HOST}
                        presence.home-addresses=%s=%s, %s=%s
                        presence.port=%d
                        presence.link-port=24021
                        presence.upgrade-command=echo ${UNDERSTUDY_NODE} >> %s
                        """
                                .formatted(
                                        FIRST,
                                        first,
                                        SECOND,
                                        homes.get(SECOND),
                                        PORT,
                                        cluster.layout().directory().resolve("upgraded")));
        // A busy host must not be taken for a server that fails.
        String users = "      - { name: users, kind: users, delay: 15s }\n";
        cluster.apply(
                PartServices.with(
                                        Files.readString(cluster.layout().groupFile()),
                                        "presence",
                                        settings)
                                .replace("active-standby", "balanced")
                                .replace(
                                        "timers: fast",
                                        "timers: { start-limit: 2m, stop-limit: 4m }")
                                .replace("    databases:\n", users + "    databases:\n")
                        + "  - name: "
                        + SECOND
                        + "\n    services:\n"
                        + users);
        awaitAtHome();
        // Sessions of clients that were killed would wait to be resumed, and be shown.
        PartServices.query(
                cluster.layout(), "DELETE FROM rosterusers; DELETE FROM understudy_presence_user");
        await(
                ALPHA,
                state ->
                        state.servers().stream()
                                .allMatch(one -> one.report().sessions().active() == 0));
    }

    @AfterEach
    void endClients() throws Exception {
        while (!clients.isEmpty()) {
            clients.pop().close();
        }
    }

    @AfterAll
    static void takePresenceAway(Cluster cluster) throws IOException {
        cluster.apply();
        cluster.bringHome();
    }

    private <T extends AutoCloseable> T kept(T client) {
        clients.push(client);
        return client;
    }

    private PresenceState await(String node, Predicate<PresenceState> wanted) {
        JsonMapper json = new JsonMapper();
        return json.convertValue(
                PartServices.await(
                        cluster.node(node),
                        "presence",
                        LIMIT,
                        one -> wanted.test(json.convertValue(one, PresenceState.class))),
                PresenceState.class);
    }

    private void awaitAtHome() {
        await(
                ALPHA,
                state ->
                        state.servers().stream()
                                .filter(one -> one.works() && one.report().linked())
                                .map(one -> one.report().serves())
                                .toList()
                                .equals(List.of(List.of(FIRST), List.of(SECOND))));
        cluster.awaitNormal();
    }

    private void add(String node, String name, String home) throws IOException {
        cluster.node(node).part("DELETE", "presence/users/" + name, null);
        NodeApi.Answer answer =
                cluster.node(node)
                        .part(
                                "POST",
                                "presence/users/" + name,
                                "{\"password\":\"%s\",\"home\":\"%s\"}"
                                        .formatted(ChatSite.PASSWORD, home));
        assertEquals(200, answer.status(), answer::body);
    }

    private SmackUser smack(String name, String home) throws Exception {
        add(BETA, name, home);
        return kept(new SmackUser(site, name, homes.get(home), PORT));
    }

    private String command(String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(
                List.of(
                        "--url",
                        cluster.layout().url(BETA),
                        "--token-file",
                        cluster.layout().token(BETA).toString(),
                        "--lang=en"));
        Command done = Command.run(cluster.distribution(), CROWD_LIMIT, all);
        assertEquals(0, done.status(), done::output);
        return done.output();
    }

    private static void until(String what, Callable<Boolean> done) throws Exception {
        waitingFor(what).until(done);
    }

    private static ConditionFactory waitingFor(String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofSeconds(90))
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }

    private ClusterView.Instance instance(String name) {
        return cluster.status(BETA).orElseThrow().groups().get(0).instances().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Three who write all the time: Smack and the script to one another, and a watcher to
     * profanity.
     */
    private final class Chat implements AutoCloseable {
        private final SmackUser smack = smack("smack", FIRST);
        private final SmackUser watcher = smack("watcher", SECOND);
        private final ScriptedClient script;
        private final Profanity profanity;
        private final ScheduledExecutorService writing =
                Executors.newSingleThreadScheduledExecutor();
        private final AtomicInteger written = new AtomicInteger();
        private ScheduledFuture<?> lines;

        private Chat() throws Exception {
            add(BETA, "script", FIRST);
            add(BETA, "terminal", FIRST);
            script =
                    kept(new ScriptedClient(site, "chatter.mjs", homes.get(FIRST), PORT, "script"));
            profanity = kept(new Profanity(directory, "terminal", homes.get(FIRST), PORT));
            for (String name : List.of("smack", "script", "terminal")) {
                watcher.subscribe(name);
            }
            smack.subscribe("watcher");
            // It forgets what is typed before it has logged in.
            until(
                    "profanity lets the watcher see it",
                    () -> {
                        profanity.type("/sub allow watcher@" + ChatSite.DOMAIN);
                        Await.pass(Duration.ofMillis(500));
                        return watcher.sees("terminal") > 0;
                    });
            awaitPresence();
        }

        private void awaitPresence() {
            Map<String, Integer> once =
                    Map.of("watcher", 1, "smack", 1, "script", 1, "terminal", 1);
            waitingFor("each is shown as there, once")
                    .untilAsserted(() -> assertEquals(once, sessionsShown()));
        }

        private Map<String, Integer> sessionsShown() {
            return Map.of(
                    "watcher", smack.sees("watcher"),
                    "smack", watcher.sees("smack"),
                    "script", watcher.sees("script"),
                    "terminal", watcher.sees("terminal"));
        }

        private void write() {
            String text = "line " + written.incrementAndGet();
            try {
                smack.send("script", text);
                watcher.send("terminal", text);
                script.say("smack " + text);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        /** They chat while something happens, until each has been heard after it. */
        private void through(String what, Executable happening) throws Throwable {
            lines = writing.scheduleWithFixedDelay(this::write, 0, 100, TimeUnit.MILLISECONDS);
            awaitHeard("before " + what);
            happening.execute();
            awaitHeard("after " + what);
            lines.cancel(false);
            writing.submit(() -> null).get();
            String last = "line " + written.get();
            until(
                    "the last lines are acknowledged",
                    () ->
                            Stream.of(
                                            smack.acknowledged,
                                            watcher.acknowledged,
                                            script.after("acknowledged"))
                                    .allMatch(all -> all.contains(last)));
            awaitPresence();
            once(what + ", at the script", smack.acknowledged, () -> script.after("got"));
            once(what + ", at Smack", script.after("acknowledged"), () -> smack.received);
            once(what + ", at profanity", watcher.acknowledged, () -> profanity.from("watcher"));
            profanity.type("/msg watcher@" + ChatSite.DOMAIN + " after " + what);
            until(
                    "profanity is heard after " + what,
                    () -> watcher.received.contains("after " + what));
        }

        private void awaitHeard(String when) throws Exception {
            int later = written.get() + 5;
            Predicate<List<String>> heard =
                    texts ->
                            texts.stream()
                                    .anyMatch(
                                            text ->
                                                    Integer.parseInt(
                                                                    text.substring(
                                                                            "line ".length()))
                                                            > later);
            until("the script hears " + when, () -> heard.test(script.after("got")));
            until("Smack hears " + when, () -> heard.test(smack.received));
            until("profanity hears " + when, () -> heard.test(profanity.from("watcher")));
        }

        private void once(
                String what, Collection<String> acknowledged, Callable<List<String>> received)
                throws Exception {
            until(
                    what + ": all that was acknowledged has come",
                    () -> new HashSet<>(received.call()).containsAll(acknowledged));
            Set<String> seen = new HashSet<>();
            assertEquals(
                    List.of(),
                    received.call().stream().filter(text -> !seen.add(text)).toList(),
                    what + ": came twice");
            System.out.printf(
                    "presence: %s: %d acknowledged, each came once%n", what, acknowledged.size());
        }

        @Override
        public void close() {
            writing.shutdownNow();
        }
    }

    @Test
    @Order(1)
    void threeRealClientsChatThroughAKillOfTheirNodeAndTheWayHome() throws Throwable {
        Chat chat = kept(new Chat());
        chat.through("the kill", () -> cluster.killNodes(List.of(ALPHA)));
        add(BETA, "meanwhile", "");
        await(
                BETA,
                state ->
                        state.servers()
                                .get(1)
                                .report()
                                .sessions()
                                .users()
                                .equals(Map.of(FIRST, 3, SECOND, 1)));
        assertTrue(command("chat").contains("failed over from alpha to beta"));
        assertTrue(command("chat", "dual", "off").contains("dual registration is off"));
        command("chat", "dual", "on");
        cluster.member(ALPHA).start();
        cluster.awaitWhole(BETA);
        await(
                BETA,
                state ->
                        state.servers().stream()
                                .allMatch(one -> one.works() && one.report().linked()));
        Path files = cluster.layout().data(BETA);
        String log =
                Files.readString(files.resolve("logs/play-presence.log"))
                        + Files.readString(files.resolve("logs/database-play-play.log"))
                        + Files.readString(files.resolve("presence/own/ejabberd.log"));
        for (String secret :
                List.of(
                        "<body>",
                        Files.readString(cluster.layout().databasePassword(BETA)).strip())) {
            assertFalse(log.contains(secret), "the log has a message or the database's password");
        }
        chat.through("the fallback", () -> command("failback", FIRST));
        await(
                ALPHA,
                state ->
                        state.servers()
                                .get(0)
                                .report()
                                .sessions()
                                .users()
                                .equals(Map.of(FIRST, 3)));
    }

    @Test
    @Order(2)
    @Tag("slow")
    void bothServersAreUpgradedByOneCommandWhileUsersChat() throws Throwable {
        Chat chat = kept(new Chat());
        ChatCrowd crowd = kept(new ChatCrowd(cluster.layout(), site, homes, PORT, 400, "dual"));
        await(
                ALPHA,
                state ->
                        state.servers().stream()
                                .map(
                                        one ->
                                                List.of(
                                                        one.counters().get("JsmSessionsClient"),
                                                        one.counters()
                                                                .get("JsmSessionsClientInactive")))
                                .toList()
                                .equals(List.of(List.of(203, 200), List.of(201, 200))));
        System.out.println(command("chat"));
        until(
                "the counters are among the metrics",
                () ->
                        cluster.node(ALPHA)
                                .metrics()
                                .lines()
                                .anyMatch(
                                        line ->
                                                line.matches(
                                                        "understudy_presence_sessions.*\"JsmSessionsClientInactive\".* 200.0")));
        chat.through("the upgrade", () -> System.out.println(command("chat", "upgrade")));
        assertEquals(
                List.of(ALPHA, BETA),
                Files.readAllLines(cluster.layout().directory().resolve("upgraded")));
        awaitAtHome();
        Await.until("all are served", LIMIT, crowd::toString, () -> crowd.served() == 400);
        command("chat", "dual", "off");
        await(
                ALPHA,
                state ->
                        state.servers().stream()
                                .allMatch(one -> one.report().sessions().inactive() == 0));
        command("chat", "dual", "on");
    }

    private ScriptedClient member(String name, String mode) throws Exception {
        add(BETA, name, FIRST);
        ScriptedClient client =
                kept(new ScriptedClient(site, "member.mjs", homes.get(FIRST), PORT, name, mode));
        until(name + " is online", () -> client.after("online").size() == 1);
        return client;
    }

    @Test
    @Order(2)
    @Tag("slow")
    void theClientLibraryWaitsForItsTurnUnlessItHasASecondSession() throws Exception {
        Duration least = Duration.ofSeconds(15);
        cluster.apply(
                command("config", "show")
                        .replaceFirst(
                                "( +)start-limit:",
                                "$1relogin-least: 15s\n$1relogin-most: 16s\n$0"));
        Await.pass(Duration.ofSeconds(2));
        ScriptedClient dual = member("dual", "dual");
        ScriptedClient single = member("single", "single");
        until("the second session is there", () -> !dual.after("inactive").isEmpty());
        AtomicInteger written = new AtomicInteger();
        ScheduledExecutorService writing = Executors.newSingleThreadScheduledExecutor();
        kept(writing::shutdownNow);
        ScheduledFuture<?> lines =
                writing.scheduleWithFixedDelay(
                        () -> writeToEachOther(dual, single, written.incrementAndGet()),
                        0,
                        100,
                        TimeUnit.MILLISECONDS);
        until("they chat", () -> !single.after("got").isEmpty());

        long killed = System.nanoTime();
        cluster.killNodes(List.of(ALPHA));
        until("the single one is back", () -> single.after("online").size() > 1);
        assertTrue(System.nanoTime() - killed >= least.toNanos(), "it did not wait");
        until("the dual one is back", () -> dual.after("online").size() > 1);
        assertEquals(cluster.layout().address(BETA), dual.after("online").get(1));
        assertEquals(homes.get(FIRST), single.after("online").get(1));

        cluster.member(ALPHA).start();
        cluster.awaitWhole(BETA);
        await(
                BETA,
                state ->
                        state.servers().stream()
                                .allMatch(one -> one.works() && one.report().linked()));
        command("failback", FIRST);
        until("the single one has moved", () -> single.after("online").size() > 2);
        lines.cancel(false);
        writing.submit(() -> null).get();
        List<String> all =
                IntStream.rangeClosed(1, written.get()).mapToObj(i -> "line " + i).toList();
        for (ScriptedClient client : List.of(dual, single)) {
            until("everything has come", () -> client.after("got").containsAll(all));
            until(
                    "everything is acknowledged",
                    () -> client.after("acknowledged").containsAll(all));
            assertEquals(all, client.after("got"));
        }

        // Only a client at rest is sure to be redirected. The second redirect, to the virtual
        // address, may come before it is online at the first.
        awaitAtHome();
        awaitOnlineAtHome(single, 0);
        int before = single.after("online").size();
        command("switchover", FIRST);
        awaitOnlineAtHome(single, before);
        List<String> tried = single.after("connecting");
        assertTrue(tried.contains(cluster.layout().address(BETA)), tried::toString);

        dual.endInput();
        command("chat", "users", "remove", "single");
        until("the dual one has logged out", () -> dual.after("ended").equals(List.of("stopped")));
        until(
                "the single one is refused",
                () -> single.after("ended").equals(List.of("not-authorized")));
    }

    private void awaitOnlineAtHome(ScriptedClient client, int sessionsBefore) {
        Await.until(
                "the client is online at its home's address",
                LIMIT,
                () -> client.after("connecting") + " " + client.after("failed"),
                () -> {
                    List<String> online = client.after("online");
                    return online.size() > sessionsBefore
                            && online.get(online.size() - 1).equals(homes.get(FIRST));
                });
    }

    private static void writeToEachOther(ScriptedClient dual, ScriptedClient single, int number) {
        try {
            dual.say("single line " + number);
            single.say("dual line " + number);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void killServer(String node) {
        ProcessHandle.of(cluster.server(node))
                .orElseThrow()
                .descendants()
                .filter(one -> one.info().command().orElse("").endsWith("/beam.smp"))
                .findFirst()
                .orElseThrow()
                .destroyForcibly();
    }

    private void awaitTurn(String name, String active, String reason) {
        Await.until(
                name + " is on " + active + " for " + reason,
                LIMIT,
                cluster::describe,
                () ->
                        active.equals(instance(name).active())
                                && reason.equals(instance(name).reason()));
    }

    @Test
    @Order(3)
    @Tag("slow")
    void usersGoHomeByThemselvesFromABackupThatFails() throws Exception {
        SmackUser first = smack("first", FIRST);
        SmackUser second = smack("second", SECOND);
        command("switchover", FIRST);
        cluster.awaitWhole(BETA);
        Host.signal("KILL", cluster.postgres(BETA));
        awaitTurn(FIRST, ALPHA, "AUTO_RECOVERY_DATABASE_FAILURE");
        until(
                "the first is heard at home",
                () -> first.send("second", "home") && second.received.contains("home"));
        awaitAtHome();

        command("switchover", SECOND);
        breakServers(ALPHA);
        awaitTurn(SECOND, BETA, "AUTO_RECOVERY_CRITICAL_SERVICE_DOWN");
        awaitTurn(FIRST, BETA, "CRITICAL_SERVICE_DOWN");
        until(
                "the second is heard at home",
                () -> second.send("first", "home") && first.received.contains("home"));
        mend();
    }

    /** The first home also runs the ticket desk, and so stays active without its users. */
    @ParameterizedTest(name = "to {0}: {1}")
    @CsvSource({"alpha, TAKE_OVER_USERS_FAILED", "beta, TAKE_BACK_USERS_FAILED"})
    @Order(3)
    @Tag("slow")
    void usersWhomNeitherServerTakesAreNamedAsTheReasonAndServedAfterRecover(
            String to, String reason) throws Exception {
        SmackUser first = smack("first", FIRST);
        SmackUser second = smack("second", SECOND);
        String from = Layout.other(to);
        command("chat", "drain", to);
        cluster.awaitWhole(from);
        breakServers(to);
        assertEquals(202, cluster.node(from).act(SECOND, "switchover").status());
        until(to + " tries", () -> to.equals(instance(SECOND).holder()));
        killServer(from);
        Supplier<List<ClusterView.NodeState>> states =
                () -> cluster.status(BETA).orElseThrow().groups().get(0).states();
        Await.until(
                "both nodes are in failed mode",
                LIMIT,
                () -> states.get() + " " + cluster.describe(),
                () ->
                        reason.equals(instance(SECOND).reason())
                                && states.get().stream()
                                        .map(ClusterView.NodeState::state)
                                        .allMatch("RUNNING_IN_FAILED_MODE"::equals));
        until("the first home is active", () -> instance(FIRST).active() != null);
        System.out.println(command("chat"));
        mend();
        until(
                "they are heard again",
                () -> first.send("second", "again") && second.received.contains("again"));
    }

    /** Without the certificate no server starts again. */
    private void breakServers(String killed) throws IOException {
        Files.move(site.authority().resolveSibling("chat.pem"), directory.resolve("aside"));
        killServer(killed);
        await(killed, state -> !state.servers().stream().allMatch(PresenceServer::works));
    }

    private void mend() throws IOException {
        Files.move(directory.resolve("aside"), site.authority().resolveSibling("chat.pem"));
        await(BETA, state -> state.servers().stream().allMatch(PresenceServer::works));
        for (String name : List.of(FIRST, SECOND)) {
            for (String node : Layout.NODES) {
                cluster.node(node).act(name, "recover");
            }
        }
        command("chat", "undrain", ALPHA);
        command("chat", "undrain", BETA);
    }

    @ParameterizedTest(name = "{0} registration")
    @ValueSource(strings = {"single", "dual"})
    @Order(4)
    @Tag("slow")
    @Tag("campaign")
    void fifteenThousandUsersAreServedAgainAfterAKillAndGoHomeInWaves(String mode)
            throws Exception {
        int users = Integer.getInteger("understudy.users", 15_000);
        add(ALPHA, "model", FIRST);
        ChatCrowd crowd = kept(new ChatCrowd(cluster.layout(), site, homes, PORT, users, mode));
        measure(mode + ": first login", crowd, users, crowd::served, () -> {});
        Await.until(
                "all are registered",
                CROWD_LIMIT,
                crowd::toString,
                () -> crowd.inactive() == (mode.equals("dual") ? users : 0));
        System.out.println(command("chat"));
        measure(
                mode + ": kill -9",
                crowd,
                users / 2,
                crowd::again,
                () -> cluster.killNodes(List.of(ALPHA)));
        assertEquals(
                List.of(users, users / 2),
                List.of(crowd.served(), crowd.again()),
                "those of beta were not disturbed");
        cluster.member(ALPHA).start();
        cluster.awaitWhole(BETA);
        await(
                BETA,
                state ->
                        state.servers().stream()
                                .allMatch(one -> one.works() && one.report().linked()));
        Await.until(
                "all are registered again",
                CROWD_LIMIT,
                crowd::toString,
                () -> !mode.equals("dual") || crowd.inactive() == users);
        measure(
                mode + ": fallback",
                crowd,
                users / 2,
                () -> crowd.again() - users / 2,
                () -> assertEquals(202, cluster.node(BETA).act(FIRST, "fallback").status()));
        await(
                ALPHA,
                state ->
                        state.servers().stream()
                                .map(one -> one.report().sessions().users())
                                .toList()
                                .equals(
                                        List.of(
                                                Map.of(FIRST, users / 2),
                                                Map.of(SECOND, users / 2))));
    }

    private interface Strike {
        void make() throws IOException;
    }

    private static void measure(
            String what, ChatCrowd crowd, int all, IntSupplier count, Strike strike)
            throws IOException {
        long began = System.nanoTime();
        AtomicInteger fewest = new AtomicInteger(Integer.MAX_VALUE);
        IntPredicate reached =
                wanted -> {
                    fewest.accumulateAndGet(crowd.served(), Math::min);
                    return count.getAsInt() >= wanted;
                };
        strike.make();
        Await.until(
                what + ": half are served",
                CROWD_LIMIT,
                crowd::toString,
                () -> reached.test(all / 2));
        long half = System.nanoTime();
        Await.until(
                what + ": all are served", CROWD_LIMIT, crowd::toString, () -> reached.test(all));
        System.out.printf(
                Locale.ROOT,
                "presence: %s: half of %d after %.1f s, all after %.1f s; served at the least: %d%n",
                what,
                all,
                (half - began) / 1e9,
                (System.nanoTime() - began) / 1e9,
                fewest.get());
    }
}
