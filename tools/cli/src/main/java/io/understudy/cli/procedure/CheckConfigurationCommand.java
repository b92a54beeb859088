package io.understudy.cli.procedure;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.host.arbiter.ArbiterCheck;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Reads the groups from standard input as a node of this build would. Nodes of other builds run
 * this before an upgrade or a rollback, so its name, input and exit code must not change. A 1.1
 * node cannot test the gateway for the token vote, so that is done here too.
 */
@Command(name = "check-configuration", hidden = true)
public record CheckConfigurationCommand(Console console, InputStream in)
        implements Callable<Integer> {

    private static final Path NODE_FILE = Path.of("/etc/understudy/node.properties");

    @Override
    public Integer call() throws IOException {
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        List<Problem> problems =
                text.isBlank()
                        ? List.of()
                        : YamlDocument.groups(text, ValidationContext.unknown()).problems();
        console.told(problems).forEach(console.err()::println);
        return problems.isEmpty() && hasUsableGateway() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private boolean hasUsableGateway() {
        // Since 1.2, the calling node says that it watches the arbiter itself.
        if (console.environment().containsKey("UNDERSTUDY_ARBITER_WATCHED")
                || !Files.exists(NODE_FILE)) {
            return true;
        }
        NodeConfiguration node = NodeSetup.read(NODE_FILE, null, console).node();
        if (node.arbiter().filter(settings -> settings.kind() == Arbiter.GATEWAY).isEmpty()) {
            return true;
        }
        try {
            // 1.1 does not start with that key, so there could be no rollback.
            if (!node.arbiter().orElseThrow().gatewayTokens().isEmpty()) {
                return refuse(console.messages().text("upgrade.tokens-later"));
            }
            ArbiterCheck.run(node);
            return true;
        } catch (PhrasedIOException e) {
            return refuse(Phrase.cause(e).in(console.messages().locale()));
        }
    }

    private boolean refuse(String why) {
        console.err().println(console.messages().text("upgrade.arbiter", why));
        return false;
    }
}
