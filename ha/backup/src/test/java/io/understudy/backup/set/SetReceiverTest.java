package io.understudy.backup.set;

import static io.understudy.backup.set.SetFolderTest.refused;
import static io.understudy.backup.set.SetSamples.DATABASE;
import static io.understudy.backup.set.SetSamples.IMC;
import static io.understudy.backup.set.SetSamples.dump;
import static io.understudy.backup.set.SetSamples.folder;
import static io.understudy.backup.set.SetSamples.id;
import static io.understudy.backup.set.SetSamples.origin;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.set.SetException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What comes from another node, with cuts at any block. */
class SetReceiverTest {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final int BLOCKS = 6;

    @TempDir Path root;
    private final byte[] dump = dump((BLOCKS - 1) * Block.RAW + 99, 1);
    private SetFolder sender;
    private SetFolder standby;
    private Manifest made;

    @BeforeEach
    void oneSetIsMade() throws IOException {
        sender = folder(root.resolve("sent"), Optional.empty());
        standby = folder(root.resolve("received"), Optional.empty());
        made = SetSamples.write(sender, id(1), dump);
    }

    private void send(SetReceiver to, int until) throws IOException {
        try (SetBlocks blocks = sender.blocks(IMC, DATABASE, id(1), to.blocks())) {
            while (to.blocks() < until) {
                to.add(blocks.next(SOON).orElseThrow());
            }
        }
    }

    private byte[] sealed() throws IOException {
        try (SetBlocks blocks = sender.blocks(IMC, DATABASE, id(1), 0)) {
            return blocks.sealed();
        }
    }

    private SetReceiver receive(SetFolder folder) throws IOException {
        return folder.receive(id(1), origin(), checked -> {});
    }

    @Test
    void aCutSetGoesOnWhereItWasCut() throws IOException {
        for (int cut = 0; cut <= BLOCKS; cut++) {
            try (SetReceiver receiver = receive(standby)) {
                assertEquals(Math.max(0, cut - 1), receiver.blocks());
                send(receiver, cut);
            }
            assertEquals(List.of(), standby.sets(IMC, DATABASE));
        }
        try (SetReceiver receiver = receive(standby)) {
            assertEquals(made, receiver.finish(sealed()));
        }
        try (SetReceiver again = receive(standby)) {
            assertTrue(again.isComplete(), "the answer may have been lost");
            assertEquals(made, again.finish(sealed()));
        }
        assertEquals(List.of(made), standby.sets(IMC, DATABASE));
        assertEquals(made, SetSamples.verify(standby, IMC, DATABASE, id(1)));
    }

    @Test
    void aReaderWaitsForTheNextConnection() throws IOException {
        try (SetReceiver receiver = receive(standby)) {
            send(receiver, 2);
        }
        try (SetContent content = standby.content(IMC, DATABASE, id(1), SOON)) {
            assertEquals(2 * Block.RAW, content.readNBytes(2 * Block.RAW).length);
            try (SetReceiver receiver = receive(standby)) {
                send(receiver, BLOCKS);
                receiver.finish(sealed());
            }
            assertEquals(dump.length - 2 * Block.RAW, content.readAllBytes().length);
            assertEquals(made, content.finish());
        }
    }

    /** The restore of a set that never comes to an end would hold up the next one. */
    @Test
    void whoReadsASetThatIsGivenUpIsToldAfterWhatIsThere() throws IOException {
        try (SetReceiver receiver = receive(standby)) {
            send(receiver, 2);
        }
        try (SetBlocks reader = standby.blocks(IMC, DATABASE, id(1), 0)) {
            standby.giveUp(IMC, DATABASE, id(1));
            assertTrue(reader.next(SOON).isPresent());
            assertTrue(reader.next(SOON).isPresent());
            assertEquals(Kind.UNFINISHED, refused(() -> reader.next(SOON)));
        }
    }

    @Test
    void aNewConnectionEndsTheOneThatMayBeDead() throws IOException {
        try (SetReceiver dead = receive(standby);
                SetReceiver living = receive(standby)) {
            assertEquals(Kind.TAKEN, refused(() -> send(dead, 1)));
            send(living, 1);
        }
    }

    @Test
    void whatIsDurableIsTold() throws Exception {
        BlockingQueue<Integer> told = new LinkedBlockingQueue<>();
        try (SetReceiver receiver = receive(standby)) {
            receiver.whenDurable(told::add);
            send(receiver, 3);
            int durable = 0;
            while (durable < 3) {
                Integer next = told.poll(20, TimeUnit.SECONDS);
                assertTrue(next != null && next >= durable, next + " after " + durable);
                durable = next;
            }
            assertEquals(3, durable);
        }
    }

    /** What a power cut may do to the last blocks; the process starts again elsewhere. */
    @Test
    void damagedBlocksAreSentAgainAfterARestart() throws IOException {
        long seed = 20261218;
        Random random = new Random(seed);
        try (SetReceiver receiver = receive(standby)) {
            send(receiver, BLOCKS - 1);
        }
        for (int round = 0; round < 40; round++) {
            String shown = "seed " + seed + " round " + round;
            Path restarted = root.resolve("restarted" + round);
            SetFolderTest.copy(root.resolve("received"), restarted);
            Path set = restarted.resolve("imc/aclm_db/" + id(1));
            damage(set.resolve(random.nextBoolean() ? "data" : "blocks"), random);
            SetFolder folder = folder(restarted, Optional.empty());
            folder.sweep("");
            try (SetReceiver receiver = receive(folder)) {
                assertTrue(receiver.blocks() < BLOCKS - 1, shown);
                send(receiver, BLOCKS);
                receiver.finish(sealed());
            }
            try (SetContent content = folder.content(IMC, DATABASE, id(1), SOON)) {
                assertArrayEquals(dump, content.readAllBytes(), shown);
            }
        }
    }

    private static void damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int at = random.nextInt(bytes.length);
        if (random.nextBoolean()) {
            bytes[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, bytes);
        } else {
            try (var channel = Files.newByteChannel(file, StandardOpenOption.WRITE)) {
                channel.truncate(at);
            }
        }
    }

    @Test
    void aBlockThatIsNotWhatWasWrittenIsRefused() throws IOException {
        try (SetReceiver receiver = receive(standby);
                SetBlocks blocks = sender.blocks(IMC, DATABASE, id(1), 0)) {
            Block first = blocks.next(SOON).orElseThrow();
            first.bytes()[100] ^= 1;
            assertEquals(Kind.DAMAGED, refused(() -> receiver.add(first)));
            first.bytes()[100] ^= 1;
            receiver.add(first);
            assertEquals(Kind.TRUNCATED, refused(() -> receiver.add(first)), "twice");
            assertEquals(Kind.DAMAGED, refused(() -> receiver.finish(sealed())), "too early");
        }
        assertFalse(Files.exists(root.resolve("received/imc/aclm_db/" + id(1))));
    }
}
