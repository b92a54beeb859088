package io.understudy.cli.people;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.TypedPassword;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy access ldap try}: who somebody is there, and which role that gives. */
@Command(name = "try")
final class TryDirectoryCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "PERSON", descriptionKey = "PERSON")
    private String name;

    @Option(names = "--file", paramLabel = "FILE", descriptionKey = "SOURCE")
    private Path file;

    @Option(names = "--password", descriptionKey = "source.password")
    private boolean asks;

    TryDirectoryCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Map<String, Object> trial = new HashMap<>(Map.of("name", name));
        if (file != null) {
            trial.put("settings", SourceFile.read(file, console));
        }
        if (asks) {
            trial.put("password", TypedPassword.read(console));
        }
        JsonNode found =
                node.client(console).post(SourceCommands.SOURCES + "/directory/trial", trial);
        tell(found, () -> tell(found));
        boolean good = !found.path("role").asText().isEmpty();
        return good && (!asks || found.path("proven").asBoolean())
                ? ExitCode.DONE
                : ExitCode.FAILED;
    }

    private void tell(JsonNode found) {
        String server = found.path("server").asText();
        String person = found.path("person").asText();
        if (person.isEmpty()) {
            console.say("people.source.nobody", server);
            return;
        }
        console.say("people.source.found", server, person);
        if (asks) {
            boolean right = found.path("proven").asBoolean();
            console.say(
                    right ? "people.source.right" : "people.source.wrong",
                    found.path("said").asText());
        }
        found.path("groups").forEach(group -> console.out().println("  " + group.asText()));
        String role = found.path("role").asText();
        if (role.isEmpty()) {
            console.say("people.source.no-role");
        } else {
            console.say("people.source.role", console.messages().text("people.role." + role));
        }
    }
}
