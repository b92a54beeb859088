package io.understudy.cli.copy;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.backup.ClusterBackupCommands;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy backup drill}: loads sets into scratch databases, counts and checks them. */
@Command(name = "drill")
public final class DrillCommand extends RunCommand {

    @Parameters(index = "1..*", paramLabel = "DATABASE", descriptionKey = "run.databases")
    private List<String> databases = List.of();

    @Option(names = "--set", paramLabel = "ID", descriptionKey = "run.set")
    private String set;

    public DrillCommand(Console console) {
        super(console, "DRILL");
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
    String set() {
        return set;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (instance != null) {
            return super.call();
        }
        if (set != null) {
            throw new Failure(
                    ExitCode.USAGE,
                    console.messages().text("usage.missing", "INSTANCE"),
                    console.messages().text("usage.next", "understudy backup drill"));
        }
        ClusterBackupCommands.drill(console, node, limit(ClusterBackupCommands.LIMIT));
        return ExitCode.DONE;
    }
}
