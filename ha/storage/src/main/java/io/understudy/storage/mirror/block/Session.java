package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The primary's side of one connection: it finds the chunks that differ, sends them, and then
 * streams each write. A large catch-up is committed before the streaming begins and followed by a
 * smaller one, so that writers never wait for much of it.
 *
 * <p>One thread calls {@link #step}, and another {@link #receive}, which never touches the disk.
 */
public final class Session {

    /** So many chunks are sent and applied while writers wait for the link. */
    private static final int FEW_CHUNKS = 16;

    /** After these, writers are slowed down rather than chased. */
    private static final int MAX_PASSES = 4;

    private static final int MAX_CATCH_UPS = 4;

    private enum Phase {
        COMPARING,
        COPYING,
        /** Streams already, and sends the last chunks. */
        FINISHING,
        FOLLOWED
    }

    /**
     * A checkpoint that the standby has not confirmed yet.
     *
     * @param keptSince the regions that were written since this round stay marked
     */
    private record Proposal(CopyState state, long keptSince) {}

    private final Primary primary;
    private final Copy copy;
    private final Layout layout;
    private final Link link;

    /** The chunks that the standby may lack. Also the lock of the order on the link. */
    private final BitSet dirty = new BitSet();

    private boolean live;
    private volatile boolean streaming;
    private volatile boolean attached;
    private volatile Optional<byte[]> theirHashes = Optional.empty();
    private volatile long answeredPosition;
    private final AtomicLong checkpointWanted = new AtomicLong(-1);
    private volatile long checkpointedWrites;
    private volatile int percent;

    private Phase phase = Phase.COMPARING;
    private BitSet regions = new BitSet();
    private int regionCount;
    private long theirPosition;
    private Optional<byte[]> ownHashes = Optional.empty();
    private BitSet pass = new BitSet();
    private int passes;
    private int catchUps;
    private long sentChunks;
    private long proposedWrites;
    private Optional<Proposal> proposal = Optional.empty();

    Session(Primary primary, Copy copy, Link link) {
        this.primary = primary;
        this.copy = copy;
        this.layout = copy.layout();
        this.link = link;
    }

    void begin(CopyState standby) {
        CopyState own;
        // A writer that is marking has not looked for a session yet.
        synchronized (copy) {
            own = copy.state();
        }
        regions = (BitSet) own.marks().clone();
        regions.or(standby.marks());
        if (!own.hasCheckpointOf(standby)) {
            regions.set(0, layout.regionOf(own.size()));
        }
        regionCount = regions.cardinality();
        theirPosition = standby.position();
    }

    Link link() {
        return link;
    }

    /** Returns whether the standby has caught up, and gets each write. */
    public boolean isAttached() {
        return attached;
    }

    /** Returns whether writers wait if the link does. */
    public boolean isStreaming() {
        return streaming;
    }

    /** Returns how far the first catch-up is. */
    public int percent() {
        return percent;
    }

    /** Returns how many of the primary's writes the last confirmed checkpoint has. */
    public long checkpointedWrites() {
        return checkpointedWrites;
    }

    /** Asks for a checkpoint, after which only the regions of so many rounds stay marked. */
    public void requestCheckpoint(long keptRounds) {
        checkpointWanted.set(keptRounds);
    }

    void forward(long offset, ByteBuffer data) {
        synchronized (dirty) {
            if (streaming) {
                link.send(new Message(Message.Type.WRITE, offset, data));
            } else {
                dirty.set(layout.chunkOf(offset), layout.chunkOf(offset + data.limit() - 1) + 1);
            }
        }
    }

    /** During a catch-up, its checkpoint confirms the flush. */
    void flush(long writes) {
        synchronized (dirty) {
            if (live) {
                link.send(new Message(Message.Type.FLUSH, writes));
            }
        }
    }

    /** Takes the standby's answer; a {@link #step} may be possible then. */
    public void receive(Message message) throws ProtocolException {
        switch (message.type()) {
            case FLUSHED -> primary.confirm(message.number());
            case CHECKPOINTED -> answeredPosition = message.number();
            case HASHES -> {
                byte[] hashes = new byte[layout.chunksPerRegion() * Copy.HASH_BYTES];
                message.data().get(0, hashes);
                theirHashes = Optional.of(hashes);
            }
            case PONG -> {}
            default -> throw new ProtocolException(message.type() + " from the standby");
        }
    }

    /**
     * Does a bounded piece of work.
     *
     * @param buffer of one chunk
     * @return false if there is none before the next answer or request
     */
    public boolean step(ByteBuffer buffer) throws IOException {
        if (phase == Phase.COMPARING) {
            return compare();
        }
        if (phase != Phase.FOLLOWED && !pass.isEmpty()) {
            sendChunk(buffer);
        } else if (phase == Phase.FINISHING) {
            finish();
        } else if (proposal.isPresent()) {
            return confirm();
        } else if (phase == Phase.COPYING) {
            nextPass();
        } else {
            long keptRounds = checkpointWanted.getAndSet(-1);
            if (keptRounds < 0) {
                return false;
            }
            propose(keptRounds);
            sendCheckpoint(true);
        }
        return true;
    }

    private boolean compare() throws IOException {
        int region = regions.nextSetBit(0);
        if (region < 0) {
            phase = Phase.COPYING;
        } else if (ownHashes.isEmpty()) {
            link.send(new Message(Message.Type.COMPARE, region));
            ownHashes = Optional.of(copy.hashes(region));
        } else if (theirHashes.isEmpty()) {
            return false;
        } else {
            synchronized (dirty) {
                for (int chunk = 0; chunk < layout.chunksPerRegion(); chunk++) {
                    int from = chunk * Copy.HASH_BYTES;
                    int to = from + Copy.HASH_BYTES;
                    if (!Arrays.equals(ownHashes.get(), from, to, theirHashes.get(), from, to)) {
                        dirty.set(region * layout.chunksPerRegion() + chunk);
                    }
                }
            }
            ownHashes = Optional.empty();
            theirHashes = Optional.empty();
            regions.clear(region);
            percent = 50 - 50 * regions.cardinality() / regionCount;
        }
        return true;
    }

    private void nextPass() throws IOException {
        int waiting;
        synchronized (dirty) {
            waiting = dirty.cardinality();
        }
        if (passes++ == 0) {
            link.send(new Message(Message.Type.BEGIN, (long) waiting * layout.chunk()));
        }
        boolean last = waiting <= FEW_CHUNKS || passes > MAX_PASSES;
        if (last) {
            propose(0);
            phase = Phase.FINISHING;
        }
        synchronized (dirty) {
            streaming = last;
            pass = (BitSet) dirty.clone();
            dirty.clear();
        }
    }

    private void sendChunk(ByteBuffer buffer) throws IOException {
        int chunk = pass.nextSetBit(0);
        long offset = (long) chunk * layout.chunk();
        copy.ranges()
                .hold(
                        offset,
                        layout.chunk(),
                        false,
                        () -> {
                            copy.read(offset, buffer.clear());
                            link.send(new Message(Message.Type.WRITE, offset, buffer));
                        });
        pass.clear(chunk);
        sentChunks++;
        percent =
                Math.max(percent, 50 + (int) (49 * sentChunks / (sentChunks + pass.cardinality())));
    }

    private void finish() {
        boolean last = sentChunks <= FEW_CHUNKS || ++catchUps >= MAX_CATCH_UPS;
        sendCheckpoint(last);
        phase = last ? Phase.FOLLOWED : Phase.COPYING;
        passes = 0;
        sentChunks = 0;
    }

    private void propose(long keptRounds) throws IOException {
        long round = copy.ranges().nextRound();
        primary.syncUpTo(primary.written());
        long name = primary.nextName();
        copy.update(
                now ->
                        now.naming(now.shared(), name)
                                .at(Math.max(now.position(), theirPosition) + 1, now.confirmed()));
        proposal = Optional.of(new Proposal(copy.state(), round - keptRounds));
    }

    private void sendCheckpoint(boolean thenLive) {
        Proposal sent = proposal.orElseThrow();
        ByteBuffer state =
                sent.state().marked(copy.ranges().writtenSince(sent.keptSince())).bytes();
        synchronized (dirty) {
            proposedWrites = primary.written();
            link.send(new Message(Message.Type.CHECKPOINT, proposedWrites, state));
            streaming = thenLive;
            live = thenLive;
        }
    }

    private boolean confirm() throws IOException {
        Proposal sent = proposal.orElseThrow();
        if (answeredPosition < sent.state().position()) {
            return false;
        }
        copy.update(
                now ->
                        now.keeping(copy.ranges().writtenSince(sent.keptSince()))
                                .naming(sent.state().proposed(), 0)
                                .at(now.position(), sent.state().position()));
        proposal = Optional.empty();
        checkpointedWrites = proposedWrites;
        attached = phase == Phase.FOLLOWED;
        return true;
    }
}
