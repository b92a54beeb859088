package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.understudy.systemtests.lab.ClientLoop;
import io.understudy.systemtests.lab.Lab;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Shuts down the hosts of the quick start under write load. A systemd unit is a second service; it
 * stays, so this class is the last on the shared pair.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(302)
@ExtendWith(GuidePairExtension.class)
class HostShutdownIT {

    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    private static final String UNIT =
            """
            install /tmp/nginx /usr/sbin/
            mkdir -p /var/lib/nginx /var/log/nginx
            echo 'daemon off; events {} http { server { listen 8099; return 200; } }' > /etc/app.conf
            printf '[Service]\\nExecStart=/usr/sbin/nginx -c /etc/app.conf\\nExecStop=/bin/sh -c "echo unit >>/var/stops"\\n' > /etc/systemd/system/app.service
            systemctl daemon-reload
            """;

    private BareHosts hosts;
    private QuickStart site;
    private WriteLoad load;

    private String active;
    private String standby;

    private void addTheUnit() throws IOException {
        // The servers are minimal installations.
        Path nginx =
                Files.copy(
                        Path.of("/usr/sbin/nginx"),
                        Path.of("target/nginx").toAbsolutePath(),
                        StandardCopyOption.REPLACE_EXISTING);
        Layout.NODES.forEach(node -> hosts.download(node, List.of(nginx)));
        Layout.NODES.forEach(node -> hosts.type(node, UNIT));
        String file =
                hosts.type(
                        ALPHA,
                        "echo ---; "
                                + GuidePair.curl(ALPHA, "configuration")
                                + " -H 'Accept: application/yaml'");
        JsonNode group = new YAMLMapper().readTree(file).get(0);
        ArrayNode services = group.withArray("/instances/0/services");
        services.addObject().put("name", "app").put("kind", "systemd").put("unit", "app.service");
        group.withObject("/instances/0/hooks/before-stop")
                .putArray("run")
                .add("/bin/sh")
                .add("-c")
                .add("echo hook >>/var/stops");
        hosts.type(
                ALPHA,
                "cat > group.yaml <<'END'\n"
                        + group
                        + "\nEND\nunderstudy config apply -f group.yaml");
    }

    @BeforeEach
    void startWriting(QuickStart shared) throws IOException {
        site = shared;
        hosts = site.hosts();
        if (hosts.at(ALPHA).systemctl("cat", "app").status() != 0) {
            addTheUnit();
        }
        load = site.startWriting();
        active = site.awaitRedundancy();
        standby = Layout.other(active);
        awaitUnitOn(active);
        load.awaitWrites();
    }

    @AfterEach
    void thePairRecoversByItselfWithEveryRow() throws IOException {
        if (load != null) {
            try (WriteLoad writes = load) {
                awaitUnitOn(site.awaitRedundancy());
                writes.assertNothingLost();
            }
        }
    }

    private void awaitUnitOn(String node) {
        site.pair().awaitOutput(node, "systemctl is-active app", "^active");
    }

    @Test
    void noLoginFailsWhileTheStandbyReboots() throws IOException {
        RadiusLogins logins = RadiusLogins.start(site.pair());
        String before = hosts.type(standby, BOOT_ID);
        hosts.server(standby).reboot();
        assertNotEquals(before, hosts.type(standby, BOOT_ID));
        assertEquals(active, site.awaitRedundancy());
        logins.assertAllAccepted("a reboot of the standby", Duration.ofSeconds(1));
    }

    @Test
    void theStandbyServesWhileTheActiveHostIsOff() throws IOException {
        RadiusLogins logins = RadiusLogins.start(site.pair());
        long began = System.nanoTime();
        try (ClientLoop curl =
                hosts.lab()
                        .asClient(
                                () ->
                                        ClientLoop.requests(
                                                "curl",
                                                ClientLoop.program(
                                                        "curl",
                                                        "-fisS",
                                                        "--noproxy",
                                                        "*",
                                                        "http://" + Lab.VIRTUAL_4 + ":8099/")))) {
            curl.awaitServed(began);
            shutDown(List.of(active));
            load.assertNothingLost();
            awaitUnitOn(standby);
            curl.awaitServed(System.nanoTime());
            assertEquals(List.of(), curl.failuresSince(began));
        }
        logins.assertAllAccepted("a shutdown of the active host", Duration.ofSeconds(1));
        Timing.record(
                "no write during a shutdown of the active host",
                load.outageSince(began),
                Duration.ofSeconds(1));
        site.pair().awaitOutput(standby, "understudy status", "Peer Reboot");

        powerOn(List.of(active));
        assertEquals(standby, site.awaitRedundancy());
        assertEquals("hook\nunit", hosts.type(active, "tail -n 2 /var/stops").strip());
    }

    @Test
    void bothHostsShutDownTogetherAndResumeAtBoot() throws IOException {
        shutDown(List.of(active, standby));
        powerOn(List.of(standby, active));
    }

    @Test
    void theHostsShutDownOneAfterTheOtherAndResumeAtBoot() throws IOException {
        shutDown(List.of(active));
        shutDown(List.of(standby));
        powerOn(List.of(active, standby));
        assertEquals(standby, site.awaitRedundancy());
    }

    @Test
    void withoutAStandbyTheInstanceStopsAndResumesAtBoot() throws IOException {
        shutDown(List.of(standby));
        shutDown(List.of(active));
        powerOn(List.of(standby, active));
        assertEquals(active, site.awaitRedundancy());
    }

    private void shutDown(List<String> nodes) throws IOException {
        long began = System.nanoTime();
        nodes.forEach(node -> hosts.server(node).beginShutdown());
        for (String node : nodes) {
            hosts.server(node).awaitShutdown();
        }
        Timing.record(
                "a shutdown of " + nodes.size() + " of 2 hosts",
                Duration.ofNanos(System.nanoTime() - began),
                Duration.ofSeconds(15));
    }

    /** The journal shows that the node ended by itself, before systemd lost patience. */
    private void powerOn(List<String> nodes) throws IOException {
        for (String node : nodes) {
            hosts.server(node).powerOn();
            String journal = hosts.type(node, "journalctl --no-pager -u understudy-node");
            assertTrue(
                    journal.contains("understudy-node.service: Deactivated successfully"), journal);
            assertFalse(journal.contains("timed out"), journal);
        }
    }
}
