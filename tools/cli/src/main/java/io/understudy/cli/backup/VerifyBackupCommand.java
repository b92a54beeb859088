package io.understudy.cli.backup;

import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code understudy backup verify}: reads a whole archive and its log, without a node. */
@Command(name = "verify")
public final class VerifyBackupCommand implements Callable<Integer> {

    private final Console console;

    @Mixin private ArchiveOptions archive = new ArchiveOptions();

    public VerifyBackupCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        try (ArchiveOptions source = archive;
                RestoreSource reader = source.open(console, any -> true)) {
            reader.verify();
            source.requireComplete(console);
            RestorePlan.check(reader.manifest());
            ClusterBackupCommands.describe(console, reader.manifest());
            boolean complete =
                    reader.manifest().warnings().stream()
                            .noneMatch(warning -> warning.key().startsWith("backup.without-"));
            console.say(
                    complete ? "archive.verified" : "archive.verified-partial", archive.shown());
        } catch (IOException e) {
            throw archive.failure(console, e);
        }
        return ExitCode.DONE;
    }
}
