package io.understudy.backup.transfer;

import static io.understudy.backup.set.SetSamples.DATABASE;
import static io.understudy.backup.set.SetSamples.IMC;
import static io.understudy.backup.set.SetSamples.dump;
import static io.understudy.backup.set.SetSamples.id;
import static io.understudy.backup.set.SetSamples.origin;
import static io.understudy.backup.transfer.TransferFixture.BETA;
import static io.understudy.backup.transfer.TransferFixture.SOON;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.set.Block;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetBlocks;
import io.understudy.backup.set.SetContent;
import io.understudy.backup.set.SetSamples;
import io.understudy.backup.set.SetWriter;
import io.understudy.backup.transfer.TransferException.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets between two members, over real sockets. */
class TransferTest {

    private static final int BLOCKS = 12;

    @TempDir Path root;
    private TransferFixture nodes;

    @BeforeEach
    void twoMembers() throws IOException {
        nodes = new TransferFixture(root);
    }

    @AfterEach
    void end() {
        nodes.close();
    }

    @Test
    void aSetArrivesWhileItIsDumped() throws Exception {
        byte[] dump = dump(3 * Block.RAW + 5, 1);
        try (SetWriter writer = nodes.sent.begin(id(1), origin());
                Transfer transfer = nodes.begin(nodes.port(), Optional.empty());
                SetBlocks blocks = nodes.sent.blocks(IMC, DATABASE, id(1), 0)) {
            writer.readFrom(new ByteArrayInputStream(dump, 0, Block.RAW));
            transfer.send(blocks.next(SOON).orElseThrow());
            assertEquals(
                    "arriving " + id(1) + " from alpha", nodes.heard.poll(20, TimeUnit.SECONDS));
            try (SetContent content = nodes.received.content(IMC, DATABASE, id(1), SOON)) {
                assertEquals(Block.RAW, content.readNBytes(Block.RAW).length, "before the rest");
                writer.readFrom(new ByteArrayInputStream(dump, Block.RAW, dump.length - Block.RAW));
                Manifest made = writer.finish(Map.of(), SetSamples.TAKEN);
                for (Optional<Block> next = blocks.next(SOON);
                        next.isPresent();
                        next = blocks.next(SOON)) {
                    transfer.send(next.get());
                }
                transfer.finish(blocks.sealed());
                assertEquals(made, content.finish());
                assertEquals(List.of(made), nodes.received.sets(IMC, DATABASE));
            }
        }
        assertEquals("complete " + id(1) + " from alpha", nodes.heard.poll(20, TimeUnit.SECONDS));
    }

    /** The sender cannot know which of them have come. */
    @Test
    void blocksThatWereOnTheirWayWhenTheStandbyWasKilledAreSentBeforeTheSetIsSealed()
            throws IOException {
        Manifest made = SetSamples.write(nodes.sent, id(1), dump(3 * Block.RAW + 5, 1));
        try (Transfer cut = nodes.begin(nodes.port(), Optional.empty());
                SetBlocks blocks = nodes.sent.blocks(IMC, DATABASE, id(1), 0)) {
            cut.send(blocks.next(Duration.ZERO).orElseThrow());
        }
        try (Transfer later = nodes.begin(nodes.port(), Optional.empty());
                SetBlocks blocks = nodes.sent.blocks(IMC, DATABASE, id(1), later.alreadyThere())) {
            later.send(blocks, () -> false);
            assertEquals(4L * Block.RAW, later.sentBytes());
        }
        assertEquals(List.of(made), nodes.received.sets(IMC, DATABASE));
    }

    @Test
    void afterAnyCutOnlyWhatIsMissingIsSentAgain() throws IOException {
        long seed = 20261218;
        Random random = new Random(seed);
        byte[] dump = dump(BLOCKS * Block.RAW, 1);
        long stored = SetSamples.write(nodes.sent, id(1), dump).storedBytes();
        long block = stored / BLOCKS;
        int cuts = 0;
        try (Relay relay = new Relay(nodes.port())) {
            boolean done = false;
            while (!done) {
                relay.cutAfter(cuts < 15 ? random.nextLong(2 * block) : 2 * stored);
                if (random.nextInt(4) == 0) {
                    relay.lead(nodes.serve());
                }
                try {
                    nodes.send(relay.port());
                    done = true;
                } catch (TransferException e) {
                    cuts++;
                    assertEquals(Kind.CUT, e.kind(), "seed " + seed + ": " + e.getMessage());
                }
            }
            long again = relay.forwarded() - stored;
            assertEquals(15, cuts, "seed " + seed);
            assertTrue(again < cuts * (block + 20_000), again + " bytes again, seed " + seed);
        }
        try (SetContent content = nodes.received.content(IMC, DATABASE, id(1), SOON)) {
            assertArrayEquals(dump, content.readAllBytes());
        }
        assertEquals(0, nodes.send(nodes.port()), "an answer that was lost costs no block");
    }

    @Test
    void whatTheOtherNodeDoesNotWantOrHasNoRoomForIsNotSent() throws IOException {
        TransferException unwanted =
                assertThrows(
                        TransferException.class,
                        () ->
                                Transfer.begin(
                                        nodes.client(nodes.port()),
                                        BETA,
                                        id(1),
                                        origin("other_db"),
                                        1,
                                        Optional.empty(),
                                        System::nanoTime));
        assertEquals(Kind.REFUSED, unwanted.kind());
        assertEquals(
                "beta rejected the transfer: other_db is not restored here.",
                unwanted.getMessage());
        TransferException large =
                assertThrows(
                        TransferException.class,
                        () ->
                                Transfer.begin(
                                        nodes.client(nodes.port()),
                                        BETA,
                                        id(1),
                                        origin(),
                                        nodes.received.usableBytes(),
                                        Optional.empty(),
                                        System::nanoTime));
        assertEquals(Kind.NO_ROOM, large.kind(), large.getMessage());
    }

    @Test
    void aDamagedBlockIsRefusedWithItsReason() throws IOException {
        SetSamples.write(nodes.sent, id(1), dump(2 * Block.RAW, 1));
        try (Transfer transfer = nodes.begin(nodes.port(), Optional.empty());
                SetBlocks blocks = nodes.sent.blocks(IMC, DATABASE, id(1), 0)) {
            Block first = blocks.next(SOON).orElseThrow();
            first.bytes()[77] ^= 1;
            // The refusal may be there before the whole block has been sent.
            TransferException refused =
                    assertThrows(
                            TransferException.class,
                            () -> {
                                transfer.send(first);
                                transfer.finish(blocks.sealed());
                            });
            assertEquals(Kind.REFUSED, refused.kind());
            assertTrue(refused.getMessage().contains("Block 0"), refused.getMessage());
        }
    }

    @Test
    void theLimitSpreadsBytesEvenly() {
        Pace pace = new Pace(Optional.of(8));
        long now = 5;
        long sent = 0;
        while (sent < 10_000_000) {
            int slice = pace.slice(1 << 20);
            now += pace.pause(slice, now);
            sent += slice;
        }
        assertEquals(10.0, now / 1e9, 0.05, "8 megabits are a million bytes per second");
        now += 60_000_000_000L;
        assertEquals(0, pace.pause(Pace.SLICE, now));
        assertTrue(pace.pause(Pace.SLICE, now) > 0, "an idle minute is not saved up");
        assertEquals(0, new Pace(Optional.empty()).pause(1 << 20, 1));
    }
}
