package io.understudy.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that asks a node, and tells the answer to people or to programs. */
public abstract class RemoteCommand implements Callable<Integer> {

    protected final Console console;

    @Mixin protected NodeOptions node;

    protected RemoteCommand(Console console) {
        this.console = console;
    }

    /** As {@link NodeOptions#tell}. */
    protected final void tell(JsonNode answer, Runnable people) {
        node.tell(console, answer, people);
    }
}
