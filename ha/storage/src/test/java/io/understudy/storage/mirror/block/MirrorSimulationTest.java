package io.understudy.storage.mirror.block;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the real protocol between two simulated hosts, which crash before any operation of their
 * disks. The ledger is a flag. The writer numbers its writes, so each block tells its age.
 */
class MirrorSimulationTest {

    private static final int SEEDS = Integer.getInteger("understudy.mirror-seeds", 600);
    private static final int STEPS = 1_500;
    private static final int BLOCK = Integer.BYTES;
    private static final Layout LAYOUT = new Layout(2 * BLOCK, 8);

    /** What is wrong with the hosts or the node. */
    enum Mistake {
        NONE,
        STANDBY_SKIPS_ITS_SYNC,
        MARKS_ARE_NOT_SYNCED,
        CATCH_UP_IS_NOT_ATOMIC,
        FLUSH_DOES_NOT_WAIT
    }

    @Test
    void nothingAcknowledgedIsLostAndEachCopyHoldsAStateThatThePrimaryHad() throws Exception {
        int failovers = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            failovers += new Run(seed, Mistake.NONE).run();
        }
        assertTrue(failovers > SEEDS / 3, "only " + failovers + " failovers");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aMistakeIsFound(Mistake mistake) {
        assertThrows(
                Throwable.class,
                () -> {
                    for (int seed = 0; seed < SEEDS; seed++) {
                        new Run(seed, mistake).run();
                    }
                });
    }

    private static final class Wire implements Link {
        final Queue<Message> queue = new ArrayDeque<>();

        @Override
        public void send(Message message) {
            ByteBuffer data = ByteBuffer.allocate(message.data().limit());
            queue.add(
                    new Message(
                            message.type(),
                            message.number(),
                            data.put(0, message.data(), 0, data.limit())));
        }
    }

    /** A flush, and the number of the last write before it. */
    private record Flush(long ticket, int write) {}

    private static final class Run {
        private final int seed;
        private final Random random;
        private final Mistake mistake;
        private final SimulatedHost[] hosts;
        private final Copy[] copies = new Copy[2];
        private final ByteBuffer chunk = ByteBuffer.allocate(LAYOUT.chunk());
        private int active;
        private long epoch;
        private Primary primary;
        private Session session;
        private Standby standby;
        private Wire down;
        private Wire up;
        private boolean inSync;

        /** Whether the standby has caught up in this tenure, so that its image can be judged. */
        private boolean trusted;

        private long joining;
        private int failovers;
        private Runnable revert;

        /** This tenure's image at its start, and its writes as pairs of block and number. */
        private int[] base;

        private final List<int[]> writes = new ArrayList<>();
        private final List<Integer> barriers = new ArrayList<>();
        private final Queue<Flush> flushes = new ArrayDeque<>();
        private int acknowledged;
        private int lastWrite;

        Run(int seed, Mistake mistake) {
            this.seed = seed;
            this.mistake = mistake;
            random = new Random(seed);
            hosts =
                    new SimulatedHost[] {
                        new SimulatedHost(random, BLOCK), new SimulatedHost(random, BLOCK)
                    };
            hosts[1].skipsImageSync = mistake == Mistake.STANDBY_SKIPS_ITS_SYNC;
            hosts[1].skipsStateSync = mistake == Mistake.MARKS_ARE_NOT_SYNCED;
            hosts[1].losesRedoLog = mistake == Mistake.CATCH_UP_IS_NOT_ATOMIC;
        }

        int run() throws Exception {
            open(0);
            open(1);
            copies[0].update(any -> CopyState.first(7, 0));
            copies[0].grow(6 * LAYOUT.region());
            promote(0);
            for (int step = 0; step < STEPS; step++) {
                try {
                    step();
                } catch (SimulatedHost.Crash crash) {
                    crash(hosts[active].operationsLeft < 0 ? active : 1 - active);
                }
            }
            hosts[0].operationsLeft = Integer.MAX_VALUE;
            hosts[1].operationsLeft = Integer.MAX_VALUE;
            connect();
            settle();
            return failovers;
        }

        private void open(int host) throws Exception {
            hosts[host].operationsLeft =
                    random.nextInt(8) == 0 ? random.nextInt(20) : Integer.MAX_VALUE;
            try {
                copies[host] =
                        new Copy(
                                LAYOUT,
                                hosts[host].image,
                                hosts[host].state,
                                hosts[host].redo,
                                MessageDigest.getInstance("MD5"));
            } catch (SimulatedHost.Crash again) {
                hosts[host].losePower();
                open(host);
            }
            hosts[host].operationsLeft = Integer.MAX_VALUE;
        }

        private void step() throws Exception {
            int choice = random.nextInt(1_000);
            if (choice < 150) {
                for (int count = random.nextInt(40) == 0 ? 40 : 1; count > 0; count--) {
                    write();
                }
            } else if (choice < 210) {
                flushes.add(new Flush(primary.flush(), lastWrite));
                barriers.add(lastWrite);
            } else if (choice < 900) {
                for (int count = 1 + random.nextInt(4); count > 0; count--) {
                    exchange(random.nextInt(3));
                }
            } else if (choice < 940) {
                decide();
            } else if (choice < 975 && session != null) {
                session.requestCheckpoint(random.nextInt(2));
            } else if (choice < 985 && standby == null) {
                connect();
            } else if (choice >= 985) {
                disturb();
            }
            while (!flushes.isEmpty()
                    && (primary.isSafe(flushes.peek().ticket())
                            || mistake == Mistake.FLUSH_DOES_NOT_WAIT)) {
                acknowledged = flushes.poll().write();
            }
        }

