package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * The disk of a simulated host. It can fail before any operation, and loses what was not synced.
 */
final class SimulatedHost {

    /** Ends the step during which the host fails. */
    static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1;

        Crash() {
            super(null, null, false, false);
        }
    }

    private final Random random;
    private final int page;
    final File image;
    final File state;
    final Log redo = new Log();
    int operationsLeft = Integer.MAX_VALUE;
    boolean hasRoom = true;

    /** The mistakes that the simulation has to find. */
    boolean skipsImageSync;

    boolean skipsStateSync;
    boolean losesRedoLog;

    SimulatedHost(Random random, int page) {
        this.random = random;
        this.page = page;
        image = new File();
        state = new File();
    }

    private void operate() {
        if (--operationsLeft < 0) {
            throw new Crash();
        }
    }

    void losePower() {
        image.losePower(page);
        state.losePower(Layout.PAGE / 64);
        redo.collected.clear();
        if (losesRedoLog) {
            redo.committed = List.of();
        }
    }

    /** Returns what sets the disk back to now. */
    Runnable snapshot() {
        byte[] images = image.durable.clone();
        byte[] states = state.durable.clone();
        List<Message> committed = redo.committed;
        return () -> {
            image.durable = images.clone();
            image.visible = images.clone();
            state.durable = states.clone();
            state.visible = states.clone();
            redo.committed = committed;
        };
    }

    final class File implements BlockFile {
        byte[] visible = new byte[0];
        byte[] durable = new byte[0];

        private void losePower(int unit) {
            for (int at = 0; at < durable.length; at += unit) {
                if (random.nextInt(3) > 0) {
                    System.arraycopy(visible, at, durable, at, unit);
                }
            }
            visible = durable.clone();
        }

        @Override
        public void read(long offset, ByteBuffer into) {
            into.put(into.position(), visible, (int) offset, into.remaining());
        }

        @Override
        public void write(long offset, ByteBuffer from) {
            operate();
            from.get(from.position(), visible, (int) offset, from.remaining());
        }

        @Override
        public void sync() {
            operate();
            if (!(this == image ? skipsImageSync : skipsStateSync)) {
                durable = visible.clone();
            }
        }

        @Override
        public void allocate(long size) {
            operate();
            visible = Arrays.copyOf(visible, Math.max(visible.length, (int) size));
            durable = Arrays.copyOf(durable, visible.length);
        }

        @Override
        public void clear() {
            operate();
            visible = new byte[0];
            durable = new byte[0];
        }

        @Override
        public boolean isUnwritten(long offset, int length) {
            return false;
        }
    }

    final class Log implements RedoLog {
        private final List<Message> collected = new ArrayList<>();
        private List<Message> committed = List.of();

        @Override
        public boolean hasRoom(long bytes) {
            return hasRoom;
        }

        @Override
        public void append(Message message) {
            operate();
            collected.add(message);
        }

        @Override
        public void commit() {
            operate();
            committed = List.copyOf(collected);
            collected.clear();
        }

        @Override
        public void discard() {
            collected.clear();
        }

        @Override
        public void replay(Reader reader) throws IOException {
            for (Message message : committed) {
                reader.accept(message);
            }
            operate();
            committed = List.of();
        }
    }
}
