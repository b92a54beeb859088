package io.understudy.storage.mariadb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.lease.Epoch;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.data.CopyDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Understudy's own files in a MariaDB data directory. They move with the data. */
public record DataFiles(CopyDirectory directory) {

    public static final String BINLOG = "understudy-bin";
    static final String RELAY_LOG = "understudy-relay";
    static final String MASTER_INFO = "understudy-master.info";
    static final String RELAY_INFO = "understudy-relay.info";

    /** Holds the GTID position that a new copy starts from; empty for a newly adopted server. */
    static final String FIRST_START = "understudy.first-start";

    /** Holds the epoch in which this copy was the primary, until it connects as a replica. */
    private static final String PRIMARY = "understudy.primary";

    /** Exists from then until the copy is known to follow. */
    private static final String FORMER_PRIMARY = "understudy.former-primary";

    /** Exists while a replica holds a transaction that did not come from its primary. */
    private static final String DIVERGED = "understudy.diverged";

    private static final int SAVED_BINLOGS = 3;

    private Path file(String name) {
        return directory.data().resolve(name);
    }

    private Optional<String> read(String name) throws IOException {
        return Files.exists(file(name))
                ? Optional.of(Files.readString(file(name)))
                : Optional.empty();
    }

    void write(Path data, String name, String text) throws IOException {
        DurableFile.replace(data.resolve(name), text.getBytes(UTF_8));
        directory.own(data.resolve(name));
    }

    /** Returns the version for which the system tables were last made or upgraded. */
    Optional<String> upgradedTo() throws IOException {
        Optional<String> version = read("mariadb_upgrade_info");
        return version.isPresent() ? version : read("mysql_upgrade_info");
    }

    Optional<String> firstStart() throws IOException {
        return read(FIRST_START);
    }

    void firstStartDone() throws IOException {
        Files.delete(file(FIRST_START));
        DurableFile.syncDirectory(directory.data());
    }

    public Optional<Epoch> primaryEpoch() throws IOException {
        return read(PRIMARY).map(text -> new Epoch(Long.parseLong(text.strip())));
    }

    void becomesPrimary(Epoch epoch) throws IOException {
        write(directory.data(), PRIMARY, epoch.value() + "\n");
        Files.deleteIfExists(file(DIVERGED));
    }

    public void markDiverged() throws IOException {
        write(directory.data(), DIVERGED, "");
    }

    boolean hasDiverged() {
        return Files.exists(file(DIVERGED));
    }

    /** Must be on disk before the copy acknowledges anything: from now on its relay log counts. */
    public void becomesReplica() throws IOException {
        if (Files.exists(file(PRIMARY))) {
            DurableFile.rename(file(PRIMARY), file(FORMER_PRIMARY));
        }
    }

    /** Returns whether the copy may hold writes that it did not get from the other node. */
    boolean mayHaveOwnWrites() {
        return Files.exists(file(PRIMARY)) || Files.exists(file(FORMER_PRIMARY));
    }

    void follows() throws IOException {
        Files.deleteIfExists(file(FORMER_PRIMARY));
    }

    /** Returns the numbered files of a log, the oldest first. */
    public List<Path> logs(String name) throws IOException {
        return DurableFile.list(directory.data()).stream()
                .filter(file -> file.getFileName().toString().matches(name + "\\.\\d+"))
                .sorted(Comparator.comparingLong(file -> number(file.toString())))
                .toList();
    }

    static long number(String logFile) {
        return Long.parseLong(logFile.substring(logFile.lastIndexOf('.') + 1));
    }

    /**
     * Makes a stopped server forget its primary, whose files may be stale after a crash, and lists
     * the relay logs that are still to be applied. A primary has applied all that matters of them.
     */
    void prepareRelayLogs() throws IOException {
        Files.deleteIfExists(file(MASTER_INFO));
        Files.deleteIfExists(file(RELAY_INFO));
        List<Path> kept = new ArrayList<>();
        for (Path log : logs(RELAY_LOG)) {
            if (primaryEpoch().isPresent() || Files.size(log) == 0) {
                Files.delete(log);
            } else {
                kept.add(log);
            }
        }
        write(
                directory.data(),
                RELAY_LOG + ".index",
                kept.stream()
                        .map(log -> "./" + log.getFileName() + "\n")
                        .collect(Collectors.joining()));
    }

    /**
     * Returns where a server ended that was shut down cleanly; the file is missing after a crash.
     */
    Optional<String> finalPosition() throws IOException {
        return read(BINLOG + ".state").map(text -> String.join(",", text.lines().toList()));
    }

    /** Copies the newest binary log before its end is cut off. */
    void saveLastBinlog() throws IOException {
        List<Path> logs = logs(BINLOG);
        if (logs.isEmpty()) {
            return;
        }
        Path saved =
                Files.createDirectories(directory.settings().resolveSibling("binlogs-before-cut"));
        Files.setPosixFilePermissions(saved, PosixFilePermissions.fromString("rwx------"));
        Path last = logs.get(logs.size() - 1);
        Files.copy(last, saved.resolve(CopyDirectory.stamp() + "-" + last.getFileName()));
        for (Path old :
                DurableFile.list(saved).stream()
                        .sorted(Comparator.reverseOrder())
                        .skip(SAVED_BINLOGS)
                        .toList()) {
            Files.delete(old);
        }
    }

    /** Deletes the logs and records of a server that was shut down cleanly. */
    void removeAll() throws IOException {
        for (Path file :
                DurableFile.list(directory.data()).stream().filter(Files::isRegularFile).toList()) {
            String name = file.getFileName().toString();
            if (name.startsWith("understudy-")
                    || name.equals(PRIMARY)
                    || name.equals(DIVERGED)
                    || name.equals(FORMER_PRIMARY)) {
                Files.delete(file);
            }
        }
    }
}
