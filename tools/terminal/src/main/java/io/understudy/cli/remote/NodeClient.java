package io.understudy.cli.remote;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.trust.Authorities;
import io.understudy.cli.trust.TlsFailures;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.SavedText;
import io.understudy.json.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Speaks REST to one of several nodes: the first that takes the connection. Keys that this version
 * does not know are ignored, so that it can show what a newer node says.
 */
public final class NodeClient {

    /** Reads and writes the bodies; also for {@code --json}. */
    public static final ObjectMapper JSON =
            Json.lenientBuilder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(15);

    private static final Duration CHANGE_LIMIT = Duration.ofMinutes(2);

    private final List<Endpoints.Entry> nodes;
    private final Console console;
    private final Duration answerLimit;
    private HttpClient http;
    private Endpoints.Entry answered;

    /**
     * @param nodes which, in the order to try them; at least one
     * @param console for the texts of failures
     */
    public NodeClient(List<Endpoints.Entry> nodes, Console console) {
        this(nodes, console, ANSWER_LIMIT);
    }

    private NodeClient(List<Endpoints.Entry> nodes, Console console, Duration answerLimit) {
        this.nodes = List.copyOf(nodes);
        this.console = console;
        this.answerLimit = answerLimit;
    }

    private synchronized HttpClient http() {
        if (http != null) {
            return http;
        }
        HttpClient.Builder client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT_LIMIT);
        if (usesTls()) {
            client.sslContext(trust());
        }
        http = client.build();
        return http;
    }

    private boolean usesTls() {
        return nodes.stream().anyMatch(node -> node.url().startsWith("https:"));
    }

    private SSLContext trust() {
        try {
            return authorities().context();
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "tls.trust", e);
        }
    }

    /** Where this user can read a node's token, that node's authority lies beside it. */
    private Authorities authorities() throws IOException {
        return Authorities.of(
                console.environment(),
                nodes.stream().map(node -> node.tokenFile().toAbsolutePath().getParent()).toList());
    }

    private Failure untrusted(Endpoints.Entry node, SSLException thrown) {
        try {
            return new TlsFailures(console, Clock.systemUTC())
                    .of(node.url(), authorities(), thrown);
        } catch (IOException e) {
            return console.failure(ExitCode.FAILED, "tls.trust", e);
        }
    }

    /**
     * Returns a client for the node alone that answered last, for what only that one remembers; for
     * all if none has.
     */
    public NodeClient staying() {
        return answered == null ? this : new NodeClient(List.of(answered), console, answerLimit);
    }

    /** Returns the base address of the node that is tried first. */
    public String url() {
        return nodes.get(0).url();
    }

    /** Returns a client that waits so long for each answer: for what takes its time. */
    public NodeClient waiting(Duration limit) {
        return new NodeClient(nodes, console, limit);
    }

    /**
     * Gets a resource.
     *
     * @param path after the node's base address, with query
     * @throws Failure if no node answers, or the one that does refuses
     */
    public JsonNode get(String path) {
        if (usesTls()) {
            return call("GET", path, HttpRequest.BodyPublishers.noBody(), "application/json");
        }
        return atOneOf(
                true,
                node ->
                        read(
                                node,
                                HttpAnswer.get(
                                        URI.create(node.url() + path),
                                        headers(node),
                                        CONNECT_LIMIT,
                                        answerLimit)));
    }

    /**
     * Gets what is no JSON, as it is.
     *
     * @param type the media type that is asked for
     * @throws Failure if no node answers, or the one that does refuses
     */
    public String text(String path, String type) {
        return atOneOf(
                true,
                node -> {
                    HttpRequest request = request(node, path).setHeader("Accept", type).build();
                    HttpResponse<String> answer =
                            http().send(request, HttpResponse.BodyHandlers.ofString());
                    if (answer.statusCode() == 200 && !answer.body().isEmpty()) {
                        return answer.body();
                    }
                    return read(node, answer).toString();
                });
    }

    /**
     * Streams a resource into an existing file.
     *
     * @throws Failure if no node answers, or the one that does refuses
     */
    public void download(String path, String type, Path file) {
        HttpResponse.BodyHandler<String> handler =
                head ->
                        head.statusCode() == 200
                                ? HttpResponse.BodySubscribers.mapping(
                                        HttpResponse.BodySubscribers.ofFile(
                                                file,
                                                StandardOpenOption.WRITE,
                                                StandardOpenOption.TRUNCATE_EXISTING),
                                        saved -> "{}")
                                : HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8);
        atOneOf(
                true,
                node ->
                        read(
                                node,
                                http().send(
                                                request(node, path)
                                                        .setHeader("Accept", type)
                                                        .build(),
                                                handler)));
    }

    /** Posts {@code body}, written as JSON. */
    public JsonNode post(String path, Object body) {
        try {
            return call(
                    "POST",
                    path,
                    HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)),
                    "application/json");
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot be written as JSON: " + body, e);
        }
    }

    /** Posts without a body, on the condition of an If-Match header. */
    public JsonNode postIfMatch(String path, String condition) {
        return forChange()
                .call(
                        "POST",
                        path,
                        HttpRequest.BodyPublishers.noBody(),
                        "application/json",
                        "If-Match",
                        condition);
    }

    /** Posts a file. */
    public JsonNode upload(String path, HttpRequest.BodyPublisher file) {
        return call("POST", path, file, "application/octet-stream");
    }

    /** Deletes a resource; returns what the node says of it. */
    public JsonNode delete(String path) {
        return call("DELETE", path, HttpRequest.BodyPublishers.noBody(), "application/json");
    }

    /**
     * Puts a YAML document.
     *
     * @param condition the header If-Match: a version in double quotes, or {@code *}
     */
    public JsonNode put(String path, String yaml, String condition) {
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofString(yaml);
        return forChange().call("PUT", path, body, "application/yaml", "If-Match", condition);
    }

    /** A change of the configuration is first checked on both hosts, step by step. */
    private NodeClient forChange() {
        NodeClient patient = waiting(Collections.max(List.of(answerLimit, CHANGE_LIMIT)));
        patient.http = http;
        patient.answered = answered;
        return patient;
    }

    /** Sends a change that holds whatever the object is like, written as JSON. */
    public JsonNode change(String method, String path, Object body) {
        try {
            // The app server refuses a DELETE that has a body.
            HttpRequest.BodyPublisher json =
                    method.equals("DELETE")
                            ? HttpRequest.BodyPublishers.noBody()
                            : HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body));
            return call(method, path, json, "application/json", "If-Match", "*");
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the body cannot be written as JSON", e);
        }
    }

    /**
     * Opens a stream of server-sent events, which the caller closes.
     *
     * @param path after the node's base address, with query
     * @throws Failure if no node answers, or the one that does refuses
     */
    public EventLines stream(String path) {
        return atOneOf(
                true,
                node -> {
                    EventLines stream = new EventLines();
                    HttpResponse<String> answer =
                            http().send(
                                            request(node, path)
                                                    .setHeader("Accept", "text/event-stream")
                                                    .GET()
                                                    .build(),
                                            head ->
                                                    head.statusCode() == 200
                                                            ? lines(stream)
                                                            : HttpResponse.BodySubscribers.ofString(
                                                                    StandardCharsets.UTF_8));
                    if (answer.statusCode() != 200) {
                        read(node, answer);
                    }
                    return stream;
                });
    }

    /** Is there as soon as the head is; the lines go to the stream as they come. */
    private static HttpResponse.BodySubscriber<String> lines(EventLines stream) {
        HttpResponse.BodySubscriber<Void> whole =
                HttpResponse.BodySubscribers.fromLineSubscriber(stream);
        return new HttpResponse.BodySubscriber<>() {
            @Override
            public CompletionStage<String> getBody() {
                return CompletableFuture.completedFuture("");
            }

            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                whole.onSubscribe(subscription);
            }

            @Override
            public void onNext(List<ByteBuffer> bytes) {
                whole.onNext(bytes);
            }

            @Override
            public void onError(Throwable gone) {
                whole.onError(gone);
            }

            @Override
            public void onComplete() {
                whole.onComplete();
            }
        };
    }

    /** Turns an answer into one of the view records. */
    public <T> T as(JsonNode node, Class<T> type) {
        try {
            return JSON.treeToValue(node, type);
        } catch (JsonProcessingException e) {
            throw console.failure(ExitCode.FAILED, "client.strange", nodes.get(0).url());
        }
    }

    private JsonNode call(
            String method,
            String path,
            HttpRequest.BodyPublisher body,
            String contentType,
            String... headers) {
        return atOneOf(
                method.equals("GET"),
                node -> {
                    HttpRequest.Builder request =
                            request(node, path)
                                    .header("Content-Type", contentType)
                                    .method(method, body);
                    if (headers.length > 0) {
                        request.headers(headers);
                    }
                    return read(
                            node,
                            http().send(request.build(), HttpResponse.BodyHandlers.ofString()));
                });
    }

    private HttpRequest.Builder request(Endpoints.Entry node, String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(node.url() + path)).timeout(answerLimit);
        headers(node).forEach(request::header);
        return request;
    }

    private Map<String, String> headers(Endpoints.Entry node) {
        return Map.of(
                "Authorization",
                "Bearer " + token(node.tokenFile()),
                "Accept",
                "application/json, application/problem+json",
                "Accept-Language",
                console.messages().language(),
                "X-Operator",
                operator());
    }

    /** What is asked of one node. */
    private interface Question<T> {
        T ask(Endpoints.Entry node) throws IOException, InterruptedException, NotUp;
    }

    /**
     * Asks one node after the other until one answers.
     *
     * @param reads whether the question changes nothing, and so may be asked again
     */
    private <T> T atOneOf(boolean reads, Question<T> question) {
        List<String> tried = new ArrayList<>();
        Failure unanswered = null;
        for (Endpoints.Entry node : nodes) {
            try {
                T answer = question.ask(node);
                answered = node;
                return answer;
            } catch (NotUp e) {
                unanswered = e.failure();
            } catch (ConnectException | HttpConnectTimeoutException e) {
                tried.add(node.url());
            } catch (SSLException e) {
                throw untrusted(node, e);
            } catch (IOException e) {
                unanswered =
                        console.failure(ExitCode.UNREACHABLE, "client.no-answer", node.url(), e);
                if (!reads || e instanceof HttpTimeoutException) {
                    // Sent perhaps: trying the next node could do it twice.
                    throw unanswered;
                }
                // Killed while it answered, which is when people look: the next one knows more.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw console.failure(ExitCode.UNREACHABLE, "client.no-answer", node.url(), e);
            }
        }
        throw unanswered != null ? unanswered : unreachable(String.join(", ", tried));
    }

    private Failure unreachable(String urls) {
        return StartCommand.of(nodes.get(0), KnownNodes.read(console))
                .map(command -> console.failure(ExitCode.UNREACHABLE, "client.down", urls, command))
                .orElseGet(() -> console.failure(ExitCode.UNREACHABLE, "client.unreachable", urls));
    }

    /** Who asks, for the event log: noted there, not trusted. */
    private static String operator() {
        return System.getProperty("user.name", "").replaceAll("[^A-Za-z0-9._@-]", "_");
    }

    private String token(Path file) {
        try {
            return new String(
                    SavedText.secret(Files.readAllBytes(file)), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "client.token-unreadable", file);
        }
    }

    /** The node's server is up and the application is not: nothing was done, ask the next one. */
    private static final class NotUp extends Exception {

        private static final long serialVersionUID = 1L;

        private final transient Failure failure;

        NotUp(Failure failure) {
            super(failure);
            this.failure = failure;
        }

        Failure failure() {
            return failure;
        }
    }

    private JsonNode read(Endpoints.Entry node, HttpResponse<String> answer) throws NotUp {
        return read(node, HttpAnswer.of(answer));
    }

    private JsonNode read(Endpoints.Entry node, HttpAnswer answer) throws NotUp {
        JsonNode body = null;
        try {
            body = JSON.readTree(answer.body());
        } catch (JsonProcessingException e) {
            if (answer.status() < 400) {
                throw console.failure(ExitCode.FAILED, "client.strange", node.url());
            }
        }
        if (answer.status() < 400 && body != null && !body.isMissingNode()) {
            return body;
        }
        boolean asked = answer.method().equals("GET");
        throw refusal(node, answer.status(), body, asked);
    }

    /**
     * A node that boots answers 404, 403, 503, a 500 of the server's own and even an empty 200
     * before the application is there. Of what was to be done a 500 may be the end.
     */
    private Failure refusal(Endpoints.Entry node, int status, JsonNode body, boolean asked)
            throws NotUp {
        if (body == null || !body.isObject() || !body.has("code")) {
            // The application's own 500 always has a body.
            boolean empty = body != null && body.isMissingNode();
            if (Set.of(200, 403, 404, 503).contains(status) || status == 500 && (asked || empty)) {
                throw new NotUp(
                        console.failure(ExitCode.UNREACHABLE, "client.not-up", node.url(), status));
            }
            return console.failure(ExitCode.FAILED, "client.status", node.url(), status);
        }
        if (body.get("translated") instanceof ObjectNode translated) {
            ((ObjectNode) body).setAll(translated);
        }
        String cause = text(body, "detail", text(body, "title", "HTTP " + status));
        List<String> details = new ArrayList<>();
        for (String list : new String[] {"errors", "problems"}) {
            for (JsonNode problem : body.path(list)) {
                String field = text(problem, "field", "");
                details.add(
                        (field.isEmpty()
                                        ? ""
                                        : Problem.place(field, console.messages().locale()) + " ")
                                + text(problem, "problem", "")
                                + ": "
                                + text(problem, "mend", ""));
            }
        }
        String code = text(body, "code", "");
        return new Failure(
                ExitCode.FAILED, cause + " [" + code + "]", next(node, code, body), details);
    }

    /** A node's advice is for programs too; a terminal has options in place of headers. */
    private String next(Endpoints.Entry node, String code, JsonNode body) {
        return console.messages().find("client.next." + code).isPresent()
                ? console.messages().text("client.next." + code, node.url(), node.tokenFile())
                : text(body, "next", "");
    }

    private static String text(JsonNode node, String field, String otherwise) {
        String value = node.path(field).asText("");
        return value.isEmpty() || value.equals("null") ? otherwise : value;
    }
}
