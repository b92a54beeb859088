package io.understudy.cli.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code understudy service list}: lists the built-in services. */
@Command(name = "services")
public final class ListCommand extends RemoteCommand {

    public ListCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        JsonNode services = node.client(console).get(ServiceCommand.PATH);
        tell(services, () -> show(services));
        return ExitCode.DONE;
    }

    private void show(JsonNode services) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(console.messages().text("services.columns").split(",")));
        List<String> problems = new ArrayList<>();
        for (JsonNode service : services) {
            boolean enabled = service.path("enabled").asBoolean();
            List<String> addresses = new ArrayList<>();
            service.path("addresses").forEach(address -> addresses.add(address.asText()));
            String name = service.path("name").asText();
            rows.add(
                    List.of(
                            name,
                            console.messages()
                                    .text("services.state." + service.path("state").asText()),
                            enabled ? service.path("instance").asText() : "-",
                            enabled && !addresses.isEmpty() ? String.join(", ", addresses) : "-"));
            for (JsonNode on : service.path("nodes")) {
                if (!on.path("detail").asText().isEmpty()) {
                    problems.add(
                            "! "
                                    + name
                                    + " ("
                                    + on.path("node").asText()
                                    + "): "
                                    + on.path("detail").asText());
                }
            }
        }
        Table.print(console, rows);
        problems.forEach(console.out()::println);
        console.out().flush();
    }
}
