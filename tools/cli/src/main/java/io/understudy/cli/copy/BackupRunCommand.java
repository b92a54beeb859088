package io.understudy.cli.copy;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.backup.ClusterBackupCommands;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy backup run}: backs up now, beside the schedule. */
@Command(name = "run")
public final class BackupRunCommand extends RunCommand {

    @Parameters(index = "1..*", paramLabel = "DATABASE", descriptionKey = "run.databases")
    private List<String> databases = List.of();

    public BackupRunCommand(Console console) {
        super(console, "BACKUP");
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "INSTANCE",
            descriptionKey = "backup.instance")
    void setInstance(String name) {
        instance = name;
    }

    @Override
    List<String> databases() {
        return databases;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (instance != null) {
            return super.call();
        }
        ClusterBackupCommands.backUp(console, node, limit(ClusterBackupCommands.LIMIT));
        return ExitCode.DONE;
    }
}
