package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.understudy.devices.visit.EmulatedAgents;
import io.understudy.systemtests.lab.Tool;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A real pair with RADIUS and the service for devices on both nodes, and emulated switches. */
@Tag("system")
@Tag("slow")
@Order(10)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.OnPayara.class)
class SwitchesIT {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int MANY = 1_000;
    private static final int LOGINS = 24_812;
    private static final int ACCOUNTING = 24_813;

    /** One more than many: the last is the new switch. */
    private static EmulatedAgents switches;

    @BeforeAll
    static void switchOn() throws IOException {
        switches = new EmulatedAgents(MANY + 1);
    }

    @AfterAll
    static void switchOff(Cluster cluster) throws IOException {
        try {
            // Before the switches give their ports back: the services would go on asking there.
            cluster.apply();
            cluster.bringHome();
        } finally {
            switches.close();
        }
    }

    /** Adds both services to the instance, unless they are there. */
    private static void prepare(Cluster cluster) throws IOException {
        Path directory = cluster.layout().directory();
        if (Files.exists(directory.resolve("parts.key"))) {
            return;
        }
        cluster.bringHome();
        Files.writeString(
                directory.resolve("parts.key"), Base64.getEncoder().encodeToString(new byte[32]));
        Path radius =
                Files.writeString(
                        directory.resolve("radius.properties"),
                        """
                        radius.addresses=${UNDERSTUDY_DATABASE_1_HOST}
                        radius.auth-port=%d
                        radius.acct-port=%d
                        radius.key-file=parts.key
                        data.directory=${UNDERSTUDY_NODE}/radius
                        """
                                .formatted(LOGINS, ACCOUNTING));
        Path devices =
                Files.writeString(
                        directory.resolve("devices.properties"), "devices.key-file=parts.key\n");
        String group = Files.readString(cluster.layout().groupFile());
        cluster.apply(
                PartServices.with(PartServices.with(group, "radius", radius), "devices", devices));
        PartServices.query(
                cluster.layout(),
                "INSERT INTO radcheck (username, attribute, op, value)"
                        + " VALUES ('alice', 'Cleartext-Password', ':=', 'right')");
        for (String node : Layout.NODES) {
            await(cluster, node, "devices/groups", groups -> true);
        }
    }

    private static List<String> servers(Cluster cluster) {
        return Layout.NODES.stream().map(cluster.layout()::address).toList();
    }

    private static void addGroup(Cluster cluster, String name) throws IOException {
        String group =
                """
                {"key": {"way": "SNMP2C", "password": "wr1te"},
                 "logins": {"servers": %1$s, "loginPort": %2$d, "accountingPort": %3$d,
                            "secret": "between-us", "scheme": "office"},
                 "traps": {"managers": %1$s, "community": "public"}}
                """
                        .formatted(JSON.writeValueAsString(servers(cluster)), LOGINS, ACCOUNTING);
        NodeApi.Answer made =
                cluster.node(Layout.ALPHA).part("PUT", "devices/groups/" + name, group);
        assertEquals(200, made.status(), made::body);
    }

    private static JsonNode await(
            Cluster cluster, String node, String path, Predicate<JsonNode> wanted) {
        return PartServices.await(cluster.node(node), path, LIMIT, wanted);
    }

    @Test
    @Order(1)
    void bothServersAuthenticateANewSwitchAfterItsPush(Cluster cluster, @TempDir Path profiles)
            throws Exception {
        assumeTrue(Browser.program().isPresent(), "this host has no Chromium");
        assumeTrue(Tool.exists("radclient"), "there is no radclient");
        prepare(cluster);
        addGroup(cluster, "new");
        try (WokenReader reader = new WokenReader(profiles)) {
            Browser page = reader.page(cluster, Layout.ALPHA);
            page.until("document.querySelector('#inventory:not([hidden])')");
            page.click("#inventory");

            page.click("[data-what=add]");
            page.until("document.activeElement?.id === 'ask-address'");
            page.type("127.0.0.1");
            page.value("document.getElementById('ask-port').focus()");
            page.type(Integer.toString(switches.port(MANY)));
            page.press(Browser.Key.ENTER);
            page.until("document.getElementById('ask')?.innerText.includes('Preview the changes')");
            page.look("switches/new-switch");

            page.click("#ask button.main");
            page.until("document.querySelector('[data-job=PUSH]') !== null");
            page.click("[data-job=PUSH]");
            page.click("#ask button.main");
            page.until("document.body?.innerText.includes('Succeeded: 1. Failed: 0.')");
            page.look("switches/both-servers");
        }
        // By nothing but what the switch was told.
        Map<String, String> told = switches.loginServers(MANY, "office");
        assertEquals(
                servers(cluster).stream().map(server -> server + ":" + LOGINS).toList(),
                List.copyOf(told.keySet()));
        told.forEach(
                (server, secret) ->
                        Await.until(server + " lets in", LIMIT, () -> letsIn(server, secret)));
    }

    private static boolean letsIn(String server, String secret) {
        try {
            return Tool.run(
                            "User-Name=alice,User-Password=right,Message-Authenticator=0x00",
                            List.of("radclient", "-r1", "-t2", server, "auth", secret))
                    .contains("Received Access-Accept");
        } catch (IllegalStateException notYet) {
            return false;
        }
    }

    @Test
    @Order(2)
    void theOtherNodeEndsThePushOfOneThatIsKilled(Cluster cluster) throws Exception {
        prepare(cluster);
        addGroup(cluster, "many");
        List<String> rows = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            rows.add("('127.0.0.1', %d, 'sw-%d', 'snmp', 'many')".formatted(switches.port(i), i));
        }
        PartServices.query(
                cluster.layout(),
                "INSERT INTO understudy_device (address, port, name, kind, groupname) VALUES "
                        + String.join(",", rows));
        long began = System.nanoTime();
        NodeApi.Answer ordered =
                cluster.node(Layout.ALPHA)
                        .part("POST", "devices/jobs", "{\"kind\":\"PUSH\",\"group\":\"many\"}");
        assertEquals(202, ordered.status(), ordered::body);

        JsonNode begun =
                await(
                        cluster,
                        Layout.ALPHA,
                        "devices/jobs",
                        all -> push(all).path("good").asInt() >= MANY / 10);
        String killed = push(begun).get("node").asText();
        cluster.killNodes(List.of(killed));
        int before = switches.configured();
        String other = Layout.other(killed);
        JsonNode job =
                push(
                        await(
                                cluster,
                                other,
                                "devices/jobs",
                                all -> push(all).path("ended").isTextual()));
        System.out.printf(
                "%d switches in %d s; %s was killed after %d of them%n",
                MANY, Duration.ofNanos(System.nanoTime() - began).toSeconds(), killed, before);
        cluster.member(killed).start();

        assertTrue(before < MANY, "it was killed too late");
        assertEquals(MANY, job.get("good").asInt(), job::toString);
        assertEquals(other, job.get("node").asText());
        assertEquals(2, switches.loginServers(0, "office").size());
        assertEquals(List.of(), switches.unlikeTheFirstOrUnsaved(MANY));
    }

    /**
     * Returns the newest push: a node that takes the jobs over may order the night's comparison.
     */
    private static JsonNode push(JsonNode jobs) {
        for (JsonNode job : jobs) {
            if (job.path("kind").asText().equals("PUSH")) {
                return job;
            }
        }
        return MissingNode.getInstance();
    }
}
