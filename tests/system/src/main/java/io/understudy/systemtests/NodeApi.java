package io.understudy.systemtests;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.NoticesView;
import io.understudy.core.view.OperationView;
import io.understudy.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A node's REST, as the tools of one operator use it. Thread safe. */
public final class NodeApi {

    /** The name under which nodes note these requests. */
    public static final String OPERATOR = "li.wei";

    private static final JsonMapper JSON =
            Json.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    private static final String HOLD = "/api/v1/instances/" + Layout.INSTANCE + "/hold";

    private final String url;
    private final Path tokenFile;
    private final HttpClient client =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(Duration.ofSeconds(1))
                    .build();
    private volatile String lastFailure = "";

    NodeApi(String url, Path tokenFile) {
        this.url = url;
        this.tokenFile = tokenFile;
    }

    /** An answer with its status. */
    public record Answer(int status, String body) {

        /** What asks for patience. */
        private static final Set<Integer> NOT_YET = Set.of(404, 408, 409, 412, 429);

        /**
         * Returns whether the same request will never be taken: it is the request that is wrong,
         * and the node itself says so. Before the application is up its server answers in HTML.
         */
        public boolean isFinal() {
            boolean problem = body.startsWith("{");
            return problem && status >= 400 && status < 500 && !NOT_YET.contains(status);
        }
    }

    /** Returns the whole state as this node sees it; empty if it does not answer now. */
    public Optional<ClusterView> view() {
        try {
            Answer answer = send("GET", "/api/v1/cluster", null, Duration.ofSeconds(3));
            if (answer.status() == 200) {
                return Optional.of(JSON.readValue(answer.body(), ClusterView.class));
            }
            lastFailure = answer.toString();
        } catch (IOException down) {
            lastFailure = down.toString();
        }
        return Optional.empty();
    }

    /** Returns why {@link #view} was last empty. */
    String lastFailure() {
        return lastFailure;
    }

    /** Waits until this node reports a Hazelcast state for a member in {@code GET /members}. */
    public void awaitHazelcast(String member, String state) {
        Await.until(
                "Hazelcast of " + member + " is " + state,
                Cluster.SETTLE,
                () -> hazelcast(member),
                () -> hazelcast(member).equals(state));
    }

    private String hazelcast(String member) {
        try {
            String body = part("GET", "members", null).body();
            for (JsonNode host : JSON.readTree(body)) {
                if (host.path("name").asText().equals(member)) {
                    return host.at("/hazelcast/state").asText("none");
                }
            }
            return body;
        } catch (IOException down) {
            return down.toString();
        }
    }

    /** Returns how many characters the whole state has; 0 if it does not come. */
    public int size() {
        try {
            return send("GET", "/api/v1/cluster", null, Duration.ofSeconds(10)).body().length();
        } catch (IOException down) {
            return 0;
        }
    }

    /** Begins an action; the body is an {@link OperationView} or a problem. */
    public Answer act(String action) throws IOException {
        return act(Layout.INSTANCE, action);
    }

    /** Begins an action on an instance; the body is an {@link OperationView} or a problem. */
    public Answer act(String instance, String action) throws IOException {
        return send(
                "POST",
                "/api/v1/instances/" + instance + "/" + action,
                "{\"comment\":\"system test\"}",
                Duration.ofSeconds(5));
    }

    /** Changes the nodes of the group: {@code unpair} or {@code pair}. */
    public Answer shape(String action, String json) throws IOException {
        String path = "/api/v1/groups/" + Layout.INSTANCE + "/" + action;
        return send("POST", path, json, Duration.ofSeconds(12));
    }

    /** Holds the instance for so long, like {@code 5m}; the body is the hold or a problem. */
    public Answer hold(String lasts, String reason) throws IOException {
        return send(
                "POST",
                HOLD,
                "{\"for\":\"" + lasts + "\",\"reason\":\"" + reason + "\"}",
                Duration.ofSeconds(10));
    }

    /** Releases the instance. */
    public Answer release() throws IOException {
        return send("DELETE", HOLD, null, Duration.ofSeconds(10));
    }

    /** Changes who takes part: {@code remove} or {@code admit}. */
    public Answer member(String name, String action, String json) throws IOException {
        String path = "/api/v1/members/" + name + "/" + action;
        return send("POST", path, json, Duration.ofSeconds(30));
    }

    /** Returns how an operation is getting on. */
    public OperationView operation(String id) throws IOException {
        return operation(send("GET", "/api/v1/operations/" + id, null, Duration.ofSeconds(3)));
    }

    /** Reads an operation out of an answer. */
    static OperationView operation(Answer answer) throws IOException {
        return JSON.readValue(answer.body(), OperationView.class);
    }

    /** Returns the cold copies of an instance as this node sees them; empty if it does not say. */
    public Optional<CopiesView> copies(String instance) {
        return about(instance, "copies", CopiesView.class);
    }

    /** Returns how a run of copying gets on; empty if this node does not say. */
    public Optional<CopyRunView> copyRun(String instance, String id) {
        return about(instance, "copies/runs/" + id, CopyRunView.class);
    }

    /** Returns why an instance is where it is; empty if this node does not say. */
    public Optional<ExplanationView> explanation(String instance) {
        return about(instance, "explanation", ExplanationView.class);
    }

    private <T> Optional<T> about(String instance, String what, Class<T> view) {
        String path = "/api/v1/instances/" + instance + "/" + what;
        try {
            Answer answer = send("GET", path, null, Duration.ofSeconds(5));
            return answer.status() == 200
                    ? Optional.of(JSON.readValue(answer.body(), view))
                    : Optional.empty();
        } catch (IOException down) {
            return Optional.empty();
        }
    }

