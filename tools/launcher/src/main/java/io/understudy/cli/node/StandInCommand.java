package io.understudy.cli.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy stand-in}: tells scripts of version 0.1 that a cold start needs none. */
@Command(name = "stand-in")
public final class StandInCommand implements Callable<Integer> {

    private final Console console;

    @Option(names = "--config", paramLabel = "FILE", descriptionKey = "no-effect")
    @SuppressWarnings("unused")
    private Path config;

    @Option(names = "--json")
    private boolean json;

    public StandInCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        String note = console.messages().text("stand-in.nothing");
        ObjectNode answer =
                JsonNodeFactory.instance.objectNode().put("started", false).put("note", note);
        console.out().println(json ? answer.toPrettyString() : note);
        console.out().flush();
        return ExitCode.DONE;
    }
}
