package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.host.process.LeaseGate;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/**
 * The files in /etc that make units and cron jobs depend on an instance's {@link LeaseGate}. Each
 * change can be repeated after a crash.
 */
record GateFiles(LeaseGate gate) {

    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path NODE_UNIT = UNITS.resolve("understudy-node.service.d");
    private static final Path DIVERSIONS = Path.of("/var/lib/dpkg/diversions");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final String ROLLBACK =
            """
            # Written by Understudy. A release that opens no gates must not find any.
            [Service]
            ExecStartPre=-/bin/rm -rf %1$s
            ExecStartPost=-/bin/sh -c 'test -d %1$s || sh %2$s/remove-gates'
            """
                    .formatted(LeaseGate.ROOT, NODE_UNIT);

    /** Returns whether systemd has to read its files again. */
    static boolean prepareRollback() throws IOException {
        try (InputStream script = GateFiles.class.getResourceAsStream("remove-gates")) {
            write(NODE_UNIT.resolve("remove-gates"), new String(script.readAllBytes(), UTF_8));
        }
        return write(NODE_UNIT.resolve("gates.conf"), ROLLBACK);
    }

    /**
     * Returns whether systemd has to read its files again.
     *
     * @param configured the unit itself, or its timer
     */
    boolean addUnit(String unit, String configured) throws IOException {
        return write(
                dropIn(unit),
                "# Understudy runs this unit only on the active node.\n# Protected: "
                        + configured
                        + "\n[Unit]\n"
                        + condition());
    }

    /**
     * Returns false if the unit has the gate of another instance, as on the standby of two groups.
     */
    boolean owns(String unit) throws IOException {
        return !Files.exists(dropIn(unit))
                || new String(Files.readAllBytes(dropIn(unit)), UTF_8).contains(condition());
    }

    /** Returns false if the unit belongs to another instance by now. */
    boolean removeUnit(String unit) throws IOException {
        Path file = dropIn(unit);
        if (!owns(unit)) {
            return false;
        }
        if (Files.deleteIfExists(file)) {
            DurableFile.syncDirectory(file.getParent());
        }
        return true;
    }

    private String condition() {
        return "ConditionPathExists=" + gate.directory() + "\n";
    }

    private static Path dropIn(String unit) {
        return UNITS.resolve(unit + ".d").resolve("understudy-gate.conf");
    }

    /** Returns where the content of a protected cron file is. Cron ignores such a name. */
    static Path kept(Path job) {
        return job.resolveSibling("." + job.getFileName() + ".understudy");
    }

    private Path inGate(Path job) {
        return gate.directory().resolve(job.getParent().getFileName() + "-" + job.getFileName());
    }

    private static boolean linksInto(Path job, Path directory) throws IOException {
        return Files.isSymbolicLink(job) && Files.readSymbolicLink(job).startsWith(directory);
    }

    /** Also takes the file that an editor or a package has put in the place of the link. */
    void addCron(Path job) throws IOException {
        if (linksInto(job, gate.directory()) || (!Files.exists(job) && !Files.exists(kept(job)))) {
            return;
        }
        if (linksInto(job, LeaseGate.ROOT) && (Files.exists(job) || !gate.populated())) {
            // Another instance has it.
            return;
        }
        divert(job, "--add");
        if (linksInto(job, LeaseGate.ROOT)) {
            Files.delete(job);
        } else if (Files.exists(job)) {
            DurableFile.rename(job, kept(job));
        }
        Files.createSymbolicLink(job, inGate(job));
        DurableFile.syncDirectory(job.getParent());
    }

    /** Completes the link to a cron file, in the open gate. */
    void enableCron(Path job) throws IOException {
        if (!Files.isSymbolicLink(inGate(job))) {
            Files.createSymbolicLink(inGate(job), kept(job));
            LeaseGate.notifyCron();
        }
    }

    void removeCron(Path job) throws IOException {
        boolean own = linksInto(job, gate.directory());
        if (own || !linksInto(job, LeaseGate.ROOT)) {
            divert(job, "--remove");
            if (own) {
                Files.delete(job);
            }
            if (Files.exists(kept(job)) && !Files.exists(job)) {
                DurableFile.rename(kept(job), job);
            }
        }
    }

    private static void divert(Path job, String action) throws IOException {
        if (Files.exists(DIVERSIONS)) {
            CommandResult result =
                    Command.of(
                                    "dpkg-divert",
                                    "--local",
                                    "--no-rename",
                                    "--divert",
                                    kept(job).toString(),
                                    action,
                                    job.toString())
                            .run(LIMIT);
            if (!result.succeeded()) {
                throw new PhrasedIOException(
                        "storage.command-failed", "dpkg-divert", result.lastLine());
            }
        }
    }

    /** Returns whether the file has changed. Several instances write the same ones. */
    static synchronized boolean write(Path file, String text) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), text.getBytes(UTF_8))) {
            return false;
        }
        DurableFile.makeDirectories(file.getParent());
        DurableFile.replace(file, text.getBytes(UTF_8), DurableFile.READABLE);
        return true;
    }
}
