package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The ranges of an image that are being written, and the regions that were written lately. Of two
 * overlapping writes, the second waits. Thread-safe.
 */
final class ActiveRanges {

    private final Layout layout;
    private final List<Held> held = new ArrayList<>();

    /** The round in which each region was last written. */
    private final Map<Integer, Long> rounds = new HashMap<>();

    private long round;

    ActiveRanges(Layout layout) {
        this.layout = layout;
    }

    private record Held(long from, long to, boolean writes) {}

    /** What is done with a range. */
    interface Work {
        void run() throws IOException;
    }

    /**
     * Has a range for this thread alone while it works.
     *
     * @param writes whether that counts as a write of the primary
     */
    void hold(long offset, long length, boolean writes, Work work) throws IOException {
        Held range = new Held(offset, offset + length, writes);
        enter(range);
        try {
            work.run();
        } finally {
            leave(range);
        }
    }

    void holdAll(Work work) throws IOException {
        hold(0, Long.MAX_VALUE, false, work);
    }

    private synchronized void enter(Held range) throws InterruptedIOException {
        while (overlaps(range.from, range.to)) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        held.add(range);
    }

    private boolean overlaps(long from, long to) {
        for (Held other : held) {
            if (other.from < to && from < other.to) {
                return true;
            }
        }
        return false;
    }

    private synchronized void leave(Held range) {
        held.removeIf(other -> other.from == range.from);
        touch(range);
        notifyAll();
    }

    private void touch(Held range) {
        if (range.writes) {
            rounds.put(layout.regionOf(range.from), round);
            rounds.put(layout.regionOf(range.to - 1), round);
        }
    }

    /** Begins a round, and returns its number. */
    synchronized long nextRound() {
        return ++round;
    }

    /** Returns the regions that are being written, or were in this round or a later one. */
    synchronized BitSet writtenSince(long first) {
        held.forEach(this::touch);
        BitSet regions = new BitSet();
        rounds.forEach((region, last) -> regions.set(region, last >= first));
        return regions;
    }
}
