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

/** The clean-up of the test hosts, on which every later test of a run depends. */
@Tag("system")
@Tag("full")
@Order(16)
class BareHostsIT {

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
