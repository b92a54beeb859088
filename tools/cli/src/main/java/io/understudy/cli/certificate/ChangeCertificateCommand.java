package io.understudy.cli.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.core.view.InstalledView;
import java.time.Duration;

/** A command that gives all nodes another certificate, and says what became of it on each. */
abstract class ChangeCertificateCommand extends RemoteCommand {

    /** The node asks the others, each for some seconds. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    ChangeCertificateCommand(Console console) {
        super(console);
    }

    /** Asks a node for the change; returns how the command ends. */
    final int change(String method, String path, Object body) {
        NodeClient client = node.client(console).waiting(LIMIT);
        JsonNode answer = client.change(method, CertificateCommands.ALL + path, body);
        InstalledView installed = client.as(answer, InstalledView.class);
        tell(answer, () -> say(installed));
        return installed.failed().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private void say(InstalledView installed) {
        console.say("certificates.done", String.join(", ", installed.nodes()));
        installed.failed().forEach((node, why) -> console.say("certificates.failed", node, why));
        for (String notice : installed.notices()) {
            // A notice is its subject, a colon, and a list.
            String[] parts = notice.split(":", 2);
            console.say("certificates.notice-" + parts[0], parts[1]);
        }
    }
}
