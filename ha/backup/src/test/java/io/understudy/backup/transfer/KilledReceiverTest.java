package io.understudy.backup.transfer;

import static io.understudy.backup.set.SetSamples.DATABASE;
import static io.understudy.backup.set.SetSamples.IMC;
import static io.understudy.backup.set.SetSamples.dump;
import static io.understudy.backup.set.SetSamples.id;
import static io.understudy.backup.transfer.TransferFixture.SOON;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.set.Block;
import io.understudy.backup.set.SetBlocks;
import io.understudy.backup.set.SetContent;
import io.understudy.backup.set.SetSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The receiving process is killed while a set comes in, again and again. */
class KilledReceiverTest {

    private static final int KILLS = 4;

    @TempDir Path root;

    @Test
    void whatWasAcknowledgedIsNeverSentAgain() throws Exception {
        long seed = 20261218;
        Random random = new Random(seed);
        byte[] dump = dump(30 * Block.RAW, 1);
        int acknowledged = 0;
        try (TransferFixture nodes = new TransferFixture(root)) {
            SetSamples.write(nodes.sent, id(1), dump);
            for (int kill = 0; kill < KILLS; kill++) {
                Process beta = start();
                try {
                    int more = 1 + random.nextInt(8);
                    acknowledged = sendSome(nodes, port(beta), acknowledged, more);
                } finally {
                    beta.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
                    Files.deleteIfExists(root.resolve("port"));
                }
                assertEquals(List.of(), nodes.received.sets(IMC, DATABASE), "seed " + seed);
            }
            nodes.send(nodes.port());
            try (SetContent content = nodes.received.content(IMC, DATABASE, id(1), SOON)) {
                assertArrayEquals(dump, content.readAllBytes());
            }
        }
    }

    /** Sends {@code more} blocks and returns how many are on beta's disk by its own word. */
    private static int sendSome(TransferFixture nodes, int port, int before, int more)
            throws Exception {
        try (Transfer transfer = nodes.begin(port, Optional.empty());
                SetBlocks blocks =
                        nodes.sent.blocks(IMC, DATABASE, id(1), transfer.alreadyThere())) {
            assertTrue(transfer.alreadyThere() >= before, "acknowledged, and gone");
            for (int i = 0; i < more; i++) {
                transfer.send(blocks.next(SOON).orElseThrow());
            }
            long until = System.nanoTime() + SOON.toNanos();
            while (transfer.acknowledged() == transfer.alreadyThere()) {
                assertTrue(System.nanoTime() < until, "no word of durable blocks");
                new CountDownLatch(1).await(10, TimeUnit.MILLISECONDS);
            }
            return transfer.acknowledged();
        }
    }

    private Process start() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TransferFixture.class.getName(),
                        root.toString())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("beta.log").toFile())
                .start();
    }

    private int port(Process beta) throws Exception {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!Files.exists(root.resolve("port"))) {
            assertTrue(
                    !beta.waitFor(20, TimeUnit.MILLISECONDS) && System.nanoTime() < until,
                    () -> "beta did not start: " + log());
        }
        return Integer.parseInt(Files.readString(root.resolve("port")));
    }

    private String log() {
        try {
            return Files.readString(root.resolve("beta.log"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
