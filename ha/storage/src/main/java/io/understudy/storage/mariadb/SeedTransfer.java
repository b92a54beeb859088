package io.understudy.storage.mariadb;

import io.understudy.core.lease.Epoch;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ChunkingOutputStream;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.SeedSource;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Copies a running primary with the engine's backup program. The stream has a header, the site's
 * configuration and the backup in chunks. Its end is written only if the backup has succeeded.
 */
final class SeedTransfer {

    private static final System.Logger LOG = System.getLogger(SeedTransfer.class.getName());

    static final int CHUNK = ChunkingOutputStream.MAX_CHUNK_BYTES;

    /** A chunk without data, sent while the backup waits for a lock. */
    static final int KEEPALIVE = -1;

    private final DatabasePlace place;
    private final AdoptedServer host;
    private final CopyDirectory directory;
    private final MariaDbServer server;
    private final ReplicationChannel replica;
    private final Dialect.SeedFormat format;
    private final SeedSource source;
    private final AtomicReference<Process> sending = new AtomicReference<>();
    private volatile Optional<InputStream> receiving = Optional.empty();
    private volatile boolean cancelled;

    SeedTransfer(ReplicationChannel replica, SeedSource source) {
        this.place = replica.place();
        this.host = replica.host();
        this.directory = host.directory();
        this.server = replica.server();
        this.replica = replica;
        this.format = server.dialect().seedFormat();
        this.source = source;
    }

    /** Writes a copy of this primary. A newer request ends an older one. */
    void send(OutputStream stream) throws IOException, SQLException, InterruptedException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream, CHUNK));
        out.writeUTF(format.mark());
        out.writeUTF(host.id());
        long size = size();
        out.writeLong(size);
        new ConfigurationFiles(host.layout()).send(SiteOptions.read(host.layout()).files(), out);
        sendVersionFiles(out);
        out.flush();

        try (ResourceStack cleanup = new ResourceStack()) {
            send(replica.backUp(size, cleanup), out);
        }
    }

    private void send(Process backup, DataOutputStream out)
            throws IOException, InterruptedException {
        Optional.ofNullable(sending.getAndSet(backup)).ifPresent(Process::destroyForcibly);
        try {
            pump(backup, out);
            if (backup.waitFor() != 0) {
                throw new PhrasedIOException("storage.backup-program-failed", server.lastError());
            }
            out.writeInt(0);
            out.flush();
        } finally {
            backup.destroyForcibly();
        }
    }

    private long size() throws IOException {
        long logs = 0;
        for (Path log : new DataFiles(directory).logs(DataFiles.BINLOG)) {
            logs += log.toFile().length();
        }
        return SetAsideCopies.size(directory.data()) - logs;
    }

    private void sendVersionFiles(DataOutputStream out) throws IOException {
        for (Path file :
                DurableFile.list(directory.data()).stream()
                        .filter(one -> one.getFileName().toString().matches(format.extraFiles()))
                        .toList()) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                out.writeUTF(file.getFileName().toString());
                out.writeUTF(Files.readString(file));
            }
        }
        out.writeUTF("");
    }

    private void pump(Process backup, DataOutputStream out) throws IOException {
        InputStream in = backup.getInputStream();
        byte[] buffer = new byte[CHUNK];
        // Frames that depended on the pipe's timing would make every incremental backup differ.
        ChunkingOutputStream frames =
                new ChunkingOutputStream(
                        (bytes, offset, length) -> {
                            out.writeInt(length);
                            out.write(bytes, offset, length);
                        });
        long lastData = System.nanoTime();
        long lastSent = lastData;
        while (true) {
            long now = System.nanoTime();
            if (in.available() > 0 || !backup.isAlive()) {
                int read = in.read(buffer);
                if (read < 0) {
                    frames.finish();
                    return;
                }
                frames.write(buffer, 0, read);
                lastData = System.nanoTime();
            } else if (now - lastData > format.silence().toNanos()) {
                throw new PhrasedIOException(
                        "storage.backup-program-stalled", format.silence().toMinutes());
            } else if (now - lastSent > TimeUnit.SECONDS.toNanos(1)) {
                out.writeInt(KEEPALIVE);
                out.flush();
                lastSent = now;
            } else {
                LockSupport.parkNanos(now - lastData < 10_000_000 ? 50_000 : 2_000_000);
            }
        }
    }

    /** Leaves a prepared copy of the primary in the incoming directory, on disk. */
    void receive(Epoch epoch, Progress progress)
            throws DatabaseException, IOException, InterruptedException {
        directory.prune();
        Path incoming = directory.freshIncoming();
        cancelled = false;
        SeedUnpacker unpacker =
                new SeedUnpacker(
                        host, server.dialect(), server::pipe, place.log(), () -> cancelled);
        SeedUnpacker.Seed seed;
        try (InputStream stream = source.open(epoch)) {
            receiving = Optional.of(stream);
            seed =
                    unpacker.unpack(
                            stream, incoming, total -> requireSpace(incoming, total), progress);
        } catch (IOException e) {
            DurableFile.removeTree(incoming);
            throw new DatabaseException("storage.not-copied-from-primary", place, e);
        } finally {
            receiving = Optional.empty();
        }
        new DataFiles(directory).write(incoming, DataFiles.FIRST_START, seed.position());
        host.mark(incoming, seed.lineage());
        directory.markUntried(incoming);
        unpacker.await(server.pipe(List.of("sync", "-f", incoming.toString())));
        if (!directory.exists()) {
            new ConfigurationFiles(host.layout())
                    .install(seed.configuration(), directory.configurationBackup());
        }
        progress.at(100, Optional.empty());
    }

    private void requireSpace(Path incoming, long total) throws IOException {
        long usable = Files.getFileStore(incoming).getUsableSpace();
        if (usable < CopyDirectory.spaceFor(total)) {
            directory.dropExpendable(0);
            SplitCopies.setAsideMarked(directory.root().getParent());
            throw new PhrasedIOException(
                    "storage.no-space-drop",
                    CopyDirectory.spaceFor(total) / 1_000_000,
                    incoming.getParent(),
                    usable / 1_000_000);
        }
    }

    /** Ends the receiving of a copy. */
    void cancel() {
        cancelled = true;
        try {
            Optional<InputStream> stream = receiving;
            if (stream.isPresent()) {
                stream.get().close();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cancelling a copy", e);
        }
    }
}