        private void write() throws IOException {
            int block = random.nextInt((int) primary.size() / BLOCK);
            writes.add(new int[] {block, ++lastWrite});
            primary.write((long) block * BLOCK, ByteBuffer.allocate(BLOCK).putInt(0, lastWrite));
        }

        private boolean exchange(int who) throws IOException {
            if (standby == null
                    || (who == 0 && down.queue.isEmpty())
                    || (who == 1 && up.queue.isEmpty())) {
                return false;
            }
            if (who == 0) {
                standby.receive(down.queue.poll());
            } else if (who == 1 && session == null) {
                session = primary.attach(down, up.queue.poll());
            } else if (who == 1) {
                session.receive(up.queue.poll());
            } else {
                return session != null && session.step(chunk);
            }
            return true;
        }

        private void settle() throws IOException {
            boolean busy = true;
            while (busy) {
                busy = exchange(0) || exchange(1) || exchange(2);
            }
            assertTrue(session.isAttached(), "seed " + seed);
            int size = (int) primary.size();
            assertTrue(
                    Arrays.equals(hosts[0].image.visible, 0, size, hosts[1].image.visible, 0, size),
                    "seed " + seed);
        }

        /**
         * The node: it records a standby only after a confirmed flush, and relaxes only after the
         * record.
         */
        private void decide() throws IOException {
            if (session == null || !session.isAttached()) {
                if (random.nextInt(4) == 0) {
                    inSync = false;
                    joining = 0;
                    primary.setSynchronous(false);
                }
            } else if (joining != 0) {
                inSync |= primary.isConfirmed(joining);
                trusted |= inSync;
            } else {
                primary.setSynchronous(true);
                joining = primary.flush();
            }
        }

        private void disconnect() {
            primary.detach();
            session = null;
            standby = null;
        }

        private void connect() throws IOException {
            disconnect();
            down = new Wire();
            up = new Wire();
            standby = new Standby(copies[1 - active], up, epoch, true);
        }

        private void disturb() throws Exception {
            SimulatedHost other = hosts[1 - active];
            switch (random.nextInt(8)) {
                case 0 -> disconnect();
                case 1 -> primary.grow(primary.size() + LAYOUT.region());
                case 2 -> other.hasRoom = random.nextInt(3) > 0;
                case 3 -> revert = other.snapshot();
                case 4 -> {
                    if (revert != null && !inSync && joining == 0) {
                        disconnect();
                        revert.run();
                        open(1 - active);
                        trusted = false;
                    }
                }
                default -> hosts[random.nextInt(2)].operationsLeft = random.nextInt(30);
            }
        }

        private void crash(int host) throws Exception {
            disconnect();
            for (int one = 0; one < 2; one++) {
                hosts[one].operationsLeft = Integer.MAX_VALUE;
                if (one == host || (host == active && random.nextBoolean())) {
                    // Otherwise only the process is killed.
                    if (random.nextInt(4) > 0) {
                        hosts[one].losePower();
                    }
                    open(one);
                }
            }
            boolean usable = copies[1 - active].state().usable();
            if (trusted && usable) {
                check(1 - active, inSync ? acknowledged : 0);
            }
            if (host == active) {
                check(active, acknowledged);
                boolean moves = inSync && usable;
                failovers += moves ? 1 : 0;
                promote(moves ? 1 - active : active);
            }
        }

        private int[] blocks(int host) {
            int[] blocks = new int[hosts[host].image.visible.length / BLOCK];
            ByteBuffer.wrap(hosts[host].image.visible).asIntBuffer().get(blocks);
            return blocks;
        }

        /**
         * An image has every write up to the last flush before its newest one, and all that are
         * required.
         */
        private void check(int host, int required) {
            int[] image = blocks(host);
            int newest = Arrays.stream(image).max().orElse(0);
            int complete =
                    Math.max(
                            required,
                            barriers.stream().filter(write -> write < newest).reduce(0, Math::max));
            int[] least = Arrays.copyOf(base, Math.max(base.length, (int) primary.size() / BLOCK));
            writes.stream()
                    .filter(write -> write[1] <= complete)
                    .forEach(write -> least[write[0]] = write[1]);
            for (int block = 0; block < least.length; block++) {
                int[] found = {block, block < image.length ? image[block] : 0};
                assertTrue(
                        found[1] == least[block]
                                || (found[1] > complete
                                        && writes.stream()
                                                .anyMatch(write -> Arrays.equals(write, found))),
                        () -> "seed " + seed + ": block and write " + Arrays.toString(found));
            }
        }

        private void promote(int host) throws IOException {
            active = host;
            primary = new Primary(copies[host], ++epoch, () -> random.nextLong() | 1);
            base = blocks(host);
            writes.clear();
            barriers.clear();
            flushes.clear();
            acknowledged = 0;
            inSync = false;
            trusted = false;
            joining = 0;
            revert = null;
        }
    }
}
