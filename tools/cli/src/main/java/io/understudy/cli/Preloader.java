package io.understudy.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.core.view.ClusterView;
import io.understudy.os.threads.Threads;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.Locale;
import java.util.Set;

/**
 * Prepares the JSON mapper and the texts on a second core while the arguments are parsed. These
 * take a third of the run time of the commands that operators and monitoring systems repeat.
 */
final class Preloader {

    private static final Set<String> COMMANDS = Set.of("status", "alarms");

    private Preloader() {}

    /** Returns at once. */
    static void startFor(String[] arguments) {
        if (arguments.length > 0 && COMMANDS.contains(arguments[0])) {
            Threads.start("preload", () -> load(arguments[0]));
        }
    }

    private static void load(String command) {
        // The mapper caches the deserializers that it builds for a reader.
        NodeClient.JSON.readerFor(command.equals("status") ? ClusterView.class : JsonNode.class);
        Messages.in(Locale.ENGLISH);
        Phrase.texts(Locale.ENGLISH);
    }
}
