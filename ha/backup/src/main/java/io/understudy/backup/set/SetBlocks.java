package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.text.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The stored blocks of a set in their order, also while it grows. A block's own hash is left to who
 * uses it ({@link SetContent}, {@link SetReceiver#add}); the list of blocks is compared with the
 * seal at the end. For one thread.
 */
public final class SetBlocks implements Closeable {

    private final SetDirectory set;
    private final SetSeal seal;
    private final LongSupplier nanos;
    private final int from;
    private Optional<Growth> growth;
    private Manifest manifest;
    private BlockSource source;
    private int next;
    private boolean ended;

    /**
     * @param from the first block that is wanted
     * @throws SetException if there is no such set, or who made it was killed
     */
    SetBlocks(SetDirectory set, SetSeal seal, LongSupplier nanos, int from) throws IOException {
        this.set = set;
        this.seal = seal;
        this.nanos = nanos;
        this.from = from;
        this.next = from;
        this.growth = Growth.of(set.path());
        if (growth.isEmpty() && set.isSealed()) {
            whole();
        } else if (growth.isEmpty()) {
            growth = Optional.of(comingBack());
        }
    }

    /** Returns the growth of a set that was cut by a kill of this process, if it will go on. */
    private Growth comingBack() throws IOException {
        if (!set.isBegun()) {
            throw new SetException(
                    Kind.MISSING,
                    Phrase.of("heard.copy-no-set", set),
                    Phrase.of("heard.do-listed"));
        }
        if (!set.readBegun(seal).received()) {
            throw unfinished();
        }
        return Growth.awaited(set.path());
    }

    private SetException unfinished() {
        return new SetException(
                Kind.UNFINISHED,
                Phrase.of("heard.copy-given-up", set),
                Phrase.of("heard.do-next-run"));
    }

    private void whole() throws IOException {
        manifest = set.readManifest(seal);
        source().compareSizes(manifest);
    }

    private BlockSource source() throws IOException {
        if (source == null) {
            source = new BlockSource(set);
            for (int i = 0; i < from; i++) {
                source.entry(i);
            }
        }
        return source;
    }

    /**
     * Returns the next block, or empty when the set is whole and has no more.
     *
     * @param limit how long to wait for one that is not there yet
     * @throws SetException {@code STALLED} after the limit (it may be asked for again), {@code
     *     UNFINISHED} if the set was given up
     */
    public Optional<Block> next(Duration limit) throws IOException {
        if (ended) {
            return Optional.empty();
        }
        if (manifest == null) {
            switch (growth.orElseThrow().await(next, limit, nanos)) {
                case THERE -> {
                    return Optional.of(source().read(next++));
                }
                case SEALED -> whole();
                case GIVEN_UP -> throw unfinished();
                case LATE ->
                        throw new SetException(
                                Kind.STALLED,
                                Phrase.of("heard.copy-no-growth", set, limit.toSeconds()),
                                Phrase.of("heard.do-waiting"));
            }
        }
        if (next < manifest.blocks()) {
            return Optional.of(source().read(next++));
        }
        source().compare(manifest);
        ended = true;
        return Optional.empty();
    }

    /** Returns what was sealed; empty while the set grows. */
    public Optional<Manifest> manifest() {
        return Optional.ofNullable(manifest);
    }

    /**
     * Returns the manifest under its seal, for the other node.
     *
     * @throws SetException if the set is not whole yet
     */
    public byte[] sealed() throws IOException {
        return set.sealedManifest();
    }

    @Override
    public void close() throws IOException {
        if (source != null) {
            source.close();
        }
    }
}
