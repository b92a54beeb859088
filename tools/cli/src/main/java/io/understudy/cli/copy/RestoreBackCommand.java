package io.understudy.cli.copy;

import io.understudy.cli.Console;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy backup standby undo}: the databases that the last restore replaced are live
 * again. Asks nothing, as both are kept: the same command brings the other ones back.
 */
@Command(name = "back")
public final class RestoreBackCommand extends RunCommand {

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "DATABASE",
            descriptionKey = "restore.back.databases")
    private List<String> databases;

    public RestoreBackCommand(Console console) {
        super(console, "BACK");
    }

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    void setInstance(String name) {
        instance = name;
    }

    @Override
    List<String> databases() {
        return databases;
    }
}
