package io.understudy.cli.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.text.TypedPassword;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy access ldap}, and the same of the provider. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class SourceCommands extends CommandGroup {

    /** Where REST keeps the settings of both. */
    static final String SOURCES = "/api/v1/people/sources";

    private final Console console;
    private final String which;
    private final String secret;

    /**
     * @param which directory or provider
     * @param secret the key of its password
     */
    SourceCommands(Console console, String which, String secret) {
        this.console = console;
        this.which = which;
        this.secret = secret;
    }

    /** Shows the settings as a file for {@link #set}. */
    @Command
    int show(@Mixin NodeOptions node) {
        JsonNode settings = node.client(console).get(SOURCES).path(which);
        node.tell(
                console,
                settings,
                () -> {
                    if (settings.isObject()) {
                        console.out().print(SourceFile.write(settings));
                    } else {
                        console.say("people.source.none");
                    }
                });
        return ExitCode.DONE;
    }

    /** Sets it. */
    @Command
    int set(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "FILE", descriptionKey = "SOURCE") Path file,
            @Option(names = "--password", descriptionKey = "source.password") boolean asks) {
        ObjectNode settings = SourceFile.read(file, console);
        if (asks) {
            settings.put(secret, TypedPassword.read(console));
        }
        JsonNode now = node.client(console).change("PUT", SOURCES + "/" + which, settings);
        node.tell(console, now, () -> console.say("people.source.set"));
        return ExitCode.DONE;
    }

    /** Goes on without it. */
    @Command
    int remove(@Mixin NodeOptions node) {
        JsonNode now = node.client(console).change("DELETE", SOURCES + "/" + which, Map.of());
        node.tell(console, now, () -> console.say("people.source.removed"));
        return ExitCode.DONE;
    }
}
