package io.understudy.ejb.clusters;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.access.external.LimitedBody;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.view.Headline;
import io.understudy.ejb.clusters.ClusterSummary.Answer;
import io.understudy.ejb.clusters.ClusterSummary.ConsoleError;
import io.understudy.node.face.RefusedException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads the headline of one registered cluster from each of its URLs. Never blocks. */
final class ClusterClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_HEADLINE_LENGTH = 16 * 1024;

    private final RegisteredCluster cluster;
    private final HttpClient http;

    ClusterClient(RegisteredCluster cluster) throws RefusedException {
        this.cluster = cluster;
        this.http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .connectTimeout(TIMEOUT)
                        .sslContext(cluster.trust())
                        .build();
    }

    /** Completes normally within the timeout, whatever the cluster does. */
    CompletableFuture<ClusterSummary> read() {
        List<CompletableFuture<Answer>> answers = cluster.urls().stream().map(this::ask).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList())
                .thenApply(all -> ClusterSummary.of(cluster.name(), all));
    }

    private CompletableFuture<Answer> ask(String url) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url + "/api/v1/cluster/overview"))
                        .header("Authorization", "Bearer " + cluster.token())
                        .header("Accept", "application/json")
                        .build();
        CompletableFuture<HttpResponse<byte[]>> exchange =
                http.sendAsync(request, head -> new LimitedBody());
        // The request's own timeout would not cover the body. Cancelling closes the connection.
        return exchange.copy()
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .handle(
                        (response, failure) -> {
                            exchange.cancel(true);
                            return failure == null
                                    ? answer(url, response)
                                    : new Answer(url, errorOf(failure), null);
                        });
    }

    private static ConsoleError errorOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return ConsoleError.UNTRUSTED;
            }
            if (cause instanceof LimitedBody.TooLargeException) {
                return ConsoleError.BAD_ANSWER;
            }
        }
        return ConsoleError.UNREACHABLE;
    }

    /** A node answers 429 to repeated wrong tokens. */
    private static ConsoleError errorOf(int status) {
        return switch (status) {
            case 401, 403, 429 -> ConsoleError.TOKEN_REFUSED;
            case 301, 302, 303, 307, 308 -> ConsoleError.REDIRECTED;
            default -> status >= 500 ? ConsoleError.NOT_READY : ConsoleError.BAD_ANSWER;
        };
    }

    private Answer answer(String url, HttpResponse<byte[]> response) {
        if (response.statusCode() != 200) {
            return new Answer(url, errorOf(response.statusCode()), null);
        }
        try {
            return new Answer(url, null, headline(response.body()));
        } catch (IOException unreadable) {
            return new Answer(url, ConsoleError.BAD_ANSWER, null);
        }
    }

    /**
     * Reads only the headline, so that the rest may differ between releases. Null if it is null.
     */
    private Headline headline(byte[] body) throws IOException {
        JsonNode overview = PeerJson.read(body, JsonNode.class);
        if (overview == null) {
            throw new IOException("the answer is empty");
        }
        JsonNode headline = overview.at("/cluster/headline");
        String json = headline.toString();
        if (!(headline.isNull() || headline.at("/what/text").isTextual())
                || json.length() > MAX_HEADLINE_LENGTH
                || json.contains(cluster.token())) {
            throw new IOException("the answer has no headline that can be shown");
        }
        return PeerJson.read(json.getBytes(StandardCharsets.UTF_8), Headline.class);
    }
}
