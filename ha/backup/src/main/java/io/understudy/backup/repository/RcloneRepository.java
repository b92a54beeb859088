package io.understudy.backup.repository;

import io.understudy.backup.archive.BackupException;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.host.rclone.Rclone;
import io.understudy.os.io.Streams;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.text.Phrase;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An off-site target, reached through the host's rclone. Only a repair overwrites anything, so
 * credentials that can only add and read are enough. An archive gets its checksum file after it was
 * read back.
 */
public final class RcloneRepository implements Repository, AutoCloseable {
    /** Follows an archive's name in that of its checksum file. */
    public static final String CHECKSUM = ".sha256";

    private static final List<String> LIMITS =
            List.of(
                    "--ask-password=false",
                    "--retries=1",
                    "--low-level-retries=3",
                    "--contimeout=15s",
                    "--timeout=2m",
                    "--s3-chunk-size=16M",
                    "--b2-hard-delete",
                    "--drive-use-trash=false");
    private static final Pattern TOKEN = Pattern.compile("(?m)^token = (.+)$");
    private static final Duration SHORT = Duration.ofMinutes(15);
    private static final Duration LONG = Duration.ofHours(48);
    private static final int BATCH = 32;

    /** The storage classes of S3, OSS, COS and Azure whose files cannot be read at once. */
    private static final Pattern ARCHIVAL = Pattern.compile("(?i)glacier|(deep_?)?(cold)?archive");

    /** rclone takes a file for absent if one request for it fails. */
    private static final int ABSENT_ATTEMPTS = 3;

    private static final int DOWNLOAD_ATTEMPTS = 30;
    private static final Duration DOWNLOAD_PAUSE = Duration.ofSeconds(10);

    private final String remote;
    private final AtomicReference<String> configuration;
    private volatile BiConsumer<String, String> listener = (before, after) -> {};
    private final AtomicBoolean reached;
    private final Bandwidth bandwidth;
    private final Path scratch;
    private final Spawner spawner;

    /**
     * @param configuration the text of rclone's configuration file
     * @param scratch where that and downloads are kept during a command
     */
    public RcloneRepository(String remote, String configuration, Path scratch) {
        this.remote = remote;
        this.configuration = new AtomicReference<>(configuration);
        this.scratch = scratch;
        reached = new AtomicBoolean();
        spawner = new Spawner();
        bandwidth = Bandwidth.UNLIMITED;
    }

    private RcloneRepository(RcloneRepository shared, Bandwidth bandwidth) {
        remote = shared.remote;
        configuration = shared.configuration;
        listener = shared.listener;
        scratch = shared.scratch;
        reached = shared.reached;
        spawner = shared.spawner;
        this.bandwidth = bandwidth;
    }

    /** The result shares this one's configuration, and is closed with it. */
    @Override
    public Repository limitedTo(Bandwidth limit) {
        return new RcloneRepository(this, limit);
    }

    /**
     * Returns the configuration, with pinned host keys and the OAuth token that rclone has renewed.
     */
    public String configuration() {
        return configuration.get();
    }

    /** Uses another configuration for the commands that start from now on. */
    public void configure(String text) {
        configuration.set(text);
        reached.set(false);
    }

    /** Names what stores such a change; it gets the text before and after, and must not block. */
    public void whenUpdated(BiConsumer<String, String> next) {
        listener = next;
    }

    private void update(String before, String after) {
        if (!after.equals(before)
                && configuration
                        .getAndUpdate(now -> now.equals(before) ? after : now)
                        .equals(before)) {
            listener.accept(before, after);
        }
    }

    /** One run of rclone. Closing it ends the process, and deletes the configuration. */
    private final class Call implements Closeable {
        private final Scratch files;
        private Process process;
        private String given;

        Call() throws IOException {
            try {
                files = Scratch.in(scratch);
            } catch (EngineException e) {
                throw new BackupException(e.phrase(), e.next());
            }
        }

        Path write(String name, String text) throws IOException {
            return Files.writeString(files.file(name), text);
        }

