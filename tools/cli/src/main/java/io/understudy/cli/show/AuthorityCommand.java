package io.understudy.cli.show;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.trust.Authorities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code understudy access ca}: by what people know the authority of the nodes' HTTPS, and how they
 * install it. It reads the node's own directory, not the network: that is what makes the
 * fingerprint worth comparing.
 */
@Command(name = "authority")
public final class AuthorityCommand implements Callable<Integer> {

    private static final String WINDOWS = "certutil -addstore Root understudy-authority.crt";

    /** Commands and names, which are the same in every language. */
    private static final String REST =
            """
              macOS     sudo security add-trusted-cert -d -k /Library/Keychains/System.keychain \
            understudy-authority.crt
              Debian    sudo cp %1$s /usr/local/share/ca-certificates/understudy.crt && \
            sudo update-ca-certificates
              Red Hat   sudo trust anchor %1$s
              Java      keytool -importcert -cacerts -alias understudy -file %1$s""";

    private final Console console;

    @Option(names = "--data", paramLabel = "DIR")
    private Path data;

    public AuthorityCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        List<Path> directories =
                data != null ? List.of(data) : new NodeOptions().dataDirectories(console);
        Path file =
                directories.stream()
                        .map(Authorities::file)
                        .filter(Files::isReadable)
                        .findFirst()
                        .orElseThrow(() -> console.failure(ExitCode.FAILED, "authority.none"));
        X509Certificate authority;
        try {
            authority = Authorities.read(file).get(0);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "authority.none");
        }
        console.say(
                "authority.found",
                authority.getSubjectX500Principal().getName(),
                Authorities.fingerprint(authority),
                authority.getNotAfter().toInstant(),
                file);
        console.say("authority.windows", file, WINDOWS);
        console.say("authority.firefox");
        console.out().println(REST.formatted(file));
        console.out().flush();
        return ExitCode.DONE;
    }
}
