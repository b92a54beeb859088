package io.understudy.cli.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.text.Columns;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.join.HostFile;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import picocli.CommandLine;

/** Registers the commands of {@code understudy cluster-backup}. */
public final class ClusterBackupCommands {

    /** The REST resource. */
    public static final String PATH = "/api/v1/cluster-backup";

    private ClusterBackupCommands() {}

    /** Adds the commands. */
    public static void add(CommandLine line, Console console) {
        CommandLine group = new CommandLine(new CommandGroup());
        group.addSubcommand(new CreateBackupCommand(console));
        group.addSubcommand(new VerifyBackupCommand(console));
        group.addSubcommand(new RestoreClusterCommand(console));
        group.addSubcommand(new ScheduleBackupCommand(console));
        group.addSubcommand(new ListBackupsCommand(console));
        group.addSubcommand(new RestoreDatabaseCommand(console));
        group.addSubcommand(new ExportDatabaseCommand(console));
        line.addSubcommand("cluster-backup", group);
    }

    static Passphrase passphrase(Console console, Path file) {
        try {
            return Passphrase.of(SavedFile.password(file));
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "archive.passphrase-unreadable", file, e);
        }
    }

    /** Describes what went wrong with an archive. */
    static Failure failure(Console console, Path archive, IOException cause) {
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
        for (BackupManifest.Database database : manifest.databases()) {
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
