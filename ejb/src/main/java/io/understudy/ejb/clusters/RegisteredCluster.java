package io.understudy.ejb.clusters;

import io.understudy.access.account.model.ApiToken;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.pki.X509Certificates;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Another cluster and how to read its status. Component names are the stored format.
 *
 * @param urls the consoles of its nodes, such as {@code https://alpha:8443}
 * @param authority the only CA certificates to trust, as PEM
 * @param token an API token of that cluster
 */
public record RegisteredCluster(String name, List<String> urls, String authority, String token) {
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} ._-]{0,63}");
    private static final Pattern TOKEN = Pattern.compile(ApiToken.PREFIX + "[!-~]{1,200}");
    private static final Pattern ORIGIN = Pattern.compile("https://[^/?#@]{1,260}");

    /** Strips white space and final slashes. A missing value becomes empty. */
    public RegisteredCluster {
        name = strip(name);
        urls =
                Stream.ofNullable(urls)
                        .flatMap(List::stream)
                        .map(url -> strip(url).replaceFirst("/$", ""))
                        .filter(url -> !url.isEmpty())
                        .distinct()
                        .toList();
        authority = strip(authority);
        token = strip(token);
    }

    /** Returns the same registration with another token. */
    public RegisteredCluster withToken(String other) {
        return new RegisteredCluster(name, urls, authority, other);
    }

    private static String strip(String text) {
        return text == null ? "" : text.strip();
    }

    /** The errors quote no value, because a token may have been pasted into the wrong field. */
    void validate() throws RefusedException {
        if (!NAME.matcher(name).matches() || name.contains(ApiToken.PREFIX)) {
            throw invalid(Phrase.of("clusters.bad-name"), Phrase.of("clusters.bad-name.next"));
        }
        if (urls.isEmpty()
                || urls.size() > 2
                || !urls.stream().allMatch(RegisteredCluster::isOrigin)) {
            throw invalid(Phrase.of("clusters.bad-url"), Phrase.of("clusters.bad-url.next"));
        }
        trust();
        if (!TOKEN.matcher(token).matches()) {
            throw invalid(Phrase.of("clusters.bad-token"), Phrase.of("clusters.bad-token.next"));
        }
    }

    private static boolean isOrigin(String url) {
        try {
            URI uri = URI.create(url);
            return ORIGIN.matcher(url).matches() && uri.getHost() != null && uri.getPort() <= 65535;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    SSLContext trust() throws RefusedException {
        try {
            return X509Certificates.trusting(
                    Optional.of(authority.getBytes(StandardCharsets.US_ASCII)));
        } catch (GeneralSecurityException | IOException unreadable) {
            throw invalid(Phrase.of("clusters.bad-ca"), Phrase.of("clusters.bad-ca.next"));
        }
    }

    private static RefusedException invalid(Phrase cause, Phrase next) {
        return new RefusedException(ErrorCode.MALFORMED_REQUEST, cause, next);
    }

    /** Leaves the token out. */
    @Override
    public String toString() {
        return name + ": " + String.join(", ", urls);
    }
}
