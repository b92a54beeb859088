package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.ContainerHosts.IMAGE;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * docs/operate/containers.md on two servers with the real engines, and then its checks and its
 * lease.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(16)
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class ContainersGuideIT {

    private static final String ALARMS = "understudy alarms --all --json";
    private static final String STOP_APP_SERVER =
            "kill -STOP $(pgrep -x java -P $(systemctl show --value -p MainPID understudy-node))";
    private static final String DOCKERD = " $(systemctl show --value -p MainPID docker)";

    /** The same service with every key, a database, and a volume in which it logs the time. */
    private static final String ALL_KEYS =
            """
            cat >> site.yaml <<'END'
                    command: [sh, -c, 'echo "$(id -u) $A $B $(cat $UNDERSTUDY_DATABASE_1_PASSWORD_FILE)"
                      > /ticks/seen; exec /serve']
                    user: "1234:1234"
                    environment: { A: 'from $group' }
                    environment-file: /etc/site.env
                    options: [--read-only, --cap-drop=ALL]
                    delay: 60s
                    restarts: 30
                databases:
                  - { name: site, engine: postgresql }
            END
            sed -i 's|html:/data"|&, "/var/ticks:/ticks"|; s/name: site$/name: app/' site.yaml
            sed -i '/files:/d; /path:/d; s|/data"|/data:ro"|; s|0.100/|0.101/|' site.yaml
            """;

    private GuidePair pair;
    private BareHosts hosts;
    private ContainerHosts engines;
    private String instance = "site";
    private String get = "curl -fsS --max-time 2 http://10.77.0.100:8000/";

    @Test
    void podman() throws Exception {
        test("podman");
    }

    @Test
    void docker() throws Exception {
        test("docker");
    }

    private void test(String engine) throws Exception {
        ContainerHosts.obstacle().ifPresent(Assumptions::abort);
        try (GuidePair made = PreparedHosts.twoServers()) {
            pair = made;
            hosts = pair.hosts();
            engines = new ContainerHosts(hosts, engine);
            engines.install();

            followTheGuide();
            if (engine.equals("podman")) {
                aDamagedImageMakesTheStandbyUnready();
            }
            aMissingImageIsRefusedAndMakesTheStandbyUnready();
            aDifferentImageIsRefusedAndRaisesAnAlarm();
            aRestartPolicyIsRefusedAndRaisesAnAlarm();
            theEngineCannotRestartItAndAPauseIsNoticed();
            everyKeyReachesTheContainer();
            aKilledClientOrContainerIsRestarted();
            aNetworkOutageFreezesAndResumesIt();
            aHungAppServerSilencesItBeforeTheStandbyStarts(ALPHA, BETA);
            aHungAppServerSilencesItBeforeTheStandbyStarts(BETA, ALPHA);
            aStartInFlightNeverRunsAfterTheLease(ALPHA, BETA);
            aStartInFlightNeverRunsAfterTheLease(BETA, ALPHA);
            aPowerLossResetsItsClientsAndItStaysDown();
        }
    }

    private void followTheGuide() throws IOException {
        BareHosts.Typist typist =
                (host, lines) -> {
                    if (lines.contains("switchover")) {
                        awaitActive(ALPHA);
                    }
                    hosts.type(host, lines.replace("podman", engines.engine()));
                };
        pair.follow("operate/containers.md", "Example: a web site", typist);
        assertEquals("Hello", hosts.type(CLIENT, get));
        assertContains(
                "stopped in order",
                hosts.type(BETA, "understudy service log site web --node alpha"));
        assertEquals("", engines.run(ALPHA, "ps --quiet"));

        pair.follow("operate/containers.md", "Update the image", typist);
        pair.awaitOutput(ALPHA, "understudy service log site web", "version 2 on beta");
        pair.awaitOutput(BETA, "understudy status --services", "CPU [0-9.]+ %, memory [0-9.]+ .iB");
        pair.awaitOutput(
                ALPHA, "understudy access audit --json", "Pulled the image of web of site");
        awaitActive(BETA);
    }

    private void aMissingImageIsRefusedAndMakesTheStandbyUnready() {
        engines.run(ALPHA, "rmi " + IMAGE + ":2");
        assertRefused(
                "config apply -f site.yaml", "on alpha: the image " + IMAGE + ":2 is missing");
        pair.awaitOutput(BETA, ALARMS, "CONTAINER_NOT_READY");
        pair.awaitOutput(BETA, "understudy status", "container:host");
        assertRefused("switchover site --wait 30s", "Nothing was stopped");
        assertEquals("Hello", hosts.type(CLIENT, get));

        assertRefused("service pull site web --image " + IMAGE + ":none", "manifest unknown");
        assertRefused("service pull site web --image=--all-tags", "the name of an image");
        hosts.type(BETA, "understudy service pull site web");
        awaitNoAlarm();
    }

    private void aDifferentImageIsRefusedAndRaisesAnAlarm() {
        engines.publish("2", "2.1");
        engines.run(ALPHA, "pull " + IMAGE + ":2");
        assertRefused("config apply -f site.yaml", "has the ID");
        pair.awaitOutput(BETA, ALARMS, "CONTAINER_IMAGE_DIFFERS");

        hosts.type(ALPHA, "understudy service pull site web");
        pair.awaitOutput(ALPHA, ALARMS, "CONTAINER_IMAGE_PENDING");
        hosts.type(ALPHA, "understudy service restart site web --node beta");
        pair.awaitOutput(ALPHA, "understudy service log site web", "version 2.1 on beta");
        awaitNoAlarm();
    }

    private void aRestartPolicyIsRefusedAndRaisesAnAlarm() {
        hosts.type(ALPHA, "(cat site.yaml; echo '        options: [--restart=always]') > bad.yaml");
        assertRefused("config apply -f bad.yaml", "a restart policy would start the container");

        engines.run(
                BETA,
                "create --name former --restart always --network host -v /srv/site/html:/data "
                        + IMAGE
                        + ":1");
        assertRefused("config apply -f site.yaml", "on beta: the container former");
        pair.awaitOutput(ALPHA, ALARMS, "CONTAINER_STARTS_AT_BOOT");
        engines.run(BETA, "rm --force former");
        awaitNoAlarm();
    }

    private void theEngineCannotRestartItAndAPauseIsNoticed() {
        String name = "understudy.beta.site.web";
        hosts.type(BETA, "understudy instance maintenance on site --for 10m --reason test");
        engines.run(BETA, "pause " + name);
        pair.awaitOutput(BETA, GuidePair.curl(BETA, "cluster"), "container is paused");
        engines.run(BETA, "unpause " + name);
        hosts.at(BETA).type(engines.engine() + " restart " + name);
        if (engines.engine().equals("podman")) {
            assertNotEquals(0, hosts.at(CLIENT).type(get).status());
        }
        hosts.type(
                BETA,
                "understudy service restart site web --node beta; understudy instance maintenance off site");
        awaitActive(BETA);
    }

    /**
     * As a power loss does, empties the image, and loses the record of a container that is not
     * ours.
     */
    private void aDamagedImageMakesTheStandbyUnready() {
        engines.run(ALPHA, "run --name other --network host -v /tmp:/other " + IMAGE + ":1 id");
        hosts.type(
                ALPHA,
                """
                cd /var/lib/containers/storage
                truncate -s 0 vfs/dir/*/serve
                echo '[]' > vfs-containers/containers.json
                if podman container inspect other; then exit 1; fi
                """);
        hosts.type(ALPHA, "systemctl restart --no-block understudy-node");
        pair.awaitOutput(BETA, ALARMS, "is damaged");
        assertRefused("switchover site --wait 30s", "podman rmi -f");
        engines.run(ALPHA, "rmi -f " + IMAGE + ":2");
        hosts.type(BETA, "understudy service pull site web");
        awaitNoAlarm();
        awaitActive(BETA);
        engines.run(ALPHA, "rm --force other");
    }

    /** An existing instance gets no database, so another one replaces it. */
    private void everyKeyReachesTheContainer() {
        for (String node : Layout.NODES) {
            hosts.type(
                    node,
                    """
                    mkdir -m 777 /var/ticks
                    printf '\\357\\273\\277B="from file"\\r\\nA=replaced\\r\\n' > /etc/site.env
                    """);
        }
        hosts.type(ALPHA, ALL_KEYS);
        assertContains(
                "not replicated: /var/ticks.",
                flat(hosts.type(ALPHA, "understudy config apply -f site.yaml --yes")));
        instance = "app";
        get = get.replace("0.100:", "0.101:");
        awaitActive(ALPHA);
        String password = hosts.type(ALPHA, "cat /var/lib/understudy/databases/app/site/password");
        assertEquals(
                "1234 from $group \"from file\" " + password,
                hosts.type(ALPHA, "cat /var/ticks/seen"));
    }

    private void aKilledClientOrContainerIsRestarted() {
        String killClient = "kill -KILL $(pgrep -f '^%s run .*--name=understudy')";
        for (String kill : List.of(killClient, "%s kill understudy.alpha.app.web")) {
            String before = pid(ALPHA);
            hosts.type(ALPHA, "rm /var/ticks/seen; " + kill.formatted(engines.engine()));
            pair.awaitOutput(ALPHA, "cat /var/ticks/seen", "^1234 ");
            pair.awaitOutput(ALPHA, "understudy status", "web +alpha +Running");
            assertNotEquals(before, pid(ALPHA));
            hosts.type(ALPHA, "test ! -e /proc/" + before);
        }
    }

    /** On a busy host the kernel may need more than 50 ms to freeze, and the guard then kills. */
    private void aNetworkOutageFreezesAndResumesIt() {
        for (int attempt = 1; ; attempt++) {
            String before = pid(ALPHA);
            hosts.lab().dropAll();
            pair.awaitOutput(
                    ALPHA,
                    "cat /sys/fs/cgroup$(sed -n 's/^0:://p' /proc/%s/cgroup)/cgroup.events"
                            .formatted(before),
                    "frozen 1|No such file");
            double frozenAt = lastTick(ALPHA);
            Await.pass(Duration.ofSeconds(1));
            assertEquals(frozenAt, lastTick(ALPHA));

            hosts.lab().pass();
            pair.awaitOutput(ALPHA, "understudy status", "web +alpha +Running");
            awaitActive(ALPHA);
            if (before.equals(pid(ALPHA))) {
                assertTrue(lastTick(ALPHA) > frozenAt);
                return;
            }
            assertTrue(attempt < 3, "it is killed instead of frozen");
        }
    }

    /** Docker's daemon hangs as well. */
    private void aHungAppServerSilencesItBeforeTheStandbyStarts(String active, String standby) {
        hosts.type(standby, "rm -f /var/ticks/log");
        if (engines.isDocker()) {
            hosts.type(active, "kill -STOP" + DOCKERD);
        }
        hosts.type(active, STOP_APP_SERVER);

        double firstOnStandby = awaitFirstTick(standby);
        if (engines.isDocker()) {
            hosts.type(active, "kill -CONT" + DOCKERD);
        }
        awaitActive(standby);
        assertTrue(lastTick(active) < firstOnStandby, active + " ran beside " + standby);
        // A killed container does not stay in the engine's list.
        pair.awaitOutput(active, engines.engine() + " ps --all --quiet | wc -l", "^0$");
    }

    /** The runtime gets to create the container only when the other node serves. */
    private void aStartInFlightNeverRunsAfterTheLease(String active, String standby) {
        hosts.type(standby, "rm -f /var/ticks/log");
        hosts.type(
                active,
                """
                rm -f /run/held /run/created; touch /run/hold
                understudy service restart app web --wait 0s
                timeout 60 sh -c 'until [ -e /run/held ]; do sleep 0.05; done'
                """
                        + STOP_APP_SERVER);

        double firstOnStandby = awaitFirstTick(standby);
        hosts.type(active, "rm /run/hold");
        if (engines.isDocker()) {
            pair.awaitOutput(active, "cat /run/created", "^\\d+$");
        }
        awaitActive(standby);
        assertTrue(lastTick(active) < firstOnStandby, active + " ran beside " + standby);
    }

    private void aPowerLossResetsItsClientsAndItStaysDown() throws IOException {
        hosts.type(BETA, "rm -f /var/ticks/log");
        hosts.type(
                CLIENT, "systemd-run --quiet bash -c 'cat </dev/tcp/10.77.0.101/8000 2>/run/idle'");
        pair.awaitOutput(CLIENT, "ss -Htn state established", "10.77.0.101:8000");
        // The standby learns of the connection.
        Await.pass(Duration.ofSeconds(2));
        engines.powerCycle(ALPHA);
        double firstOnStandby = awaitFirstTick(BETA);
        pair.awaitOutput(CLIENT, "cat /run/idle", "reset by peer");
        assertEquals("", engines.run(ALPHA, "ps --quiet"));
        assertTrue(lastTick(ALPHA) < firstOnStandby);
    }

    private double awaitFirstTick(String node) {
        pair.awaitOutput(node, "head -n 1 /var/ticks/log", "^[0-9.]+$");
        return Double.parseDouble(hosts.type(node, "head -n 1 /var/ticks/log"));
    }

    /** The hosts share the kernel's clock. */
    private double lastTick(String node) {
        return Double.parseDouble(hosts.type(node, "tail -n 1 /var/ticks/log"));
    }

    private String pid(String node) {
        return engines.run(node, "inspect -f '{{.State.Pid}}' understudy." + node + ".app.web");
    }

    /** Reads REST, because a recent restart of the container stays in the headline. */
    private void awaitActive(String active) {
        for (String node : Layout.NODES) {
            pair.awaitOutput(
                    node,
                    GuidePair.curl(node, "cluster"),
                    "(?s)^(?=.*\"active\":\"%s\")(?=.*\"promotable\":true)(?=.*\"name\":\"%s\")"
                            .formatted(active, instance));
        }
        pair.awaitOutput(CLIENT, get + " -o /dev/null -w '%{http_code}'", "\\b(200|404)$");
    }

    private void awaitNoAlarm() {
        pair.awaitOutput(ALPHA, "understudy status", "alpha is in sync and ready for failback");
        pair.awaitOutput(ALPHA, ALARMS + " | grep -c CONTAINER_", "^0$");
    }

    private void assertRefused(String command, String reason) {
        Command refused = hosts.at(ALPHA).type("understudy " + command);
        assertFalse(refused.status() == 0, refused.output());
        assertContains(reason, flat(refused.output()));
    }

    private static String flat(String output) {
        return output.replaceAll("\\s+", " ");
    }

    private static void assertContains(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
