package io.understudy.cli.act;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code understudy store reset}: tells scripts of version 0.1 that votes need no reset. It asks no
 * node, as it is said when nodes are in trouble.
 */
@Command(name = "reset")
public final class StoreResetCommand extends RemoteCommand {

    @Option(names = "--yes", descriptionKey = "no-effect")
    @SuppressWarnings("unused")
    private boolean yes;

    public StoreResetCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        String note = console.messages().text("store.reset.nothing");
        tell(
                JsonNodeFactory.instance.objectNode().put("reset", false).put("note", note),
                () -> console.out().println(note));
        return ExitCode.DONE;
    }
}
