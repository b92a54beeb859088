package io.understudy.cli.act;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.trust.Authorities;
import io.understudy.cli.trust.TlsFailures;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy access trust URL}: has this user trust a cluster's authority from now on, once
 * its fingerprint was compared. There is no way past the comparison.
 */
@Command(name = "login")
public final class LoginCommand implements Callable<Integer> {

    private final Console console;

    @Parameters(index = "0", paramLabel = "URL", descriptionKey = "URL")
    private String url;

    @Option(names = "--fingerprint", paramLabel = "SHA-256")
    private String fingerprint;

    public LoginCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        String base = url.contains("://") ? url : "https://" + url;
        if (!base.startsWith("https://") || !NodeOptions.isAddress(base)) {
            throw console.failure(ExitCode.USAGE, "login.bad-url", url);
        }
        try {
            List<X509Certificate> chain = TlsFailures.chain(base);
            Authorities trusted =
                    Authorities.of(
                            console.environment(), new NodeOptions().dataDirectories(console));
            if (trusted.know(chain)) {
                console.say("login.known", base);
                return ExitCode.DONE;
            }
            X509Certificate authority = chain.get(chain.size() - 1);
            if (authority.getBasicConstraints() < 0) {
                throw console.failure(
                        ExitCode.FAILED,
                        "login.no-authority",
                        base,
                        authority.getIssuerX500Principal().getName(),
                        "keytool -importcert -cacerts -alias own -file FILE");
            }
            compare(authority);
            Authorities.keep(console.environment(), authority);
            console.say("login.kept", base);
            return ExitCode.DONE;
        } catch (IOException e) {
            throw console.failure(ExitCode.UNREACHABLE, "tls.none", base, e);
        }
    }

    private void compare(X509Certificate authority) {
        String seen = Authorities.fingerprint(authority);
        if (fingerprint != null) {
            if (!digits(fingerprint).equals(digits(seen))) {
                throw console.failure(ExitCode.FAILED, "login.other", seen);
            }
            return;
        }
        console.say("login.compare", authority.getSubjectX500Principal().getName(), seen);
        if (!console.terminal() || System.console() == null) {
            throw console.failure(ExitCode.USAGE, "login.needs-fingerprint");
        }
        String answer = System.console().readLine("%s ", console.messages().text("login.ask"));
        if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).equals("yes")) {
            throw console.failure(ExitCode.FAILED, "login.other", seen);
        }
    }

    private static String digits(String fingerprint) {
        return fingerprint.replaceAll("[^0-9A-Fa-f]", "").toUpperCase(Locale.ROOT);
    }
}
