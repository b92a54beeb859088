package io.understudy.aaa.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.UserLimit;
import io.understudy.aaa.policy.UserTable;
import io.understudy.json.Json;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.part.store.SealedSecrets;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * The last snapshot on this host's disk, from which a server starts without waiting for a database.
 * The file is a series of deltas, the first of which has everything. A change appends one; a delta
 * that a crash cut short is ignored. The file is rewritten once it has grown too much.
 */
final class SavedPolicy {

    private static final System.Logger LOG = System.getLogger(SavedPolicy.class.getName());
    private static final byte[] FORMAT =
            "understudy policy 2\n".getBytes(StandardCharsets.US_ASCII);
    private static final long MAX_GROWTH_BYTES = 4 << 20;

    /** Earlier releases wrote one JSON document, which has to be decrypted in memory. */
    private static final long MAX_LEGACY_BYTES = 256 << 20;

    private final Path file;
    private final Optional<SealedSecrets> secrets;
    private final UserLimit limit;

    /** What the file holds; null if nothing may be appended to it. */
    private PolicySnapshot stored;

    private long firstDeltaBytes;

    /**
     * Precedes the removed names and the changed users of a delta.
     *
     * @param shared null if unchanged
     * @param overflow the marks of users past the limit; null except in the first delta
     */
    record Header(
            ChangeLog.Position position,
            PolicySnapshot.Shared shared,
            String overflow,
            int removed,
            int changed) {}

    SavedPolicy(Path file, Optional<SealedSecrets> secrets, UserLimit limit) {
        this.file = file;
        this.secrets = secrets;
        this.limit = limit;
    }

    /** Makes a snapshot durable. After a failure, the file still yields the previous one. */
    void write(PolicySnapshot snapshot) throws IOException {
        PolicySnapshot base = stored;
        stored = null;
        if (base != null
                && Files.exists(file)
                && Files.size(file) < firstDeltaBytes + MAX_GROWTH_BYTES
                && Arrays.equals(base.users().overflow(), snapshot.users().overflow())
                && isSmall(snapshot.users().changedSince(base.users()))) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
                writeDelta(channel, base, snapshot, null);
            }
        } else {
            rewrite(snapshot);
        }
        stored = snapshot;
    }

    private static boolean isSmall(List<byte[]> entries) {
        return entries.stream().mapToLong(entry -> entry.length).sum() < MAX_GROWTH_BYTES;
    }

    private void rewrite(PolicySnapshot snapshot) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.deleteIfExists(next);
        try (FileChannel channel =
                FileChannel.open(PrivateFiles.file(next), StandardOpenOption.WRITE)) {
            Channels.newOutputStream(channel).write(FORMAT);
            writeDelta(
                    channel,
                    PolicySnapshot.EMPTY,
                    snapshot,
                    Base64.getEncoder().encodeToString(snapshot.users().overflow()));
            firstDeltaBytes = channel.size();
            DurableFile.rename(next, file);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private void writeDelta(
            FileChannel channel, PolicySnapshot from, PolicySnapshot to, String overflow)
            throws IOException {
        List<String> removed = to.users().removedSince(from.users());
        List<byte[]> changed = to.users().changedSince(from.users());
        PolicySnapshot.Shared shared = to.shared().equals(from.shared()) ? null : to.shared();
        DataOutputStream out =
                new DataOutputStream(
                        new BlockStreams.Output(Channels.newOutputStream(channel), secrets));
        writeItem(
                out,
                Json.STRICT.writeValueAsBytes(
                        new Header(
                                to.position(), shared, overflow, removed.size(), changed.size())));
        for (String name : removed) {
            writeItem(out, name.getBytes(StandardCharsets.UTF_8));
        }
        for (byte[] entry : changed) {
            writeItem(out, entry);
        }
        out.flush();
        channel.force(true);
    }

    /**
     * Returns the last snapshot; empty if there is none.
     *
     * @throws IOException if it cannot be read, for instance with another key
     */
    Optional<PolicySnapshot> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(file)) {
            InputStream content = Channels.newInputStream(channel);
            if (!Arrays.equals(FORMAT, content.readNBytes(FORMAT.length))) {
                return Optional.of(PolicySnapshot.of(readLegacy()));
            }
            BlockStreams.Input blocks = new BlockStreams.Input(content, secrets);
            PolicySnapshot first = readDelta(blocks, PolicySnapshot.EMPTY);
            firstDeltaBytes = channel.position();
            return Optional.of(readAppended(blocks, first));
        } catch (JsonProcessingException | EOFException e) {
            // The parser's message may quote a secret.
            throw new IOException(file + " is of a key that is not here, or damaged");
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private PolicySnapshot readAppended(BlockStreams.Input blocks, PolicySnapshot first) {
        PolicySnapshot snapshot = first;
        try {
            while (blocks.hasMore()) {
                snapshot = readDelta(blocks, snapshot);
            }
            // Under a lower limit, the file has users that the snapshot lacks.
            stored = snapshot.users().overflows() ? null : snapshot;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the end of {0} is incomplete; the last changes are read from the database",
                    file);
        }
        return snapshot;
    }

    private PolicySnapshot readDelta(InputStream blocks, PolicySnapshot base) throws IOException {
        DataInputStream in = new DataInputStream(blocks);
        Header header = Json.STRICT.readValue(readItem(in), Header.class);
        UserTable.Editor users = base.users().edit(limit);
        if (header.overflow() != null) {
            users.addOverflow(Base64.getDecoder().decode(header.overflow()));
        }
        for (int i = 0; i < header.removed(); i++) {
            users.remove(new String(readItem(in), StandardCharsets.UTF_8));
        }
        for (int i = 0; i < header.changed(); i++) {
            users.put(readItem(in));
        }
        return new PolicySnapshot(
                header.position(),
                Objects.requireNonNullElse(header.shared(), base.shared()),
                users.build());
    }

    private static void writeItem(DataOutputStream out, byte[] item) throws IOException {
        out.writeInt(item.length);
        out.write(item);
    }

    private static byte[] readItem(DataInputStream in) throws IOException {
        byte[] item = new byte[in.readInt()];
        in.readFully(item);
        return item;
    }

    private PolicyTables readLegacy() throws IOException {
        if (Files.size(file) > MAX_LEGACY_BYTES) {
            throw new IOException("its format is not known");
        }
        byte[] content = Files.readAllBytes(file);
        if (secrets.isPresent()) {
            content =
                    secrets.get()
                            .open(content)
                            .orElseThrow(() -> new IOException("it was written with another key"));
        }
        InputStream plain = new ByteArrayInputStream(content);
        boolean gzip = content.length > 1 && content[0] == 0x1f && content[1] == (byte) 0x8b;
        try (InputStream json = gzip ? new GZIPInputStream(plain) : plain) {
            return Json.STRICT.readValue(json, PolicyTables.class);
        }
    }
}