        /** Returns the option that limits a command to some files. */
        String only(Collection<String> names) throws IOException {
            return "--files-from-raw=" + write("names", String.join("\n", names));
        }

        private Path writeConfiguration() throws IOException {
            if (!reached.get()) {
                String unpinned = configuration();
                update(unpinned, SftpHostKeys.pin(unpinned, Rclone.name(remote)));
            }
            given = configuration();
            Path hosts = Files.write(files.file("known_hosts"), SftpHostKeys.knownHosts(given));
            return write("rclone.conf", SftpHostKeys.withFile(given, hosts));
        }

        /** A refresh token may work only once. rclone replaces the file by a rename. */
        private void keepRenewedToken() {
            try {
                String saved =
                        SftpHostKeys.withoutFile(
                                Files.readString(files.file("rclone.conf")),
                                files.file("known_hosts"));
                if (TOKEN.matcher(saved)
                        .results()
                        .anyMatch(token -> !given.contains(token.group(1)))) {
                    update(given, saved);
                }
            } catch (IOException e) {
                System.getLogger(RcloneRepository.class.getName())
                        .log(System.Logger.Level.DEBUG, "rclone has left no configuration", e);
            }
        }

        Call start(String... arguments) throws IOException {
            try {
                Path program =
                        Rclone.program()
                                .orElseThrow(
                                        () ->
                                                new BackupException(
                                                        Phrase.of("backup.no-rclone"),
                                                        Phrase.of("backup.install-rclone")));
                List<String> command =
                        new ArrayList<>(
                                List.of(program.toString(), "--config=" + writeConfiguration()));
                command.addAll(LIMITS);
                command.add("--bwlimit=" + bandwidth.timetable());
                command.addAll(List.of(arguments));
                process =
                        spawner.pipe(
                                new Launch(
                                        "rclone",
                                        command,
                                        Rclone.environment(),
                                        false,
                                        Path.of("/"),
                                        files.file("errors"),
                                        Optional.empty()));
                process.getOutputStream().close();
                return this;
            } catch (InterruptedException e) {
                throw BackupException.interrupted();
            } finally {
                if (process == null) {
                    files.close();
                }
            }
        }

        /** Waits for the end. rclone itself gives up on a target that is silent. */
        void finish(Duration limit, LongConsumer progress, int harmless) throws IOException {
            long deadline = System.nanoTime() + limit.toNanos();
            try {
                while (!process.waitFor(1, TimeUnit.SECONDS)) {
                    progress.accept(0);
                    if (System.nanoTime() - deadline > 0) {
                        throw failed(Phrase.of("storage.took-too-long", limit.toMinutes()));
                    }
                }
            } catch (InterruptedException e) {
                throw BackupException.interrupted();
            }
            if (process.exitValue() != 0 && process.exitValue() != harmless) {
                throw failed(Phrase.plain(complaint()));
            }
            reached.set(true);
        }

        private String complaint() throws IOException {
            try (InputStream in = Files.newInputStream(files.file("errors"))) {
                return Rclone.complaint(
                        new String(in.readNBytes(64 * 1024), StandardCharsets.UTF_8));
            }
        }

        @Override
        public void close() {
            if (process != null) {
                process.destroyForcibly();
                keepRenewedToken();
            }
            files.close();
        }
    }

    private BackupException failed(Phrase why) {
        return new BackupException(
                Phrase.of("backup.off-site-failed", remote, why),
                Phrase.of("backup.check-off-site"));
    }

    private String path(String name) {
        return Rclone.path(remote, name);
    }

