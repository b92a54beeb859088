package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.os.files.DurableFile;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a base backup of a running primary as one stream: what pg_basebackup would take, by
 * PostgreSQL's low-level backup interface (pg_backup_start, files, pg_backup_stop).
 */
final class SeedWriter {

    /** The stream begins with it; then come the estimated number of bytes and the entries. */
    static final String MARK = "understudy-postgresql-copy-1";

    static final int CHUNK = 128 * 1024;

    /** The entry of a directory: its path. */
    static final byte DIRECTORY = 1;

    /** The entry of a file: its path, then chunks (length, bytes), then length 0. */
    static final byte FILE = 2;

    /** The end, without which the stream was cut: the number of files. */
    static final byte END = 3;

    private static final Duration CHECKPOINT = Duration.ofSeconds(120);
    private static final String LOG_FILE = "[0-9A-F]{24}";
    private static final Pattern FIRST_LOG = Pattern.compile("\\(file (" + LOG_FILE + ")\\)");

    /** Emptied by every server at its start, or made by it. */
    private static final Set<String> CONTENTS_LEFT_OUT =
            Set.of(
                    "pg_wal",
                    "pg_replslot",
                    "pg_dynshmem",
                    "pg_notify",
                    "pg_serial",
                    "pg_snapshots",
                    "pg_stat_tmp",
                    "pg_subtrans",
                    "pgsql_tmp");

    private static final Set<String> FILES_LEFT_OUT =
            Set.of(
                    "postmaster.pid",
                    "postmaster.opts",
                    PrimaryMarker.FILE,
                    PageChecksums.FINDING_FILE,
                    "standby.signal",
                    "recovery.signal",
                    "backup_label",
                    "tablespace_map",
                    "pg_internal.init",
                    "postgresql.auto.conf.tmp");

    private final Path data;
    private final BooleanSupplier wanted;
    private final DataOutputStream out;
    private final byte[] buffer = new byte[CHUNK];
    private long files;
    private Optional<PageChecksums> pages = Optional.empty();

    /**
     * @param wanted whether somebody still reads; a reader that asked again reads the new stream
     */
    SeedWriter(Path data, BooleanSupplier wanted, OutputStream out) {
        this.data = data;
        this.wanted = wanted;
        this.out = new DataOutputStream(new BufferedOutputStream(out, CHUNK));
    }

    /**
     * Writes a copy that becomes whole by following the primary; the connection must stay open from
     * start to stop of the backup.
     */
    void write(Connection connection) throws SQLException, IOException {
        write(connection, false);
    }

    /** Writes a copy with the log that makes it whole by itself; likewise. */
    PageChecksums writeAlone(Connection connection) throws SQLException, IOException {
        // Keeps the log until this connection ends.
        Queries.text(
                connection,
                "SELECT pg_create_physical_replication_slot("
                        + "('copying_' || pg_backend_pid())::name, true, true)");
        write(connection, true);
        return pages.orElseThrow();
    }

    private void write(Connection connection, boolean alone) throws SQLException, IOException {
        requireNoTablespaces();
        connection.setNetworkTimeout(Runnable::run, (int) CHECKPOINT.toMillis());
        out.writeUTF(MARK);
        out.writeLong(size());
        // Sent before the checkpoint is waited for, so that the reader knows that work has begun.
        out.flush();
        boolean before15 = connection.getMetaData().getDatabaseMajorVersion() < 15;
        Queries.text(
                connection,
                before15
                        ? "SELECT pg_start_backup('understudy', true, false)"
                        : "SELECT pg_backup_start('understudy', true)");
        pages = alone ? Optional.of(new PageChecksums(data, connection)) : Optional.empty();
        walk();
        file("global/pg_control", data.resolve("global").resolve("pg_control"));
        String[] stop =
                Queries.text(
                                connection,
                                "SELECT pg_walfile_name(lsn) || ' ' || labelfile"
                                        // The slot keeps the log, so a site's archive is not waited
                                        // for.
                                        + (before15
                                                ? " FROM pg_stop_backup(false, false)"
                                                : " FROM pg_backup_stop(false)"))
                        .orElseThrow()
                        .split(" ", 2);
        entry("backup_label", new ByteArrayInputStream(stop[1].getBytes(UTF_8)));
        if (alone) {
            log(firstLog(stop[1]), stop[0]);
            // The server ends this session before it drops log that a slow reader has held too
            // long.
            Queries.text(connection, "SELECT 1");
        }
        out.writeByte(END);
        out.writeLong(files);
        out.flush();
    }

