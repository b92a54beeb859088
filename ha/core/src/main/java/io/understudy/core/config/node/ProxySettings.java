package io.understudy.core.config.node;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.parse.Problem;
import io.understudy.text.Phrase;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The node file's settings for a reverse proxy in front of the console.
 *
 * @param publicUrl where browsers open the console, such as {@code https://ha.example.com/}
 * @param trustedProxies the hosts whose {@code X-Forwarded-For} header is believed
 */
public record ProxySettings(Optional<String> publicUrl, List<IpAddress> trustedProxies) {

    /** No proxy. */
    public static final ProxySettings NONE = new ProxySettings(Optional.empty(), List.of());

    static final String PUBLIC_URL = "https.public-url";
    static final String TRUSTED_PROXIES = "https.trusted-proxies";

    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65535;

    public ProxySettings {
        trustedProxies = List.copyOf(trustedProxies);
    }

    /** Parses the values of both keys, which may be empty, and reports what is wrong. */
    static ProxySettings read(String url, String proxies, List<Problem> problems) {
        Optional<String> origin = origin(url);
        if (!url.isEmpty() && origin.isEmpty()) {
            problems.add(
                    new Problem(
                            PUBLIC_URL,
                            Phrase.of("proxy.invalid-url", url),
                            Phrase.of("write", "https://ha.example.com/")));
        }
        List<IpAddress> trusted = new ArrayList<>();
        for (String proxy : proxies.isEmpty() ? new String[0] : proxies.split("[,;\\s]+")) {
            IpAddress.parse(proxy)
                    .ifPresentOrElse(
                            trusted::add,
                            () ->
                                    problems.add(
                                            new Problem(
                                                    TRUSTED_PROXIES,
                                                    Phrase.of("proxy.invalid-address", proxy),
                                                    Phrase.of("write", "10.77.0.4, 10.77.0.5"))));
        }
        return new ProxySettings(origin, trusted);
    }

    /** Returns the URL as browsers write it, because providers compare it letter by letter. */
    private static Optional<String> origin(String url) {
        try {
            URI uri = new URI(url);
            if (!"https".equalsIgnoreCase(uri.getScheme())
                    || uri.getHost() == null
                    || uri.getPort() == 0
                    || uri.getPort() > MAX_PORT
                    || uri.getRawUserInfo() != null
                    || uri.getRawPath().length() > 1
                    || uri.getRawQuery() != null
                    || uri.getRawFragment() != null) {
                return Optional.empty();
            }
            String port =
                    uri.getPort() < 0 || uri.getPort() == HTTPS_PORT ? "" : ":" + uri.getPort();
            return Optional.of("https://" + uri.getHost().toLowerCase(Locale.ROOT) + port + "/");
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    String writtenProxies() {
        return trustedProxies.stream().map(IpAddress::toString).collect(Collectors.joining(","));
    }

    /**
     * Returns the address of the client behind trusted proxies. Each proxy appends the address of
     * its own peer, so only the end of the list can be believed.
     *
     * @param peer the address of the connection
     * @param forwardedFor all {@code X-Forwarded-For} headers, joined by commas
     */
    public String clientAddress(String peer, String forwardedFor) {
        String client = peer;
        String[] hops = forwardedFor.split(",", -1);
        for (int i = hops.length - 1; i >= 0 && isTrusted(client); i--) {
            Optional<IpAddress> hop = IpAddress.parse(withoutPort(hops[i].strip()));
            if (hop.isEmpty()) {
                break;
            }
            client = hop.get().toString();
        }
        return client;
    }

    private boolean isTrusted(String address) {
        return IpAddress.parse(address).filter(trustedProxies::contains).isPresent();
    }

    /** Some proxies write {@code 192.0.2.1:50000} or {@code [2001:db8::1]:50000}. */
    private static String withoutPort(String hop) {
        return hop.replaceFirst("^(?:\\[(.*)]|([0-9.]+))(?::[0-9]+)?$", "$1$2");
    }
}
