package io.understudy.cli.services;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Parameters;

/** A command about one built-in service. */
abstract class ServiceCommand extends RemoteCommand {
    static final String PATH = "/api/v1/services";

    private static final List<String> NAMES = List.of("radius", "devices", "licences", "presence");

    /** The node waits for its peer, and for PostgreSQL to be unpacked. */
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);

    @Parameters(index = "0", paramLabel = "SERVICE", descriptionKey = "services.name")
    private String name;

    ServiceCommand(Console console) {
        super(console);
    }

    /** Returns the name of the service. The American spelling of licences is accepted too. */
    final String service() {
        String service = name.toLowerCase(Locale.ROOT).replace("licenses", "licences");
        if (!NAMES.contains(service)) {
            throw console.failure(
                    ExitCode.USAGE, "services.unknown", name, String.join(", ", NAMES));
        }
        return service;
    }

    final String path() {
        return PATH + "/" + service();
    }

    final NodeClient client() {
        return node.client(console).waiting(ANSWER_LIMIT);
    }
}
