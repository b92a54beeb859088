package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopySetView;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.storage.snapshot.DatabaseFileName;
import io.understudy.text.Phrase;
import io.understudy.text.Phrased;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The directory of one set, {@code ROOT/INSTANCE/DATABASE/ID}, and its files: {@code begun} until
 * it is sealed, {@code manifest} from then on, {@code blocks} with an entry for each block, {@code
 * data} with the blocks one after another, and {@code drill}.
 *
 * @param path made of names that were checked
 */
record SetDirectory(Path path, InstanceName instance, String database, SetId id)
        implements Phrased {

    /**
     * The beginning of a set, which stands there until it is sealed.
     *
     * @param origin where it comes from
     * @param received whether it comes from another node, and may be continued after a kill
     */
    record Begun(SetOrigin origin, boolean received) {}

    private static final String MANIFEST = "manifest";
    private static final String BEGUN = "begun";
    private static final String DRILL = "drill";

    static SetDirectory of(Path root, InstanceName instance, String database, SetId id) {
        return new SetDirectory(
                place(root, instance, database).resolve(id.text()), instance, database, id);
    }

    /** Returns where the sets of a database are. */
    static Path place(Path root, InstanceName instance, String database) {
        return root.resolve(instance.value())
                .resolve(DatabaseFileName.of(SetOrigin.checkDatabase(database)));
    }

    Path data() {
        return path.resolve("data");
    }

    Path index() {
        return path.resolve("blocks");
    }

    /** Makes it, durably, for the account of this process only. */
    void make() throws IOException {
        Path existing = path;
        while (!Files.isDirectory(existing)) {
            existing = existing.getParent();
        }
        Files.createDirectories(path, PrivateFiles.NEW_DIRECTORY);
        for (Path made = path; !made.equals(existing); made = made.getParent()) {
            DurableFile.syncDirectory(made.getParent());
        }
    }

    /** Removes it, the seal first: what is left by a kill in between is no set. */
    void delete() throws IOException {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (Files.deleteIfExists(path.resolve(MANIFEST))) {
            DurableFile.syncDirectory(path);
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(path);
    }

    boolean isSealed() {
        return Files.exists(path.resolve(MANIFEST));
    }

    boolean isBegun() {
        return Files.exists(path.resolve(BEGUN));
    }

    void writeBegun(SetSeal seal, Begun begun) throws IOException {
        write(BEGUN, seal.seal(BEGUN, PeerJson.write(begun)));
    }

    Begun readBegun(SetSeal seal) throws IOException {
        return read(BEGUN, seal, Begun.class);
    }

    void writeDrill(SetSeal seal, CopySetView.Drill drill) throws IOException {
        write(DRILL, seal.seal(DRILL, PeerJson.write(drill)));
    }

    Optional<CopySetView.Drill> readDrill(SetSeal seal) throws IOException {
        return Files.exists(path.resolve(DRILL))
                ? Optional.of(read(DRILL, seal, CopySetView.Drill.class))
                : Optional.empty();
    }

    /** Returns for how long nothing was written here, by the clock of the file system itself. */
    Duration idle() throws IOException {
        Path probe = path.resolve("clock");
        Files.write(probe, new byte[0]);
        Instant now = Files.getLastModifiedTime(probe).toInstant();
        Files.delete(probe);
        Path newest = Files.exists(index()) ? index() : path.resolve(BEGUN);
        return Duration.between(Files.getLastModifiedTime(newest).toInstant(), now);
    }

    /** Makes the set visible: the one step after which it is whole. */
    void writeManifest(byte[] sealed) throws IOException {
        write(MANIFEST, sealed);
        Files.deleteIfExists(path.resolve(BEGUN));
    }

    /** Returns the manifest's file, unread. */
    byte[] sealedManifest() throws IOException {
        return bytes(MANIFEST);
    }

    /** Reads the manifest and whether it belongs here. */
    Manifest readManifest(SetSeal seal) throws IOException {
        return manifest(seal, sealedManifest());
    }

    /** Reads a manifest that is to belong here. */
    Manifest manifest(SetSeal seal, byte[] sealed) throws SetException {
        Manifest manifest = parse(MANIFEST, seal, sealed, Manifest.class);
        SetOrigin origin = manifest.origin();
        if (!manifest.id().equals(id)
                || !origin.instance().equals(instance)
                || !origin.database().equals(database)) {
            throw new SetException(
                    Kind.MISPLACED,
                    Phrase.of(
                            "heard.copy-misplaced",
                            this,
                            manifest.id(),
                            origin.database(),
                            origin.instance()),
                    Phrase.of("heard.do-put-back"));
        }
        return manifest;
    }

    /** Returns how a manifest is written and sealed. */
    static byte[] seal(SetSeal seal, Manifest manifest) {
        return seal.seal(MANIFEST, PeerJson.write(manifest));
    }

    private void write(String name, byte[] sealed) throws IOException {
        DurableFile.replace(path.resolve(name), sealed);
    }

    private <T> T read(String name, SetSeal seal, Class<T> type) throws IOException {
        return parse(name, seal, bytes(name), type);
    }

    private <T> T parse(String name, SetSeal seal, byte[] sealed, Class<T> type)
            throws SetException {
        Phrase what = Phrase.of("backup.file-of-set", name, this);
        byte[] text = seal.open(name, sealed, what);
        try {
            return PeerJson.read(text, type);
        } catch (IOException | RuntimeException e) {
            throw new SetException(
                    Kind.OTHER_VERSION,
                    Phrase.of("heard.copy-unreadable", what),
                    Phrase.of("heard.do-same-version"),
                    e);
        }
    }

    private byte[] bytes(String name) throws IOException {
        try (InputStream in = Files.newInputStream(path.resolve(name))) {
            byte[] bytes = in.readNBytes(SetSeal.LONGEST + 1);
            if (bytes.length > SetSeal.LONGEST) {
                throw new SetException(
                        Kind.ALTERED,
                        Phrase.of("heard.copy-long-file", name, this),
                        Phrase.of("heard.do-who-writes"));
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new SetException(
                    Kind.MISSING,
                    Phrase.of("heard.copy-no-set", this),
                    Phrase.of("heard.do-listed"),
                    e);
        }
    }

    @Override
    public String toString() {
        return phrase().toString();
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("heard.copy-set", id, database, instance);
    }
}
