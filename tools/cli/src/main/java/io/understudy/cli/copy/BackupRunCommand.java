package io.understudy.cli.copy;

import io.understudy.cli.Console;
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

    @Override
    List<String> databases() {
        return databases;
    }
}
