package io.understudy.access.external;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import io.understudy.access.account.model.ProviderSettings;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends the SDK's requests with the JDK's HTTP client, to limit the total time and the size of each
 * response. Redirects are not followed.
 */
final class OidcTransport {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private String trustedPem;
    private HttpClient client;

    /** Returns whether an address is an HTTPS URL without credentials or fragment. */
    static boolean isHttps(String address) {
        try {
            URI uri = URI.create(address);
            return "https".equalsIgnoreCase(uri.getScheme())
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getFragment() == null;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** Sends a request, and returns the JSON object of a successful response. */
    ObjectNode fetch(ProviderSettings settings, HTTPRequest request) throws RefusedException {
        return json(settings, send(settings, request));
    }

    /** Sends a request, and returns the response whatever its status. */
    HttpResponse<byte[]> send(ProviderSettings settings, HTTPRequest request)
            throws RefusedException {
        CompletableFuture<HttpResponse<byte[]>> response =
                client(settings.authority()).sendAsync(convert(request), head -> new LimitedBody());
        try {
            return response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException(ErrorCode.NOT_READY, Phrase.of("this-node-stopping"));
        } catch (TimeoutException e) {
            throw OidcErrors.unavailable(
                    settings, Phrase.of("heard.no-answer", TIMEOUT.toSeconds()));
        } catch (ExecutionException e) {
            throw OidcErrors.unavailable(settings, Phrase.plain(String.valueOf(e.getCause())));
        } finally {
            response.cancel(true);
        }
    }

    /** Returns the JSON object of a successful response. */
    static ObjectNode json(ProviderSettings settings, HttpResponse<byte[]> response)
            throws RefusedException {
        if (response.statusCode() != 200) {
            throw OidcErrors.unavailable(
                    settings, Phrase.of("provider-status", response.uri(), response.statusCode()));
        }
        try {
            if (PeerJson.read(response.body(), JsonNode.class) instanceof ObjectNode object) {
                return object;
            }
        } catch (IOException notJson) {
            // Reported below.
        }
        throw OidcErrors.unavailable(settings, Phrase.of("provider-no-object", response.uri()));
    }

    private static HttpRequest convert(HTTPRequest request) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(request.getURI()).timeout(TIMEOUT);
        request.getHeaderMap()
                .forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        if (request.getMethod() == HTTPRequest.Method.POST) {
            builder.POST(HttpRequest.BodyPublishers.ofString(request.getBody()));
        }
        return builder.setHeader("Accept", "application/json").build();
    }

    private synchronized HttpClient client(String pem) throws RefusedException {
        if (!pem.equals(trustedPem)) {
            client =
                    HttpClient.newBuilder()
                            .connectTimeout(TIMEOUT)
                            .followRedirects(HttpClient.Redirect.NEVER)
                            .sslContext(TrustedCertificates.context(pem))
                            .build();
            trustedPem = pem;
        }
        return client;
    }
}