    /** Returns where the log begins that is needed, from the label's first line. */
    private static String firstLog(String label) throws IOException {
        Matcher matcher = FIRST_LOG.matcher(label);
        if (!matcher.find()) {
            throw new PhrasedIOException("storage.no-log-start");
        }
        return matcher.group(1);
    }

    /** Writes the log's files between two, and by which timelines it came there. */
    private void log(String first, String last) throws IOException {
        Path log = data.resolve("pg_wal");
        List<String> names;
        names =
                DurableFile.list(log).stream()
                        .map(path -> path.getFileName().toString())
                        .sorted()
                        .toList();
        for (String name : names) {
            boolean needed = name.compareTo(first) >= 0 && name.compareTo(last) <= 0;
            if (name.endsWith(".history") || name.matches(LOG_FILE) && needed) {
                file("pg_wal/" + name, log.resolve(name));
            }
        }
    }

    private void requireNoTablespaces() throws IOException {
        try (Stream<Path> spaces = Files.list(data.resolve("pg_tblspc"))) {
            if (spaces.findAny().isPresent()) {
                throw new PhrasedIOException("storage.tablespaces");
            }
        }
    }

    /** Returns how much the files have that a copy consists of. */
    long size() throws IOException {
        long[] sum = new long[1];
        visit((path, attributes) -> sum[0] += attributes.size(), directory -> {});
        return sum[0];
    }

    private void walk() throws IOException {
        Path control = data.resolve("global").resolve("pg_control");
        visit(
                (path, attributes) -> {
                    // Last of all, so that a copy that lacks anything also lacks this.
                    if (!path.equals(control)) {
                        file(data.relativize(path).toString(), path);
                    }
                },
                directory -> {
                    out.writeByte(DIRECTORY);
                    out.writeUTF(data.relativize(directory).toString());
                });
    }

    private interface FileStep {
        void on(Path path, BasicFileAttributes attributes) throws IOException;
    }

    private interface DirectoryStep {
        void on(Path path) throws IOException;
    }

    private void visit(FileStep onFile, DirectoryStep onDirectory) throws IOException {
        Files.walkFileTree(
                data,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) throws IOException {
                        if (!directory.equals(data)) {
                            onDirectory.on(directory);
                        }
                        return CONTENTS_LEFT_OUT.contains(directory.getFileName().toString())
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        String name = file.getFileName().toString();
                        if (attributes.isRegularFile()
                                && !FILES_LEFT_OUT.contains(name)
                                && !name.startsWith("pgsql_tmp")) {
                            onFile.on(file, attributes);
                        } else if (attributes.isSymbolicLink()
                                && file.equals(data.resolve("pg_wal"))) {
                            onDirectory.on(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e)
                            throws IOException {
                        // Tables are dropped while we walk; replay of the log drops them there too.
                        if (e instanceof NoSuchFileException) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw e;
                    }
                });
    }

    private void file(String name, Path path) throws IOException {
        InputStream content;
        try {
            content = Files.newInputStream(path);
        } catch (NoSuchFileException dropped) {
            return;
        }
        try (content) {
            entry(name, content);
        }
    }

    private void entry(String name, InputStream content) throws IOException {
        out.writeByte(FILE);
        out.writeUTF(name);
        int read = content.readNBytes(buffer, 0, buffer.length);
        long offset = 0;
        while (read > 0) {
            if (pages.isPresent()) {
                pages.get().inspect(name, offset, buffer, read);
            }
            offset += read;
            if (!wanted.getAsBoolean()) {
                throw new PhrasedIOException("storage.asked-again");
            }
            out.writeInt(read);
            out.write(buffer, 0, read);
            read = content.readNBytes(buffer, 0, buffer.length);
        }
        out.writeInt(0);
        files++;
    }
}
