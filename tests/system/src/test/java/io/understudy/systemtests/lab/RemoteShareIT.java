package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.systemtests.Command;
import io.understudy.systemtests.Layout;
import io.understudy.testsupport.SftpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers whose share is an SFTP server on the client's host. */
@Tag("system")
@Tag("full")
class RemoteShareIT {
    @TempDir Path directory;

    @Test
    void aCutHasOneWinnerAndAPowerLossFailsOver() throws IOException {
        assumeTrue(SftpServer.isPossible(), "there is no sshd; run bin/install-test-tools");
        try (LabPair.Shared shared = new LabPair.Shared()) {
            shared.run(
                    LabArbiter.SHARE,
                    "remote",
                    pair -> {
                        try (SftpServer server =
                                new SftpServer(directory, Wires.address(Wires.CLIENT))) {
                            moveShareTo(server, pair);
                            PairTrial.run(pair, "cut with SFTP", RemoteShareIT::cut);
                            PairTrial.run(pair, "power loss with SFTP", RemoteShareIT::powerLoss);
                        }
                    });
        }
    }

    /** Follows the manual for an existing pair. */
    private void moveShareTo(SftpServer server, LabPair pair) throws IOException {
        Layout layout = pair.cluster().layout();
        Path file = Files.writeString(directory.resolve("rclone.conf"), server.configuration());
        String keys = "cluster.share=vault:" + directory + "/quorum\ncluster.rclone-config=" + file;
        for (String node : Layout.NODES) {
            Path nodeFile = layout.nodeFile(node);
            Files.writeString(
                    nodeFile, Files.readString(nodeFile).replaceAll("cluster\\.share=.*", keys));
            String verb = node.equals(Layout.ALPHA) ? "prepare" : "check";
            Command result =
                    Command.run(
                            pair.cluster().distribution(),
                            LabPair.LIMIT,
                            List.of("cluster", "arbiter", verb, "--config", nodeFile.toString()));
            assertEquals(0, result.status(), result.output());
        }
        pair.shutDown(Layout.NODES);
        pair.cluster().startAll(Layout.NODES);
        // Only the remote can decide from here on.
        pair.loseArbiter();
    }

    private static void cut(PairTrial trial) {
        trial.lab().separateMain();
        trial.assertWaits(trial.standby());
        trial.recordOutage(trial.active(), Duration.ofMillis(2_500));
        trial.lab().pass();
    }

    private static void powerLoss(PairTrial trial) {
        trial.lab().cutPower(trial.active());
        trial.recordOutage(trial.standby(), Duration.ofSeconds(4));
        trial.pair().boot(trial.active());
    }
}
