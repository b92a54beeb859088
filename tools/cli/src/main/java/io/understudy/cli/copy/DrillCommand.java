package io.understudy.cli.copy;

import io.understudy.cli.Console;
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

    @Override
    List<String> databases() {
        return databases;
    }

    @Override
    String set() {
        return set;
    }
}
