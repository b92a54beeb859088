package io.understudy.storage.mariadb;

import io.understudy.core.lease.Epoch;
import io.understudy.os.files.DurableFile;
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
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Copies a running primary with mariadb-backup. The stream has a header, the site's configuration
 * and the backup in chunks. Its end is written only if the backup has succeeded.
 */
final class SeedTransfer {

    private static final System.Logger LOG = System.getLogger(SeedTransfer.class.getName());
    private static final String FORMAT = "understudy-mariadb-copy-1";
    private static final int CHUNK = 128 * 1024;

    /** A chunk without data, sent while the backup waits for a lock. */
    private static final int KEEPALIVE = -1;

    private static final Duration MAX_SILENCE = Duration.ofMinutes(10);
    private static final Duration PREPARE_LIMIT = Duration.ofHours(2);

    /** The packages' upgrade scripts look for these, and mariadb-backup leaves them out. */
    private static final String VERSION_FILES =
            "debian-[\\d.]+\\.flag|(mysql|mariadb)_upgrade_info";

    private final DatabasePlace place;
    private final AdoptedServer host;
    private final CopyDirectory directory;
    private final MariaDbServer server;
    private final Connections own;
    private final SeedSource source;
    private final AtomicReference<Process> sending = new AtomicReference<>();
    private volatile Optional<InputStream> receiving = Optional.empty();
    private volatile boolean cancelled;

    SeedTransfer(ReplicationChannel replica, SeedSource source) {
        this.place = replica.place();
        this.host = replica.host();
        this.directory = host.directory();
        this.server = replica.server();
        this.own = replica.own();
        this.source = source;
    }

    /** Writes a copy of this primary. A newer request ends an older one. */
    void send(OutputStream stream) throws IOException, SQLException, InterruptedException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream, CHUNK));
        out.writeUTF(FORMAT);
        out.writeUTF(host.id());
        out.writeLong(size());
        new ConfigurationFiles(host.layout()).send(SiteOptions.read(host.layout()).files(), out);
        sendVersionFiles(out);
        out.flush();

        MariaDbSettings settings = new MariaDbSettings(place, host);
        settings.writeBackupFile(directory.data().resolve(own.value("SELECT @@socket")));
        Path scratch = directory.settings().resolve("backup");
        directory.own(Files.createDirectories(scratch));
        Process backup =
                server.pipe(
                        List.of(
                                program("mariadb-backup"),
                                "--defaults-file=" + settings.backupFile(),
                                "--backup",
                                "--stream=mbstream",
                                "--target-dir=" + scratch));
        Optional.ofNullable(sending.getAndSet(backup)).ifPresent(Process::destroyForcibly);
        try {
            pump(backup, out);
            if (backup.waitFor() != 0) {
                throw new PhrasedIOException("storage.mariadb-backup-failed", server.lastError());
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
                        .filter(one -> one.getFileName().toString().matches(VERSION_FILES))
                        .toList()) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                out.writeUTF(file.getFileName().toString());
                out.writeUTF(Files.readString(file));
            }
        }
        out.writeUTF("");
    }

    private static void pump(Process backup, DataOutputStream out) throws IOException {
        InputStream in = backup.getInputStream();
        byte[] buffer = new byte[CHUNK];
        long lastData = System.nanoTime();
        long lastSent = lastData;
        while (true) {
            long now = System.nanoTime();
            if (in.available() > 0 || !backup.isAlive()) {
                int read = in.read(buffer);
                if (read < 0) {
                    return;
                }
                out.writeInt(read);
                out.write(buffer, 0, read);
                lastData = System.nanoTime();
            } else if (now - lastData > MAX_SILENCE.toNanos()) {
                throw new PhrasedIOException(
                        "storage.mariadb-backup-stalled", MAX_SILENCE.toMinutes());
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
        String id;
        List<ConfigurationFiles.Sent> configuration;
        try (InputStream stream = source.open(epoch)) {
            receiving = Optional.of(stream);
            DataInputStream in = new DataInputStream(stream);
            if (!in.readUTF().equals(FORMAT)) {
                throw new PhrasedIOException("storage.not-mariadb");
            }
            id = in.readUTF();
            long total = in.readLong();
            requireSpace(incoming, total);
            configuration = ConfigurationFiles.receive(in);
            for (String name = in.readUTF(); name.matches(VERSION_FILES); name = in.readUTF()) {
                directory.own(Files.writeString(incoming.resolve(name), in.readUTF()));
            }
            unpack(in, incoming, total, progress);
            await(
                    server.pipe(
                            List.of(
                                    program("mariadb-backup"),
                                    "--prepare",
                                    "--target-dir=" + incoming)));
        } catch (IOException e) {
            DurableFile.removeTree(incoming);
            throw new DatabaseException("storage.not-copied-from-primary", place, e);
        } finally {
            receiving = Optional.empty();
        }
        new DataFiles(directory).write(incoming, DataFiles.FIRST_START, position(incoming));
        host.mark(incoming, id);
        directory.markUntried(incoming);
        await(server.pipe(List.of("sync", "-f", incoming.toString())));
        if (!directory.exists()) {
            new ConfigurationFiles(host.layout())
                    .install(configuration, directory.configurationBackup());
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

    private void unpack(DataInputStream in, Path incoming, long total, Progress progress)
            throws IOException, InterruptedException {
        Process mbstream =
                server.pipe(List.of(program("mbstream"), "-x", "-C", incoming.toString()));
        try {
            try (OutputStream out = mbstream.getOutputStream()) {
                byte[] buffer = new byte[CHUNK];
                long done = 0;
                for (int length = in.readInt(); length != 0; length = in.readInt()) {
                    if (length > CHUNK || length < KEEPALIVE) {
                        throw new PhrasedIOException("storage.stream-damaged");
                    }
                    int bytes = Math.max(0, length);
                    in.readFully(buffer, 0, bytes);
                    out.write(buffer, 0, bytes);
                    done += bytes;
                    progress.at(
                            (int) Math.min(99, done * 100 / Math.max(1, total)), Optional.empty());
                }
            }
            await(mbstream);
        } finally {
            mbstream.destroyForcibly().waitFor(5, TimeUnit.SECONDS);
        }
    }

    private void await(Process process) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PREPARE_LIMIT.toNanos();
        try {
            while (!process.waitFor(50, TimeUnit.MILLISECONDS)) {
                if (cancelled || System.nanoTime() - deadline > 0) {
                    throw new IOException(cancelled ? "cancelled by a later command" : "timeout");
                }
            }
            if (process.exitValue() != 0) {
                throw new IOException(server.lastError());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    /** The file has the binary log's name, an offset and the GTIDs, separated by tabs. */
    private static String position(Path copy) throws IOException {
        for (String name : List.of("mariadb_backup_binlog_info", "xtrabackup_binlog_info")) {
            if (Files.exists(copy.resolve(name))) {
                String[] fields = Files.readString(copy.resolve(name)).strip().split("\t");
                if (fields.length == 3) {
                    return fields[2];
                }
            }
        }
        throw new PhrasedIOException("storage.no-gtid");
    }

    private String program(String name) {
        return host.layout().program(name).toString();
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
