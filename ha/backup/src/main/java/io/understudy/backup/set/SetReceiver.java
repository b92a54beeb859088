package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.text.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.function.IntConsumer;

/** A set that comes from another node. For one thread; {@link #close} for any. */
public final class SetReceiver implements Closeable {

    private final SetDirectory set;
    private final SetSeal seal;
    private final Growth growth;
    private final MessageDigest sha256 = NativeCrypto.sha256();
    private BlockFile file;
    private Flusher flusher;
    private Manifest whole;
    private boolean closed;

    SetReceiver(SetDirectory set, SetSeal seal, Growth growth) {
        this.set = set;
        this.seal = seal;
        this.growth = growth;
    }

    /** Looks at what is there and takes it over. */
    synchronized void open(SetOrigin origin, IntConsumer checked, BlockFile.Opening opening)
            throws IOException {
        check();
        if (set.isSealed()) {
            whole = set.readManifest(seal);
            growth.end(Growth.Outlook.SEALED);
            return;
        }
        if (!isOf(origin)) {
            set.delete();
            set.make();
            set.writeBegun(seal, new SetDirectory.Begun(origin, true));
        }
        file = new BlockFile(set, opening);
        file.resume(growth.blocks(), checked);
        growth.grown(file.blocks());
    }

    private boolean isOf(SetOrigin origin) throws IOException {
        if (!set.isBegun()) {
            return false;
        }
        try {
            return set.readBegun(seal).equals(new SetDirectory.Begun(origin, true));
        } catch (SetException e) {
            System.getLogger(SetReceiver.class.getName())
                    .log(System.Logger.Level.INFO, "{0} restarts: {1}", set, e.getMessage());
            return false;
        }
    }

    /** Returns how many blocks are there and good: the next one has this number. */
    public synchronized int blocks() {
        return whole != null ? whole.blocks() : file.blocks();
    }

    /** Returns whether the set is whole already, as after an answer that was lost. */
    public synchronized boolean isComplete() {
        return whole != null;
    }

    /** Returns what is stored of it already. */
    public synchronized long storedBytes() {
        return whole != null ? whole.storedBytes() : file.storedBytes();
    }

    /**
     * Has {@code listener} told how many blocks are durable, whenever that has changed, on a thread
     * of this receiver's own. To be called once, before the first block.
     */
    public synchronized void whenDurable(IntConsumer listener) {
        if (whole == null) {
            flusher = new Flusher(set.id(), file, listener);
        }
    }

    /**
     * Appends a block after comparing its SHA-256.
     *
     * @throws SetException if it is not the one that is due, or damaged, or the disk is full
     */
    public synchronized void add(Block block) throws IOException {
        check();
        BlockDecoder.check(set.id().text(), block, sha256);
        file.append(block);
        if (flusher != null) {
            flusher.appended();
        }
        growth.grown(file.blocks());
    }

    private void check() throws IOException {
        if (closed || whole != null) {
            throw new SetException(
                    Kind.TAKEN,
                    Phrase.of("heard.copy-received", set),
                    Phrase.of("heard.do-sender"));
        }
    }

    /**
     * Makes the set visible if it is the one that was sealed, to the last byte; on return it is on
     * the disk. May be repeated.
     *
     * @param sealed the manifest as {@link SetBlocks#sealed} gives it at the other node
     * @throws SetException if seal or blocks are not right; then nothing of the set is kept
     */
    public synchronized Manifest finish(byte[] sealed) throws IOException {
        Manifest manifest = set.manifest(seal, sealed);
        if (whole != null) {
            return same(manifest);
        }
        check();
        if (flusher != null) {
            flusher.close();
            flusher = null;
        }
        file.force();
        boolean same =
                file.blocks() == manifest.blocks()
                        && file.rawBytes() == manifest.rawBytes()
                        && file.storedBytes() == manifest.storedBytes()
                        && file.hash().equals(manifest.blocksHash());
        if (!same) {
            close();
            growth.end(Growth.Outlook.GIVEN_UP);
            set.delete();
            throw notSealed();
        }
        set.writeManifest(sealed);
        whole = manifest;
        growth.end(Growth.Outlook.SEALED);
        return manifest;
    }

    private Manifest same(Manifest manifest) throws SetException {
        if (!manifest.equals(whole)) {
            throw notSealed();
        }
        return whole;
    }

    private SetException notSealed() {
        return new SetException(
                Kind.DAMAGED,
                Phrase.of("heard.copy-came-damaged", set),
                Phrase.of("heard.do-disks"));
    }

    /** Ends receiving; what is there stays, to be continued. */
    @Override
    public synchronized void close() throws IOException {
        boolean open = !closed && file != null;
        closed = true;
        if (open) {
            try {
                if (flusher != null) {
                    flusher.close();
                }
            } finally {
                file.close();
            }
        }
    }
}
