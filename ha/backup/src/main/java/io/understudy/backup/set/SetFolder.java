package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopySetView;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * All sets below one path. Any number of these may be made for a path in a process, but a path
 * belongs to one process. Every method may be called from any thread, and blocks for the disk.
 */
public final class SetFolder {

    /** For so long a set that was cut while it came in is kept, to be continued. */
    private static final Duration RECEIVED_KEPT = Duration.ofDays(3);

    private static final System.Logger LOG = System.getLogger(SetFolder.class.getName());

    private final Path root;
    private final SetSeal seal;
    private final Optional<SetKey> key;
    private final LongSupplier nanos;
    private final BlockFile.Opening opening;
    private final Set<Path> warned = ConcurrentHashMap.newKeySet();

    /**
     * @param root made when the first set is
     * @param seal of this cluster
     * @param key encrypts new sets, and opens those that were encrypted with it
     * @param nanos monotonic clock
     */
    public SetFolder(Path root, SetSeal seal, Optional<SetKey> key, LongSupplier nanos) {
        this(root, seal, key, nanos, BlockFile.Opening.USUAL);
    }

    SetFolder(
            Path root,
            SetSeal seal,
            Optional<SetKey> key,
            LongSupplier nanos,
            BlockFile.Opening opening) {
        this.root = root.toAbsolutePath().normalize();
        this.seal = seal;
        this.key = key;
        this.nanos = nanos;
        this.opening = opening;
    }

    private SetDirectory directory(InstanceName instance, String database, SetId id) {
        return SetDirectory.of(root, instance, database, id);
    }

    /**
     * Begins a set; {@link #sets} does not show it before it is finished. What a killed process
     * left of a set of that name is removed.
     *
     * @throws SetException {@code TAKEN} if it is there or being made, {@code FULL} if the disk is
     */
    public SetWriter begin(SetId id, SetOrigin origin) throws IOException {
        SetDirectory set = directory(origin.instance(), origin.database(), id);
        Optional<Growth> growth = set.isSealed() ? Optional.empty() : Growth.begin(set.path());
        if (growth.isEmpty()) {
            throw taken(set);
        }
        try {
            set.delete();
            return new SetWriter(set, origin, seal, key, growth.get(), opening);
        } catch (IOException e) {
            growth.get().end(Growth.Outlook.GIVEN_UP);
            set.delete();
            throw FullDisk.explain(root, set.toString(), e);
        }
    }

    private static SetException taken(SetDirectory set) {
        return new SetException(
                Kind.TAKEN, Phrase.of("heard.copy-taken", set), Phrase.of("heard.do-another"));
    }

    /**
     * Begins to receive a set, or goes on with the blocks that are there and good. Who received it
     * until now is ended.
     *
     * @param checked told the number of blocks that were looked at, now and then: after a restart
     *     that may take long
     * @throws SetException {@code TAKEN} if it is being made here
     */
    public SetReceiver receive(SetId id, SetOrigin origin, IntConsumer checked) throws IOException {
        SetDirectory set = directory(origin.instance(), origin.database(), id);
        Growth growth = Growth.awaited(set.path());
        if (growth.madeHere()) {
            throw taken(set);
        }
        SetReceiver arriving = new SetReceiver(set, seal, growth);
        growth.receivedBy(arriving);
        try {
            arriving.open(origin, checked, opening);
            return arriving;
        } catch (IOException e) {
            arriving.close();
            throw FullDisk.explain(root, set.toString(), e);
        }
    }

    /**
     * Returns the sets of a database that are whole and sealed, newest first. Blocks are not read:
     * that is done with a restore. What cannot be used is left out and logged once.
     */
    public List<Manifest> sets(InstanceName instance, String database) throws IOException {
        List<Manifest> found = new ArrayList<>();
        Path place = SetDirectory.place(root, instance, database);
        for (String name : names(place)) {
            if (SetId.isValid(name)) {
                SetDirectory set = directory(instance, database, new SetId(name));
                if (set.isSealed()) {
                    sealed(set).ifPresent(found::add);
                }
            }
        }
        found.sort(Comparator.comparing(Manifest::id).reversed());
        return found;
    }

    private Optional<Manifest> sealed(SetDirectory set) {
        try {
            return Optional.of(manifest(set));
        } catch (IOException e) {
            if (warned.add(set.path())) {
                LOG.log(System.Logger.Level.WARNING, "A set is not used: {0}", e.getMessage());
            }
            return Optional.empty();
        }
    }

    private Manifest manifest(SetDirectory set) throws IOException {
        Manifest manifest = set.readManifest(seal);
        try (BlockSource source = new BlockSource(set)) {
            source.compareSizes(manifest);
        }
        return manifest;
    }

