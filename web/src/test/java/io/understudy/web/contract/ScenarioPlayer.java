package io.understudy.web.contract;

import static io.understudy.web.contract.Scenario.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.testsupport.WaitTimeoutError;
import io.understudy.web.openapi.OpenApiValidator;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Sends the requests of scenarios. It knows the application by HTTP alone. */
final class ScenarioPlayer {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");
    private static final List<String> AUDIT_FIELDS =
            List.of("who how from permission object before after outcome comment".split(" ", -1));

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI api;
    private final Installation installation;
    private final Map<String, String> tokens = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private final Set<String> runningDeviceJobs = new HashSet<>();
    private long lastAudited;

    /** The page cursor of the last response, for a query. */
    private String next = "";

    /** Creates a token for each actor. */
    ScenarioPlayer(URI api, Installation installation) throws Exception {
        this.api = api;
        this.installation = installation;
        tokens.put("root", Installation.TOKEN);
        addActor("viewer", "viewer");
        addActor("operator", "operator", "devices.push");
        addActor("plain-operator", "operator");
        addActor("administrator", "administrator");
    }

    private void addActor(String actor, String role, String... permissions) throws Exception {
        String order =
                JSON.writeValueAsString(
                        Map.of("name", actor + "-token", "role", role, "permissions", permissions));
        HttpResponse<String> created =
                send(
                        request("root", "/people/tokens")
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(order)));
        assertEquals(201, created.statusCode(), created.body());
        tokens.put(actor, body(created).get("token").asText());
    }

    /** Forgets the variables and audit records of the previous scenario. */
    void beginScenario() throws Exception {
        variables.clear();
        variables.putAll(installation.ports());
        Awaitility.await("an audit record of the end of each device job")
                .atMost(LIMIT)
                .pollInSameThread()
                .until(() -> newAuditRecords().isEmpty() && runningDeviceJobs.isEmpty());
    }

    /** Plays a step, and returns it with what happened in place of its recording. */
    Step play(Step step) throws Exception {
        if (step.isAction()) {
            installation.perform(step.verb(), expand(step, step.target()), variables);
            return step;
        }
        HttpResponse<String> response = sendUntilSettled(step);
        OpenApiValidator.check(bodyAsSent(step), response);
        JsonNode body = body(response);
        next = URLEncoder.encode(body.path("next").asText(), StandardCharsets.UTF_8);
        for (String save : step.option("save")) {
            String[] words = save.split(" ", 2);
            String value = body.at(words[1]).asText("");
            assertFalse(value.isEmpty(), step + ": nothing at " + words[1] + " in " + body);
            variables.put(words[0], value);
        }
        if (body instanceof ObjectNode object && !step.option("only").isEmpty()) {
            object.retain(words(step, "only"));
        }
        Normaliser normaliser = new Normaliser(variables, words(step, "varies"), Instant.now());
        return step.with(
                new Step.Result(
                        response.statusCode(),
                        contentType(response),
                        normaliser.apply(withPathAsWritten(step, body)),
                        normaliser.apply(withPathAsWritten(step, auditRecordsOf(step)))));
    }

    private String bodyAsSent(Step step) {
        // A saved file has line breaks, which a JSON string must escape.
        String lineBreak = step.option("json").isEmpty() ? "\n" : "\\n";
        return Stream.of("json", "file", "upload")
                .flatMap(kind -> step.option(kind).stream())
                .map(line -> expand(step, line).replace("\n", lineBreak))
                .collect(Collectors.joining("\n"));
    }

    private static Set<String> words(Step step, String option) {
        return step.option(option).isEmpty()
                ? Set.of()
                : Set.of(String.join(" ", step.option(option)).split(" ", -1));
    }

    /** Problems and audit records quote the path, which may hold generated keys. */
    private JsonNode withPathAsWritten(Step step, JsonNode node) throws IOException {
        String written = step.target().substring(1).split("\\?", 2)[0];
        return JSON.readTree(node.toString().replace(expand(step, written), written));
    }

    private HttpResponse<String> sendUntilSettled(Step step) throws Exception {
        long start = System.nanoTime();
        while (true) {
            HttpResponse<String> response = send(request(step));
            JsonNode body = body(response);
            if (step.option("until").stream().allMatch(condition -> holds(condition, body))) {
                return response;
            }
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                throw new WaitTimeoutError(step + ": never " + step.option("until") + ": " + body);
            }
            // Only the last attempt counts.
            newAuditRecords();
            Thread.sleep(100);
        }
    }

    private static boolean holds(String condition, JsonNode body) {
        String[] words = condition.split(" ", 2);
        String value = body.at(words[0]).asText("");
        return words.length == 1 ? !value.isEmpty() : value.equals(words[1]);
    }

    private HttpRequest.Builder request(Step step) throws IOException {
        HttpRequest.Builder request = request(step.actor(), expand(step, step.target()));
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.noBody();
        for (String kind : List.of("json", "file")) {
            if (!step.option(kind).isEmpty()) {
                String type = kind.equals("json") ? "application/json" : "application/octet-stream";
                request.setHeader("Content-Type", type);
                body = HttpRequest.BodyPublishers.ofString(bodyAsSent(step));
            }
        }
        for (String name : step.option("upload")) {
            request.setHeader("Content-Type", "application/octet-stream");
            body = HttpRequest.BodyPublishers.ofFile(Scenario.DIRECTORY.resolve(name));
        }
        for (String header : step.option("header")) {
            String[] words = header.split(": ", 2);
            request.setHeader(words[0], words[1]);
        }
        return request.method(step.verb(), body);
    }

    private HttpRequest.Builder request(String actor, String target) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(api + target)).timeout(LIMIT);
        if (actor.equals("nobody")) {
            return request;
        }
        assertNotNull(tokens.get(actor), "there is no actor " + actor);
        return request.header("Authorization", "Bearer " + tokens.get(actor));
    }

    private String expand(Step step, String text) {
        return VARIABLE.matcher(text)
                .replaceAll(
                        found -> {
                            String name = found.group(1);
                            String value = name.equals("next") ? next : variables.get(name);
                            assertNotNull(value, step + ": nothing has saved " + found.group());
                            return Matcher.quoteReplacement(value);
                        });
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String contentType(HttpResponse<String> response) {
        return response.headers().firstValue("Content-Type").orElse("-");
    }

    private static JsonNode body(HttpResponse<String> response) throws IOException {
        return contentType(response).contains("json")
                ? JSON.readTree(response.body())
                : JSON.valueToTree(response.body().split("(?<=\n)", 0));
    }

    private ArrayNode auditRecordsOf(Step step) throws Exception {
        ArrayNode records = newAuditRecords();
        for (String count : step.option("audits")) {
            Awaitility.await(step + ": audit records")
                    .atMost(LIMIT)
                    .pollInSameThread()
                    .until(
                            () ->
                                    records.addAll(newAuditRecords()).size()
                                            >= Integer.parseInt(count));
        }
        return records;
    }

    /** Returns the records since the last call, oldest first. */
    private ArrayNode newAuditRecords() throws Exception {
        HttpResponse<String> page = send(request("root", "/audit?limit=5"));
        assertEquals(200, page.statusCode(), page.body());
        long known = lastAudited;
        ArrayNode records = JSON.createArrayNode();
        for (JsonNode record : body(page).get("records")) {
            long number = record.get("number").asLong();
            if (number > known) {
                lastAudited = Math.max(lastAudited, number);
                if (!endsDeviceJob(record)) {
                    records.insert(0, ((ObjectNode) record).retain(AUDIT_FIELDS));
                }
            }
        }
        return records;
    }

    /** A device job ends during any later step, so the record of its result belongs to none. */
    private boolean endsDeviceJob(JsonNode record) {
        if (!record.get("object").asText().equals("POST devices/jobs")
                || !record.hasNonNull("operation")) {
            return false;
        }
        // The two records of a job may be read in either order.
        String operation = record.get("operation").asText();
        if (!runningDeviceJobs.remove(operation)) {
            runningDeviceJobs.add(operation);
        }
        return !record.get("outcome").asText().equals("BEGUN");
    }
}
