package io.understudy.cli.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.text.Columns;
import io.understudy.core.config.parse.SavedText;
import io.understudy.core.view.CertificateView;
import io.understudy.core.view.InstalledView;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy access certificates}: shows and replaces the HTTPS certificates of the nodes.
 */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class CertificateCommands extends CommandGroup {

    private static final String ALL = "/api/v1/certificates";
    private static final String LABEL = "certificates.";

    /** The node asks the others, each for some seconds. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** More is no certificate, and the node would not take it. */
    private static final int MOST_BYTES = 256 * 1024;

    private static final int DER_SEQUENCE = 0x30;

    private final Console console;

    public CertificateCommands(Console console) {
        this.console = console;
    }

    @Command
    int show(@Mixin NodeOptions node) {
        NodeClient client = node.client(console).waiting(LIMIT);
        JsonNode answer = client.get(ALL);
        node.tell(
                console,
                answer,
                () -> answer.forEach(one -> print(client.as(one, CertificateView.class))));
        return ExitCode.DONE;
    }

    private String text(String key, Object... values) {
        return console.messages().text(LABEL + key, values);
    }

    private void print(CertificateView one) {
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

    @Command
    int install(
            @Mixin NodeOptions node,
            @Parameters(arity = "1..*", paramLabel = "FILE", descriptionKey = "CERTIFICATE")
                    List<Path> files,
            @Option(
                            names = "--password-file",
                            paramLabel = "FILE",
                            descriptionKey = "certificates.password-file")
                    Path passwordFile) {
        Map<String, String> body = new LinkedHashMap<>();
        StringBuilder pem = new StringBuilder();
        for (Path file : files) {
            byte[] content = read(file, "certificates.unreadable");
            if (!isBinary(content)) {
                pem.append(TextDecoder.lenient(content)).append('\n');
            } else if (body.put("pkcs12", Base64.getEncoder().encodeToString(content)) != null) {
                throw console.failure(ExitCode.USAGE, "certificates.two-binary", file);
            }
        }
        body.put("pem", pem.toString());
        if (body.containsKey("pkcs12") || pem.indexOf("ENCRYPTED") >= 0) {
            body.put("password", password(passwordFile));
        }
        return change(node, "PUT", "/own", body);
    }

    /** PKCS #12 begins with an ASN.1 sequence whose length is in the long or indefinite form. */
    private static boolean isBinary(byte[] content) {
        return content.length > 1 && content[0] == DER_SEQUENCE && (content[1] & 0xf8) == 0x80;
    }

    /** Never an argument, which every user of the host could read. */
    private String password(Path passwordFile) {
        if (passwordFile != null) {
            byte[] content = read(passwordFile, "certificates.password-unreadable");
            return SavedText.password(content)
                    .value()
                    .orElseThrow(
                            () ->
                                    console.failure(
                                            ExitCode.USAGE, "certificates.password-unreadable"));
        }
        java.io.Console terminal = System.console();
        char[] typed =
                terminal == null
                        ? null
                        : terminal.readPassword(
                                "%s ", console.messages().text("certificates.password"));
        return typed == null ? "" : new String(typed);
    }

    /** Reads a file, or a pipe such as /dev/stdin. */
    private byte[] read(Path file, String failure) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MOST_BYTES + 1);
            if (content.length <= MOST_BYTES) {
                return content;
            }
        } catch (IOException unreadable) {
            // Said below.
        }
        throw console.failure(ExitCode.USAGE, failure, file);
    }

    @Command
    int back(@Mixin NodeOptions node) {
        return change(node, "DELETE", "/own", Map.of());
    }

    @Command
    int renew(@Mixin NodeOptions node) {
        return change(node, "POST", "/renew", Map.of());
    }

    private int change(NodeOptions node, String method, String path, Object body) {
        NodeClient client = node.client(console).waiting(LIMIT);
        JsonNode answer = client.change(method, ALL + path, body);
        InstalledView installed = client.as(answer, InstalledView.class);
        node.tell(console, answer, () -> say(installed));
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