    /** Begins a run of copying; the body is a {@link CopyRunView} or a problem. */
    public Answer copy(String instance, String json) throws IOException {
        String path = "/api/v1/instances/" + instance + "/copies/runs";
        return send("POST", path, json, Duration.ofSeconds(15));
    }

    /** Reads a run of copying out of an answer. */
    public static CopyRunView copyRun(Answer answer) throws IOException {
        return JSON.readValue(answer.body(), CopyRunView.class);
    }

    /** Makes the cluster's groups as {@code yaml} says. */
    public Answer apply(String yaml) throws IOException {
        return send("PUT", "/api/v1/configuration?dryRun=false", yaml, Duration.ofSeconds(10));
    }

    /**
     * Makes the cluster's groups as {@code yaml} says if the node is ready for it.
     *
     * @return whether it did; if not it may yet
     * @throws AssertionError with the node's words if it never will
     */
    public boolean takes(String yaml) {
        try {
            Answer answer = apply(yaml);
            if (answer.isFinal()) {
                throw new AssertionError("the node refuses the group: " + answer.body());
            }
            return answer.status() == 200;
        } catch (IOException notUp) {
            return false;
        }
    }

    /**
     * Asks a part of the product through the node.
     *
     * @param path below {@code /api/v1/}
     * @param json null for none
     */
    public Answer part(String method, String path, String json) throws IOException {
        return send(method, "/api/v1/" + path, json, Duration.ofSeconds(20));
    }

    /** Sends a request without a body that may take long, such as an export. */
    public Answer slowly(String method, String path, Duration limit) throws IOException {
        return send(
                request("/api/v1/" + path, limit)
                        .setHeader("Accept", "text/csv, application/json;q=0.1")
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build());
    }

    /** Brings a file to a part; the path is below /api/v1. */
    public Answer file(String path, String text) throws IOException {
        return send(
                request("/api/v1/" + path, Duration.ofSeconds(20))
                        .header("Content-Type", "application/octet-stream")
                        .POST(HttpRequest.BodyPublishers.ofString(text))
                        .build());
    }

    /** Says who outside the cluster is told what is the matter, and who may read by SNMP. */
    public Answer notices(String settings) throws IOException {
        String body = "{\"settings\":" + settings + "}";
        return send("PUT", "/api/v1/notices", body, Duration.ofSeconds(15));
    }

    /** Tries a destination of notices; returns the nodes that reach it. */
    public List<String> reaching(String destination) {
        String path = "/api/v1/notices/destinations/" + destination + "/test";
        try {
            Answer answer = send("POST", path, "{}", Duration.ofSeconds(20));
            return Stream.of(JSON.readValue(answer.body(), NoticesView.Trial[].class))
                    .filter(NoticesView.Trial::arrived)
                    .map(NoticesView.Trial::node)
                    .sorted()
                    .toList();
        } catch (IOException notNow) {
            return List.of();
        }
    }

    /** Waits until the log has so many events of a code: they come to it in batches. */
    public void awaitTold(String code, long times) {
        Await.until(
                "%s is told %d times".formatted(code, times),
                Duration.ofSeconds(30),
                () -> {
                    try {
                        return told(code) >= times;
                    } catch (IOException notNow) {
                        return false;
                    }
                });
    }

    /** Returns how many events of a code the log has by now. */
    public long told(String code) throws IOException {
        String path = "/api/v1/events?limit=1000&code=" + code;
        Answer answer = send("GET", path, null, Duration.ofSeconds(10));
        if (answer.status() != 200) {
            throw new IOException("no events: " + answer);
        }
        Pattern told = Pattern.compile("\"code\" *: *\"" + code + '"');
        return told.matcher(answer.body()).results().count();
    }

    /** Returns the events from the first on, as the node prints them. */
    public String events() throws IOException {
        return send("GET", "/api/v1/events", null, Duration.ofSeconds(3)).body();
    }

    /** Returns the metrics as Prometheus reads them. */
    public String metrics() throws IOException {
        return send(request("/metrics", Duration.ofSeconds(10))
                        .setHeader("Accept", "text/plain")
                        .build())
                .body();
    }

    /** Asks as a load balancer does, without a token: does this node serve the instance? */
    public boolean active() throws IOException {
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create(
                                        url + "/api/v1/instances/" + Layout.INSTANCE + "/active"))
                        .timeout(Duration.ofSeconds(1))
                        .build();
        return send(request).status() == 200;
    }

    private HttpRequest.Builder request(String path, Duration limit) throws IOException {
        return HttpRequest.newBuilder(URI.create(url + path))
                .timeout(limit)
                .header("Authorization", "Bearer " + Files.readString(tokenFile).strip())
                .header("X-Operator", OPERATOR)
                .header("Accept", "application/json");
    }

    private Answer send(String method, String path, String body, Duration limit)
            throws IOException {
        HttpRequest.Builder request = request(path, limit);
        if (body == null) {
            request.method(method, HttpRequest.BodyPublishers.noBody());
        } else {
            boolean yaml = !body.startsWith("{");
            if (method.equals("PUT")) {
                request.header("If-Match", "*");
            }
            request.header("Content-Type", yaml ? "application/yaml" : "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body));
        }
        return send(request.build());
    }

    private Answer send(HttpRequest request) throws IOException {
        try {
            HttpResponse<String> answer =
                    client.send(request, HttpResponse.BodyHandlers.ofString());
            return new Answer(answer.statusCode(), answer.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
