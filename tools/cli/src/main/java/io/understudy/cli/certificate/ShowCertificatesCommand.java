package io.understudy.cli.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.CertificateView;
import java.time.Duration;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code understudy access certificates show}: what each node shows by HTTPS, and until when. */
@Command(name = "show")
final class ShowCertificatesCommand extends RemoteCommand {

    private static final Duration LIMIT = Duration.ofSeconds(12);
    private static final String LABEL = "certificates.";

    ShowCertificatesCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console).waiting(LIMIT);
        JsonNode answer = client.get(CertificateCommands.ALL);
        tell(answer, () -> answer.forEach(one -> show(client.as(one, CertificateView.class))));
        return ExitCode.DONE;
    }

    private String text(String key, Object... values) {
        return console.messages().text(LABEL + key, values);
    }

    private void show(CertificateView one) {
        if (one.sha256() == null) {
            console.out().println(one.node() + "  " + text("none"));
        } else {
            String left = one.daysLeft() < 0 ? text("over") : text("left", one.daysLeft());
            console.out()
                    .println(
                            "%s  %s. %s"
                                    .formatted(
                                            one.node(), left, text(one.own() ? "own" : "cluster")));
            line("names", String.join(", ", one.names()));
            line("issuer", one.issuer());
            line("from", one.from());
            line("until", one.until());
            line("sha256", one.sha256());
        }
        if (one.problem() != null) {
            console.out().println("  " + one.problem());
        }
    }

    private void line(String label, String value) {
        int width =
                Stream.of("names", "issuer", "from", "until", "sha256")
                        .mapToInt(key -> Columns.width(text(key)))
                        .max()
                        .orElseThrow();
        console.out().println("  " + Columns.fit(text(label), width) + "  " + value);
    }
}
