package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Lab;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Disk faults and maintenance on the hosts of the quick start, under write load. */
@Tag("system")
@Tag("slow")
@Order(301)
@ExtendWith(GuidePairExtension.class)
class HostMaintenanceIT {

    private static final String WRITE =
            "dd if=/dev/zero of=/var/lib/understudy/probe bs=1M count=32";

    private static final String CLEAN_AND_FILL_TMP =
            """
            mount -t tmpfs empty /var/tmp
            mount -t tmpfs -o size=1m small /tmp
            ! cat /dev/zero > /tmp/filler
            """;

    private static final String BACK_UP_AND_EXPORT =
            """
            echo 'a long passphrase for the backup' > passphrase
            understudy backup create /srv/site.backup --passphrase-file passphrase
            understudy backup export /srv/site.backup --passphrase-file passphrase radius --output /srv/radius.sql
            grep -q alice /srv/radius.sql
            """;

    private static final String REMOVE_ADDRESS =
            "ip address delete %1$s/32 dev $(ip -o address show to %1$s | awk '{ print $2 }')"
                    .formatted(Lab.VIRTUAL_4);

    private BareHosts hosts;
    private QuickStart site;
    private WriteLoad load;

    private String active = ALPHA;
    private String standby = BETA;

    @BeforeEach
    void startWriting(QuickStart shared) {
        site = shared;
        hosts = site.hosts();
        load = site.startWriting();
        active = site.awaitRedundancy();
        standby = Layout.other(active);
    }

    @AfterEach
    void thePairRecoversByItselfWithEveryRow() throws IOException {
        if (load != null) {
            try (WriteLoad writes = load) {
                site.awaitRedundancy();
                writes.assertNothingLost();
            }
        }
    }

    @Test
    void writesGoOnAfterTheStandbyDiskWasFull() throws IOException {
        LoopDisk disk = hosts.server(standby).dataDisk();
        RadiusLogins logins = RadiusLogins.start(site.pair());

        disk.fill();
        try {
            String refused = hosts.at(standby).type(WRITE).output();
            assertTrue(refused.contains("No space left on device"), refused);
            Await.pass(Duration.ofSeconds(10));
        } finally {
            disk.empty();
        }

        load.assertNothingLost();
        logins.assertAllAccepted("a full disk on the standby", Duration.ofSeconds(1));
    }

    @Test
    void theStandbyTakesOverFromAFullDisk() throws IOException {
        LoopDisk disk = hosts.server(active).dataDisk();

        disk.fill();
        try {
            assertTakeover("a full disk", "No space left on device");
        } finally {
            disk.empty();
        }
    }

    @Test
    void theStandbyTakesOverFromAHangingDisk() throws IOException {
        LoopDisk disk = hosts.server(active).dataDisk();

        disk.freeze();
        try {
            assertTakeover("a hanging disk", "does not end");
        } finally {
            disk.thaw();
        }
    }

    /** Debian 13 keeps /tmp in memory, and deletes old files there and in /var/tmp. */
    @Test
    void aCleanedAndFullTmpStopsNothing() {
        Layout.NODES.forEach(node -> hosts.type(node, CLEAN_AND_FILL_TMP));
        try {
            hosts.type(standby, "systemctl restart understudy-node");
            site.awaitRedundancy();
            hosts.type(active, "understudy switchover radius --wait 60s");
            assertEquals(standby, site.awaitRedundancy());
            hosts.type(standby, BACK_UP_AND_EXPORT);
        } finally {
            Layout.NODES.forEach(node -> hosts.type(node, "umount --lazy /tmp /var/tmp"));
        }
    }

    @Test
    void theVirtualAddressReturnsAfterARestartOfTheNetworkHasRemovedIt() throws IOException {
        hosts.type(active, REMOVE_ADDRESS);

        load.assertNothingLost();
        RadiusLogins.awaitAccepted(site.pair(), "alice", Lab.VIRTUAL_4);
    }

    @Test
    void theDatabaseShellPrintsNoWarningOfALibrary() {
        String shown = hosts.type(active, "understudy db shell radius -c 'SELECT 6 * 7'");

        assertTrue(shown.contains("42") && !shown.contains("SLF4J"), shown);
    }

    /** Both nodes must say why, the failed one without its disk. */
    private void assertTakeover(String fault, String cause) throws IOException {
        long began = System.nanoTime();
        for (String node : List.of(standby, active)) {
            site.pair()
                    .awaitOutput(
                            node,
                            "timeout 30 understudy status",
                            "(?s)is active on %s; %s is online but cannot take over.*/var/lib/understudy"
                                    .formatted(standby, active));
            String status = hosts.type(node, "understudy status").replaceAll("\\s+", " ");
            assertTrue(status.contains(cause), status);
        }
        load.assertNothingLost();
        Timing.record("no write after " + fault, load.outageSince(began), Duration.ofSeconds(7));
    }

    @Test
    void theStandbyTakesOverWhenAHostWithAHangingDiskIsSwitchedOff() throws IOException {
        BootedHost host = hosts.server(active);

        host.dataDisk().freeze();
        hosts.type(active, "(" + WRITE + "; touch /run/written) > /dev/null 2>&1 &");
        Await.pass(Duration.ofSeconds(2));
        assertNotEquals(0, hosts.at(active).type("test -e /run/written").status());
        host.losePower();

        load.assertNothingLost();
        host.powerOn();
        assertEquals(standby, site.awaitRedundancy());
    }
}
