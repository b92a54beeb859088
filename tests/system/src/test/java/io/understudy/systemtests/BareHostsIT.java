package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.systemtests.lab.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults and the clean-up of the test hosts, on which other tests depend. */
@Tag("system")
@Tag("full")
@Order(16)
class BareHostsIT {

    @ParameterizedTest
    @ValueSource(strings = {"12", "13"})
    void bothDisksLoseUnsyncedWritesAndReturnToASnapshot(String debian) throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts hosts = BareHosts.makeClient()) {
            BootedHost host = hosts.newServer(Layout.ALPHA, debian);
            host.powerOn();
            assertEquals(debian, hosts.type(Layout.ALPHA, "cut -d. -f1 /etc/debian_version"));
            Path snapshot = hosts.directory().resolve("snapshot");
            onBothDisks(hosts, "echo old > kept");
            host.snapshot(snapshot);

            onBothDisks(hosts, "echo new > kept; sync kept; echo unsynced > lost");
            host.losePower();
            host.powerOn();
            assertEquals("new\nnew", onBothDisks(hosts, "touch lost; cat kept lost"));

            host.revert(snapshot);
            host.powerOn();
            assertEquals("old\nold", onBothDisks(hosts, "test ! -e lost; cat kept"));
        }
    }

    private static String onBothDisks(BareHosts hosts, String lines) {
        return hosts.type(
                Layout.ALPHA,
                "for disk in /etc /var/lib/understudy; do cd $disk; " + lines + "; done");
    }

    @Test
    void aTestThatItsTimeoutInterruptsLeavesNothingBehind() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        Path directory;
        try (BareHosts hosts = BareHosts.bootTwoServers()) {
            directory = hosts.directory();
            Thread.currentThread().interrupt();
        }

        String namespaces = Tool.run("ip netns list");
        assertFalse(namespaces.contains("-" + ProcessHandle.current().pid() + "-"), namespaces);
        assertEquals(List.of(), LoopDisk.left(directory));
        assertFalse(Files.exists(directory));
    }
}
