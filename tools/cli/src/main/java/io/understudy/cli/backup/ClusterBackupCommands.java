package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.RestoreTime;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.show.Bytes;
import io.understudy.cli.text.Columns;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.join.HostFile;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.database.PostgresRelease;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Requests and output that the commands for cluster backups share. */
public final class ClusterBackupCommands {

    /** The REST resource. */
    public static final String PATH = "/api/v1/cluster-backup";

    /** A request that tests a target or asks another node may take this long. */
    static final Duration START_LIMIT = Duration.ofSeconds(60);

    /** How long a command waits for a run by default. */
    public static final Duration LIMIT = Duration.ofHours(24);

    private static final long POLL_MILLIS = 500;
    private static final int PROGRESS_WIDTH = 12;

    private ClusterBackupCommands() {}

    /** Makes a backup now, into the places of the schedule. */
    public static void backUp(Console console, NodeOptions node, Duration limit)
            throws InterruptedException {
        JsonNode run = run(console, node.client(console), "/archives", Map.of(), limit);
        node.tell(
                console,
                run,
                () -> {
                    run.path("warnings")
                            .forEach(
                                    warning ->
                                            console.out()
                                                    .println(Columns.printable(warning.asText())));
                    console.say(
                            "archive.ran", run.path("archive").asText(), run.path("node").asText());
                });
    }

    /** Restores the newest backup beside the live data, reads it and deletes it. */
    public static void drill(Console console, NodeOptions node, Duration limit)
            throws InterruptedException {
        JsonNode run = run(console, node.client(console), "/drills", Map.of(), limit);
        node.tell(
                console,
                run,
                () ->
                        console.say(
                                "archive.drilled",
                                run.path("archive").asText(),
                                run.path("node").asText()));
    }

    static Passphrase passphrase(Console console, Path file) {
        try {
            return Passphrase.of(SavedFile.password(file));
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "archive.passphrase-unreadable", file, e);
        }
    }

    /**
     * Reads a time in this host's zone, and shows how it was understood. Null stands for the
     * latest.
     */
    static Optional<Instant> time(Console console, String typed) {
        ZonedDateTime now = ZonedDateTime.now(Clock.systemDefaultZone());
        try {
            Optional<Instant> time =
                    typed == null ? Optional.empty() : RestoreTime.parse(typed, now);
            time.ifPresent(
                    instant ->
                            console.err()
                                    .println(
                                            console.messages()
                                                    .text(
                                                            "archive.time-read",
                                                            DateTimeFormatter.ISO_OFFSET_DATE_TIME
                                                                    .format(
                                                                            instant.atZone(
                                                                                    now.getZone())),
                                                            now.getZone())));
            console.err().flush();
            return time;
        } catch (BackupException e) {
            throw failure(console, "--to-time", e);
        }
    }

    /** Reads rclone's configuration; null stands for the user's own. */
    static String rcloneConfig(Console console, Path named) {
        Path file =
                named != null
                        ? named
                        : Path.of(
                                System.getProperty("user.home"),
                                ".config",
                                "rclone",
                                "rclone.conf");
        try {
            Checked<String> text = SavedFile.text(file);
            if (!text.isGood()) {
                throw new IOException(text.problems().get(0).sentence());
            }
            return text.orThrow();
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "archive.rclone-unreadable", file, e);
        }
    }

    /** Waits for a run, and throws if it fails. On a terminal it shows the progress. */
    static JsonNode await(Console console, NodeClient client, JsonNode begun, Duration limit)
            throws InterruptedException {
        String path = PATH + "/runs/" + begun.path("id").asText();
        long start = System.nanoTime();
        JsonNode run = client.get(path);
        while (run.path("state").asText().equals("RUNNING")) {
            if (System.nanoTime() - start > limit.toNanos()) {
                throw console.failure(ExitCode.IN_PROGRESS, "archive.still-running");
            }
            if (console.terminal() && run.path("bytes").asLong() > 0) {
                console.err()
                        .print(
                                Columns.fit(Bytes.show(run.path("bytes").asLong()), PROGRESS_WIDTH)
                                        + "\r");
            }
            Thread.sleep(POLL_MILLIS);
            run = client.get(path);
        }
        if (!run.path("state").asText().equals("DONE")) {
            throw new Failure(
                    ExitCode.FAILED, run.path("error").asText(), run.path("next").asText());
        }
        return run;
    }

    /** Starts a run, and waits for it. */
    static JsonNode run(Console console, NodeClient any, String path, Map<String, ?> body)
            throws InterruptedException {
        return run(console, any, path, body, LIMIT);
    }

    private static JsonNode run(
            Console console, NodeClient any, String path, Map<String, ?> body, Duration limit)
            throws InterruptedException {
        JsonNode begun = any.waiting(START_LIMIT).post(PATH + path, body);
        return await(console, any.staying(), begun, limit);
    }

    /**
     * Has a node write an archive and read it back, and returns its name.
     *
     * @param passphraseFile empty for the passphrase of the schedule
     */
    public static String createAndVerify(
            Console console, NodeClient client, Optional<Path> passphraseFile)
            throws InterruptedException {
        Map<String, String> body =
                passphraseFile
                        .map(file -> Map.of("passphrase", passphrase(console, file).reveal()))
                        .orElse(Map.of());
        String archive = run(console, client, "/archives", body).path("archive").asText();
        run(console, client, "/archives/" + RestPath.encoded(archive) + "/verify", body);
        return archive;
    }

    static void requireSameMajor(BackupManifest manifest) throws BackupException {
        if (manifest.postgresqlMajor() != PostgresRelease.MAJOR) {
            throw new BackupException(
                    Phrase.of(
                            "backup.other-postgresql",
                            manifest.postgresqlMajor(),
                            PostgresRelease.MAJOR),
                    Phrase.of("backup.use-release", manifest.version()));
        }
    }

    /** Returns how this command restores. Without a database it needs no distribution. */
    static RestoreOptions restoreOptions(
            Console console, BackupManifest manifest, Optional<String> postgresql, Path cache) {
        return new RestoreOptions(
                ".restored",
                Optional.empty(),
                postgresql,
                cache,
                manifest.databases().stream()
                        .findAny()
                        .map(
                                any ->
                                        Distribution.find(console)
                                                .home()
                                                .resolve("lib")
                                                .resolve("node")));
    }

    /** Describes what went wrong with an archive. */
    static Failure failure(Console console, Object archive, IOException cause) {
        BackupException known = BackupException.of(cause);
        Locale locale = console.messages().locale();
        return new Failure(
                ExitCode.FAILED,
                console.messages().text("archive.failed", archive, known.phrase().in(locale)),
                known.next().in(locale));
    }

    static void describe(Console console, BackupManifest manifest) {
        console.say(
                "archive.summary",
                manifest.cluster(),
                manifest.created().truncatedTo(ChronoUnit.SECONDS),
                manifest.version());
        for (Store database : manifest.databases()) {
            console.say("archive.database", database);
        }
        manifest.hosts().stream()
                .flatMap(host -> host.files().stream())
                .map(HostFile::path)
                .filter(path -> path.startsWith("/"))
                .distinct()
                .forEach(path -> console.say("archive.file", Columns.printable(path)));
        for (Phrase warning : manifest.warnings()) {
            console.out().println(warning.in(console.messages().locale()));
        }
        console.out().flush();
    }
}
