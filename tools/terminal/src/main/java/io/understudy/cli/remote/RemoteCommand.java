package io.understudy.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that asks a node, and tells the answer to people or to programs. */
public abstract class RemoteCommand implements Callable<Integer> {

    protected final Console console;

    @Mixin protected NodeOptions node = new NodeOptions();

    protected RemoteCommand(Console console) {
        this.console = console;
    }

    /** As {@link NodeOptions#tell}. */
    protected final void tell(JsonNode answer, Runnable people) {
        node.tell(console, answer, people);
    }

    /**
     * Returns a message of a response in the user's language, or in English if its code is unknown.
     */
    protected final Optional<String> message(JsonNode holder, String field) {
        return Optional.ofNullable(holder.get(field + EnglishInJson.SUFFIX))
                .map(coded -> NodeClient.JSON.convertValue(coded, Phrase.class))
                .filter(Phrase::known)
                .map(phrase -> phrase.in(console.messages().locale()))
                .or(() -> Optional.ofNullable(holder.path(field).textValue()));
    }
}