    /**
     * Returns what a whole set says of itself. Blocks are not read: that is done with a restore.
     *
     * @throws SetException if there is no such set, or it cannot be used
     */
    public Manifest manifest(InstanceName instance, String database, SetId id) throws IOException {
        return manifest(directory(instance, database, id));
    }

    private static List<String> names(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
                entries.forEach(entry -> names.add(entry.getFileName().toString()));
            } catch (NotDirectoryException e) {
                return List.of();
            }
        }
        return names;
    }

    /**
     * Says where a set comes from, whole or growing.
     *
     * @throws SetException if there is no such set, or it cannot be used
     */
    public SetOrigin origin(InstanceName instance, String database, SetId id) throws IOException {
        SetDirectory set = directory(instance, database, id);
        if (!set.isSealed()) {
            try {
                return set.readBegun(seal).origin();
            } catch (SetException e) {
                if (e.kind() != SetException.Kind.MISSING) {
                    throw e;
                }
                // Sealed just now, or never there: the manifest tells.
            }
        }
        return set.readManifest(seal).origin();
    }

    /**
     * Opens the stored blocks of a set, whole or growing.
     *
     * @param from the first block that is wanted
     * @throws SetException if there is no such set, or it cannot be used
     */
    public SetBlocks blocks(InstanceName instance, String database, SetId id, int from)
            throws IOException {
        return new SetBlocks(directory(instance, database, id), seal, nanos, from);
    }

    /**
     * Opens the dump in a set, whole or growing.
     *
     * @param limit how long to wait for each further block of a growing one
     * @throws SetException if there is no such set, or it cannot be used
     */
    public SetContent content(InstanceName instance, String database, SetId id, Duration limit)
            throws IOException {
        SetBlocks blocks = blocks(instance, database, id, 0);
        try {
            return new SetContent(id, blocks, key, limit);
        } catch (IOException e) {
            blocks.close();
            throw e;
        }
    }

    /**
     * Removes a set and its drill; nothing happens if it is not there.
     *
     * @throws SetException {@code TAKEN} while it is being made here
     */
    public void delete(InstanceName instance, String database, SetId id) throws IOException {
        giveUp(instance, database, id);
        directory(instance, database, id).delete();
    }

    /**
     * Ends the coming in of a set. Who reads it is told after what is there; that stays. Nothing
     * happens if it is whole, or not there.
     *
     * @throws SetException {@code TAKEN} while it is being made here
     */
    public void giveUp(InstanceName instance, String database, SetId id) throws IOException {
        SetDirectory set = directory(instance, database, id);
        Optional<Growth> growth = Growth.of(set.path());
        if (growth.isPresent()) {
            if (growth.get().madeHere()) {
                throw taken(set);
            }
            growth.get().receivedBy(null);
            growth.get().end(Growth.Outlook.GIVEN_UP);
        }
    }

    /**
     * Removes what a killed process left: sets that were made here at once, those that came in when
     * they were not continued for three days. To be called when this process begins.
     *
     * @param generation of this cluster; what another cluster is writing stays
     */
    public void sweep(String generation) throws IOException {
        for (String instance : names(root)) {
            if (InstanceName.isValid(instance)) {
                Path databases = root.resolve(instance);
                for (String database : names(databases)) {
                    sweep(
                            InstanceName.of(instance),
                            database,
                            databases.resolve(database),
                            generation);
                }
            }
        }
    }

    private void sweep(InstanceName instance, String database, Path sets, String generation)
            throws IOException {
        for (String name : names(sets)) {
            if (SetId.isValid(name)) {
                Path path = sets.resolve(name);
                SetDirectory set = new SetDirectory(path, instance, database, new SetId(name));
                if (!set.isSealed() && Growth.of(path).isEmpty() && !isKept(set, generation)) {
                    set.delete();
                }
            }
        }
    }

    private boolean isKept(SetDirectory set, String generation) throws IOException {
        try {
            SetDirectory.Begun begun = set.readBegun(seal);
            return !begun.origin().generation().equals(generation)
                    || (begun.received() && set.idle().compareTo(RECEIVED_KEPT) < 0);
        } catch (SetException e) {
            return e.kind() == Kind.OTHER_CLUSTER;
        }
    }

    /** Keeps the newest drill of a set beside it. */
    public void drilled(InstanceName instance, String database, SetId id, CopySetView.Drill drill)
            throws IOException {
        directory(instance, database, id).writeDrill(seal, drill);
    }

    /** Returns the newest drill of a set. */
    public Optional<CopySetView.Drill> drill(InstanceName instance, String database, SetId id)
            throws IOException {
        return directory(instance, database, id).readDrill(seal);
    }

    /** Returns how much room is left for sets. */
    public long usableBytes() throws IOException {
        return usableBytes(root);
    }

    /** Returns how much room there is for what is made at a path, which need not be there. */
    public static long usableBytes(Path path) throws IOException {
        Path existing = path;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        return Files.getFileStore(existing).getUsableSpace();
    }
}
