package io.understudy.cli.trust;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cluster.tls.ShownChain;
import io.understudy.core.https.CertificateNames;
import io.understudy.core.https.Validity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Why a node is not trusted by HTTPS, in words: the JDK names the step of its own at which it gave
 * up.
 */
public record TlsFailures(Console console, Clock clock) {

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int HTTPS = 443;

    /** Returns the failure for a connection to {@code url} that broke off with {@code thrown}. */
    public Failure of(String url, Authorities trusted, IOException thrown) {
        try {
            return of(url, trusted, chain(url), thrown);
        } catch (IOException e) {
            return console.failure(ExitCode.UNREACHABLE, "tls.none", url, thrown);
        }
    }

    Failure of(
            String url, Authorities trusted, List<X509Certificate> chain, IOException otherwise) {
        X509Certificate own = chain.get(0);
        String host = URI.create(url).getHost();
        if (!trusted.know(chain)) {
            String issuer = own.getIssuerX500Principal().getName();
            return console.failure(ExitCode.FAILED, "tls.unknown", url, issuer);
        }
        Validity validity = CertificateNames.validity(own);
        Instant now = clock.instant();
        if (now.isBefore(validity.from()) || now.isAfter(validity.to())) {
            Instant shown = now.truncatedTo(ChronoUnit.SECONDS);
            return console.failure(
                    ExitCode.FAILED, "tls.time", url, validity.from(), validity.to(), shown);
        }
        if (!CertificateNames.fits(own, host)) {
            return console.failure(
                    ExitCode.FAILED, "tls.name", url, host, CertificateNames.of(own));
        }
        return console.failure(ExitCode.UNREACHABLE, "client.no-answer", url, otherwise);
    }

    /** Returns what is shown at the address of a URL. */
    public static List<X509Certificate> chain(String url) throws IOException {
        URI uri = URI.create(url);
        int port = uri.getPort() < 0 ? HTTPS : uri.getPort();
        String host = uri.getHost().replaceAll("^\\[|]$", "");
        return ShownChain.at(new InetSocketAddress(host, port), LIMIT);
    }
}