    @Override
    public RepositoryIndex index(Instant around) throws IOException {
        Listing files = new Listing(around);
        int count = 0;
        try (Call call =
                new Call()
                        .start(
                                "lsf",
                                "--recursive",
                                "--files-only",
                                "--format=sTp",
                                "--include=/*.backup*",
                                "--include=/*" + LogPiece.DIRECTORY + "/**",
                                "--include=/*-" + RepositoryIndex.PACKS + "/*",
                                "--",
                                remote)) {
            BufferedReader lines = call.process.inputReader(StandardCharsets.UTF_8);
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] fields = line.split(";", 3);
                if (fields.length == 3 && fields[0].matches("\\d{1,18}")) {
                    files.add(
                            fields[2],
                            Long.parseLong(fields[0]),
                            ARCHIVAL.matcher(fields[1]).matches());
                }
                if (++count > MAX_FILES) {
                    throw failed(Phrase.of("backup.too-many-files", MAX_FILES));
                }
            }
            call.finish(SHORT, bytes -> {}, Rclone.DIRECTORY_NOT_FOUND);
        }
        return files.index(true);
    }

    /**
     * Returns whether an S3 bucket keeps the versions of deleted files; false if it does not say.
     */
    public boolean keepsVersions() {
        if (!configuration().matches("(?s).*\\btype\\s*=\\s*s3\\b.*")) {
            return false;
        }
        try (Call call = new Call().start("backend", "versioning", "--", remote)) {
            return new String(call.process.getInputStream().readNBytes(64), StandardCharsets.UTF_8)
                    .contains("Enabled");
        } catch (IOException e) {
            return false;
        }
    }

    /** None of our files is empty, so an empty answer is a failure of the target. */
    @Override
    public InputStream open(String name) throws IOException {
        for (int attempt = 1; ; attempt++) {
            PushbackInputStream in = new PushbackInputStream(cat(name));
            try {
                int first = in.read();
                if (first < 0) {
                    throw failed(Phrase.of("backup.not-delivered", name));
                }
                in.unread(first);
                return in;
            } catch (IOException e) {
                in.close();
                if (attempt == ABSENT_ATTEMPTS) {
                    throw e;
                }
                pause(Duration.ofSeconds(attempt - 1));
            }
        }
    }

    private InputStream cat(String name) throws IOException {
        Call call = new Call().start("cat", "--no-traverse", "--", path(name));
        return new FilterInputStream(call.process.getInputStream()) {
            @Override
            public int read() throws IOException {
                return checked(super.read());
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return checked(super.read(buffer, offset, length));
            }

            private int checked(int result) throws IOException {
                if (result < 0) {
                    call.finish(SHORT, bytes -> {}, 0);
                }
                return result;
            }

            @Override
            public void close() {
                call.close();
            }
        };
    }

    /** Starting rclone costs more than fetching a piece of log. */
    @Override
    public void read(List<String> names, Reader reader) throws IOException {
        for (int first = 0; first < names.size(); first += BATCH) {
            List<String> batch = names.subList(first, Math.min(names.size(), first + BATCH));
            try (Call call = new Call()) {
                new DirectoryRepository(fetch(batch, call.files.file("download"), bytes -> {}))
                        .read(batch, reader);
            }
        }
    }

    /** After an interruption of the line, rclone continues with the files that it lacks. */
    @Override
    public Path fetch(List<String> names, Path into, LongConsumer progress) throws IOException {
        for (int attempt = 1; attempt < DOWNLOAD_ATTEMPTS; attempt++) {
            try {
                return fetchOnce(names, into, progress);
            } catch (BackupException e) {
                progress.accept(0);
                pause(DOWNLOAD_PAUSE);
            }
        }
        return fetchOnce(names, into, progress);
    }

    @Override
    public Path fetchOnce(List<String> names, Path into, LongConsumer progress) throws IOException {
        List<String> missing = names;
        for (int attempt = 0; attempt < ABSENT_ATTEMPTS && !missing.isEmpty(); attempt++) {
            try (Call call = new Call()) {
                call.start(
                                "copy",
                                "--no-traverse",
                                "--transfers=8",
                                call.only(missing),
                                "--",
                                remote,
                                into.toString())
                        .finish(LONG, progress, 0);
            }
            missing = missing.stream().filter(name -> !Files.exists(into.resolve(name))).toList();
        }
        return into;
    }

    /** rclone's own retries do not cover its first connection. */
    private static void pause(Duration time) throws InterruptedIOException {
        try {
            TimeUnit.SECONDS.sleep(time.toSeconds());
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
    }

    /** Compares the target's own checksums, and reads back only the files for which it has none. */
    @Override
    public void putAll(List<String> names, Path directory, LongConsumer progress)
            throws IOException {
        try (Call call = new Call()) {
            call.start(
                            "copy",
                            "--no-check-dest",
                            "--ignore-checksum",
                            "--s3-no-check-bucket",
                            call.only(names),
                            "--",
                            directory.toString(),
                            remote)
                    .finish(LONG, progress, 0);
        }
        Set<String> checksums;
        try (Call call = new Call()) {
            call.start(
                    "lsf",
                    "--recursive",
                    "--files-only",
                    "--no-traverse",
                    "--format=hp",
                    call.only(names),
                    "--",
                    remote);
            checksums =
                    call.process
                            .inputReader(StandardCharsets.UTF_8)
                            .lines()
                            .collect(Collectors.toSet());
            call.finish(SHORT, progress, 0);
        }
        List<String> unconfirmed = new ArrayList<>();
        for (String name : names) {
            try (InputStream own = Files.newInputStream(directory.resolve(name))) {
                if (!checksums.contains(checksum(own, NativeCrypto.digest("MD5")) + ";" + name)) {
                    unconfirmed.add(name);
                }
            }
        }
        try (Call call = new Call()) {
            Path copies = fetch(unconfirmed, call.files.file("download"), progress);
            for (String name : unconfirmed) {
                if (!Files.exists(copies.resolve(name))
                        || Files.mismatch(copies.resolve(name), directory.resolve(name)) >= 0) {
                    throw failed(Phrase.of("backup.read-back-differs", name));
                }
            }
        }
    }

    @Override
    public void put(String name, Path source, LongConsumer progress) throws IOException {
        upload(name, source, progress);
        String checksum;
        try (InputStream own = Files.newInputStream(source);
                InputStream stored = Streams.counted(open(name), progress)) {
            checksum = checksum(stored, NativeCrypto.sha256());
            if (!checksum.equals(checksum(own, NativeCrypto.sha256()))) {
                throw failed(Phrase.of("backup.read-back-differs", name));
            }
        }
        if (ArchiveName.parse(name).isPresent()) {
            putChecksum(name, checksum, progress);
        }
    }

    @Override
    public void confirm(ArchiveName archive, LongConsumer progress) throws IOException {
        try (InputStream stored = Streams.counted(open(archive.toString()), progress)) {
            putChecksum(archive.toString(), checksum(stored, NativeCrypto.sha256()), progress);
        }
    }

    private void putChecksum(String name, String checksum, LongConsumer progress)
            throws IOException {
        try (Call holder = new Call()) {
            upload(
                    name + CHECKSUM,
                    holder.write("checksum", checksum + "  " + name + "\n"),
                    progress);
        }
    }

    /** A key may be limited to its bucket, so rclone creates that only if it is missing. */
    private void upload(String name, Path source, LongConsumer progress) throws IOException {
        try {
            copy(name, source, progress, false);
        } catch (BackupException e) {
            if (!e.getMessage().contains("NoSuchBucket")) {
                throw e;
            }
            copy(name, source, progress, true);
        }
    }

    private void copy(String name, Path source, LongConsumer progress, boolean createBucket)
            throws IOException {
        try (Call call =
                new Call()
                        .start(
                                "copyto",
                                "--no-check-dest",
                                "--s3-no-check-bucket=" + !createBucket,
                                "--",
                                source.toString(),
                                path(name))) {
            call.finish(LONG, progress, 0);
        }
    }

    private static String checksum(InputStream in, MessageDigest digest) throws IOException {
        byte[] buffer = new byte[128 * 1024];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            digest.update(buffer, 0, count);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        if (!names.isEmpty()) {
            try (Call call = new Call()) {
                call.start("delete", call.only(names), "--", remote).finish(SHORT, bytes -> {}, 0);
            }
        }
    }

    /** Ends the commands that still run. */
    @Override
    public void close() {
        spawner.close();
    }

    @Override
    public String toString() {
        return remote;
    }
}
