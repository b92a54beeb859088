package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.NodeApi;
import io.understudy.systemtests.PartServices;
import io.understudy.systemtests.lab.WiredFloor.LaptopMethod;
import io.understudy.systemtests.lab.WiredFloor.PortLogin;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * RADIUS on both nodes of a lab, while one of them dies among logins: those of laptops at hostapd,
 * and those of a crowd at a device that gives servers up.
 */
@Tag("system")
@Tag("slow")
@Order(21)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(LabExtension.OnPayara.class)
class LoginsIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** After nine seconds many devices leave a server alone for minutes. */
    private static final Duration LONGEST = Duration.ofSeconds(9);

    /** How long logins are watched after a fault, beyond those that wait. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(2);

    /** Half of what is left of a right when its renewal is due. */
    private static final Duration LEAST_LEASE =
            Timers.FAST.right().minus(Timers.FAST.renewal()).dividedBy(2);

    private static final List<String> PROGRAMS =
            List.of("eapol_test", "freeradius", "openssl", "hostapd", "wpa_supplicant");

    /** The one reason for which a login may have to be repeated. */
    private static final String HALF_OPEN = "another server, or too long ago";

    private static final String LASTS = "acctstoptime IS NULL";
    private static final Duration PAUSE = Duration.ofMillis(60);
    private static final Duration LOAD = Duration.ofSeconds(6);

    @AfterAll
    static void close(LabExtension.Shared shared) {
        shared.close();
    }

    /** Adds the service to the instance, unless it is there; returns when both nodes let in. */
    private static void prepare(Lab lab) throws IOException {
        for (String program : PROGRAMS) {
            Assumptions.assumeTrue(Tool.exists(program), "there is no " + program);
        }
        Cluster cluster = lab.cluster();
        cluster.awaitWhole(cluster.active());
        Path settings = cluster.layout().directory().resolve("radius.properties");
        if (!Files.exists(settings)) {
            WiredFloor.certify(settings.getParent());
            Files.writeString(
                    settings,
                    """
                    data.directory=${UNDERSTUDY_NODE}/radius
                    radius.limit-per-device=1000000
                    radius.certificate-file=radius.pem
                    radius.certificate-key-file=radius.key
                    radius.user-authority-file=authority.pem
                    """);
            String group = lab.group("delay: 5s, restarts: 3");
            cluster.apply(PartServices.with(group, "radius", settings));
            seed(cluster.layout());
        }
        for (String node : Layout.NODES) {
            InetAddress server = InetAddress.getByName(cluster.layout().address(node));
            try (LoginCrowd one = crowd(cluster, List.of(server), 1, 1, PAUSE)) {
                one.awaitLoginsAfter(System.nanoTime());
            }
        }
    }

    private static void seed(Layout layout) {
        String users =
                Stream.concat(
                                Stream.of(LoginCrowd.USER),
                                Stream.of(LaptopMethod.values()).map(LaptopMethod::user))
                        .map(
                                user ->
                                        "('%s', 'Cleartext-Password', ':=', '%s')"
                                                .formatted(user, LoginCrowd.PASSWORD))
                        .collect(Collectors.joining(", "));
        PartServices.query(
                layout,
                """
                INSERT INTO nas (nasname, shortname, secret) VALUES ('%s.0/24', 'floor-2', '%s');
                INSERT INTO radcheck (username, attribute, op, value) VALUES %s
                """
                        .formatted(Wires.NETWORK, LoginCrowd.SECRET, users));
    }

    /** Returns what a device is given: the address that moves, then the standby's own. */
    private static List<InetAddress> servers(Cluster cluster) throws IOException {
        String standby = cluster.layout().address(Layout.other(cluster.active()));
        return List.of(InetAddress.getByName(Lab.VIRTUAL_4), InetAddress.getByName(standby));
    }

    private static WiredFloor floor(Lab lab) throws IOException {
        return new WiredFloor(
                (Namespace) lab.place(Wires.CLIENT),
                lab.cluster().layout().directory(),
                servers(lab.cluster()));
    }

    /** Returns the lines of both servers' logs that refuse somebody for good. */
    private static List<String> refusals(Layout layout) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String node : Layout.NODES) {
            lines.addAll(
                    Files.readAllLines(layout.directory().resolve(node + "/radius/logins.log")));
        }
        lines.removeIf(line -> !line.contains(" refused ") || line.contains(HALF_OPEN));
        return lines;
    }

    private static LoginCrowd crowd(
            Cluster cluster, List<InetAddress> servers, int plain, int tunnelled, Duration pause)
            throws IOException {
        return new LoginCrowd(
                new StrictDevice(servers), cluster.layout().directory(), plain, tunnelled, pause);
    }

    /**
     * Strikes among logins. Nobody is ever refused.
     *
     * @param strike does it to the active node, and returns what mends it
     */
    private static void goesOn(Lab lab, String what, Function<String, Runnable> strike)
            throws IOException {
        Timing.record("longest login at " + what, longestWait(lab, what, strike), LONGEST);
    }

    private static Duration longestWait(Lab lab, String what, Function<String, Runnable> strike)
            throws IOException {
        return lab.asClient(
                () -> {
                    prepare(lab);
                    Cluster cluster = lab.cluster();
                    String active = cluster.active();
                    List<String> refusedBefore = refusals(cluster.layout());
                    LoginCrowd crowd = crowd(cluster, servers(cluster), 12, 1, PAUSE);
                    Runnable mend;
                    Collection<PortLogin> atPorts;
                    try (crowd;
                            WiredFloor floor = floor(lab)) {
                        floor.awaitLoginsAfter(System.nanoTime());
                        crowd.awaitLoginsAfter(System.nanoTime());
                        mend = strike.apply(active);
                        Await.pass(AFTERWARDS);
                        floor.awaitLoginsAfter(System.nanoTime());
                        crowd.awaitLoginsAfter(System.nanoTime());
                        Await.pass(AFTERWARDS);
                        atPorts = floor.logins();
                    }
                    try {
                        EapMethods.assertAllAccepted(
                                cluster.layout().directory(), Lab.VIRTUAL_4, 3);
                    } finally {
                        mend.run();
                    }
                    tell(what, crowd);
                    Duration atPort = tell(what, atPorts);
                    // Also that all servers were silent for too long.
                    assertEquals(List.of(), crowd.problems());
                    assertEquals(refusedBefore, refusals(cluster.layout()));
                    return Collections.max(
                            List.of(longest(crowd, false), longest(crowd, true), atPort));
                });
    }

    /** Returns the longest of them. */
    private static Duration tell(String what, Collection<PortLogin> logins) {
        PortLogin longest = Collections.max(logins, Comparator.comparing(PortLogin::length));
        System.out.printf(
                Locale.ROOT,
                "%s: %d logins at hostapd, longest %d ms (%s), %d begun anew%n",
                what,
                logins.size(),
                longest.length().toMillis(),
                longest.method(),
                logins.stream().mapToInt(PortLogin::repeats).sum());
        return longest.length();
    }

    private static Duration longest(LoginCrowd crowd, boolean tunnelled) {
        return crowd.logins().stream()
                .filter(login -> login.tunnelled() == tunnelled)
                .map(LoginCrowd.Login::length)
                .max(Duration::compareTo)
                .orElseThrow();
    }

    private static void tell(String what, LoginCrowd crowd) {
        System.out.printf(
                Locale.ROOT,
                "%s: %d logins, longest %d ms; by tunnel %d, longest %d ms, %d begun anew%n",
                what,
                crowd.logins().stream().filter(login -> !login.tunnelled()).count(),
                longest(crowd, false).toMillis(),
                crowd.logins().stream().filter(LoginCrowd.Login::tunnelled).count(),
                longest(crowd, true).toMillis(),
                crowd.logins().stream().mapToInt(LoginCrowd.Login::repeats).sum());
    }

    @Test
    @Order(0)
    void laptopsLogInByEachMethodAreAccountedAndOneIsCutOff(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    prepare(lab);
                    Layout layout = lab.cluster().layout();
                    for (String node : Layout.NODES) {
                        EapMethods.assertAllAccepted(layout.directory(), layout.address(node), 1);
                    }
                    try (WiredFloor floor = floor(lab)) {
                        floor.awaitLoginsAfter(System.nanoTime());
                        for (LaptopMethod method : LaptopMethod.values()) {
                            awaitSession(layout, "username = '" + method.user() + "'");
                        }
                        String id = awaitSession(layout, "username = 'peap' AND " + LASTS);
                        NodeApi.Answer answer =
                                lab.cluster()
                                        .node(Layout.BETA)
                                        .part("DELETE", "aaa/sessions/" + id, null);
                        assertTrue(answer.body().contains("\"DONE\""), answer::body);
                        awaitSession(layout, "radacctid = " + id + " AND NOT " + LASTS);
                    }
                    return null;
                });
    }

    /** Returns the number of the youngest session that meets a condition. */
    private static String awaitSession(Layout layout, String condition) {
        String query = "SELECT max(radacctid) FROM radacct WHERE " + condition;
        return Await.withoutRetry(
                () ->
                        Await.value(
                                "a session with " + condition,
                                LIMIT,
                                () ->
                                        Optional.of(PartServices.query(layout, query))
                                                .filter(id -> !id.isEmpty())));
    }

    @Test
    @Order(1)
    void aFullLoadOfLoginsEndangersNoLease(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    prepare(lab);
                    Cluster cluster = lab.cluster();
                    String active = cluster.active();
                    long epoch = cluster.instance(active).orElseThrow().epoch();
                    List<LoginCrowd> crowds = new ArrayList<>();
                    long least = Long.MAX_VALUE;
                    long began = System.nanoTime();
                    for (String node : Layout.NODES) {
                        InetAddress server = InetAddress.getByName(cluster.layout().address(node));
                        crowds.add(crowd(cluster, List.of(server), 8, 0, Duration.ZERO));
                    }
                    while (System.nanoTime() - began < LOAD.toNanos()) {
                        ClusterView.Instance seen = cluster.instance(active).orElseThrow();
                        assertEquals(epoch, seen.epoch());
                        least = Math.min(least, seen.leaseLeftMillis());
                        Await.pass(Duration.ofMillis(50));
                    }
                    crowds.forEach(LoginCrowd::close);
                    long logins = crowds.stream().mapToLong(c -> c.logins().size()).sum();
                    System.out.printf(
                            Locale.ROOT,
                            "%d logins a second, and never less than %d ms of a lease left%n",
                            logins / LOAD.toSeconds(),
                            least);
                    crowds.forEach(crowd -> assertEquals(List.of(), crowd.problems()));
                    assertTrue(least > LEAST_LEASE.toMillis(), "ms left of a lease: " + least);
                    return null;
                });
    }

    @Test
    @Order(2)
    void theServerOfTheActiveNodeIsKilled(Lab lab) throws IOException {
        goesOn(
                lab,
                "KILL_RADIUS",
                active -> {
                    Host.signal("KILL", server(lab.cluster(), active));
                    return () -> {};
                });
    }

    private static long server(Cluster cluster, String node) {
        return cluster.instance(node).stream()
                .flatMap(instance -> instance.services().stream())
                .filter(service -> service.name().equals("radius") && service.node().equals(node))
                .mapToLong(ClusterView.Service::pid)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"KILL_SERVER", "POWER_LOSS", "CUT_LINK"})
    @Order(3)
    void theActiveNodeFails(LabFault fault, Lab lab) throws IOException {
        goesOn(lab, fault.name(), active -> fault.strike(lab, active));
    }
}
