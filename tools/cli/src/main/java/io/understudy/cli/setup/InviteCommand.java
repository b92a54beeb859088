package io.understudy.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.SavedText;
import io.understudy.core.join.OpenSeat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy cluster invite}: lets hosts join a cluster that is there, as after a new host.
 */
@Command(name = "invite")
public final class InviteCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(paramLabel = "NAME", descriptionKey = "MEMBERS")
    private List<String> names = List.of();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            defaultValue = "/etc/understudy/node.properties")
    private Path config;

    @Option(names = "--recover")
    private boolean recover;

    public InviteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        NodeSetup setup = NodeSetup.read(config, null, console);
        NodeConfiguration self = setup.node();
        List<OpenSeat> seats =
                OpenSeat.besides(self).stream()
                        .filter(seat -> names.isEmpty() || names.contains(seat.name()))
                        .toList();
        Set<String> unknown = new HashSet<>(names);
        seats.forEach(s -> unknown.remove(s.name()));
        if (!unknown.isEmpty()) {
            throw console.failure(
                    ExitCode.USAGE, "invite.unknown", String.join(", ", unknown), config);
        }
        try {
            byte[] secret = SavedText.secret(Files.readAllBytes(setup.secret()));
            boolean wasRemoved = recover && prepareReplacement(setup);
            Welcoming.run(
                    console,
                    self,
                    seats,
                    new String(secret, StandardCharsets.UTF_8),
                    recover ? " --recover" : "");
            console.say("setup.all", "understudy status");
            if (wasRemoved && !seats.get(0).role().equals("witness")) {
                console.say("invite.pair", names.get(0));
            }
            return ExitCode.DONE;
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "invite.secret", setup.secret(), e);
        }
    }

    /** Checks that the member is lost, and admits it if it was removed. Returns whether it was. */
    private boolean prepareReplacement(NodeSetup setup) {
        if (names.size() != 1) {
            throw console.failure(ExitCode.USAGE, "invite.which");
        }
        String name = names.get(0);
        Endpoints.Entry own = new Endpoints.Entry(setup.url(), setup.data().resolve("token"));
        NodeClient client = new NodeClient(List.of(own), console);
        for (JsonNode member : client.get("/api/v1/cluster").path("members")) {
            if (!member.path("name").asText().equals(name)) {
                continue;
            }
            if (member.path("contact").asText().equals("HEARD")) {
                throw console.failure(ExitCode.FAILED, "invite.online", name);
            }
            if (member.path("removed").asBoolean()) {
                client.post(RestPath.ofMember(name) + "/admit", Map.of());
                return true;
            }
        }
        return false;
    }
}
