package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A pair installed by steps 1 to 4 of the set-up guide, on which tests follow the set-up pages of
 * the services. Each page replaces the group of the one before.
 */
final class GuidePair implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(150);

    private final BareHosts hosts;
    private CompletableFuture<Void> setup;

    private GuidePair(BareHosts hosts) {
        this.hosts = hosts;
    }

    /** Installs two nodes and a witness by the guide. */
    static GuidePair install(BareHosts hosts) throws IOException {
        GuidePair pair = new GuidePair(hosts);
        try {
            String guide = hosts.guide();
            BareHosts.follow(
                    guide.substring(0, guide.indexOf("**5. ")),
                    (host, lines) ->
                            pair.typeSetup(
                                    host,
                                    host.equals(BareHosts.CLIENT)
                                            ? "cd " + BuiltPackages.checkout() + "\n" + lines
                                            : lines));
            pair.awaitSetup();
            return pair;
        } catch (IOException | RuntimeException | AssertionError e) {
            pair.close();
            throw e;
        }
    }

    /** Wraps hosts that the test installs itself. */
    static GuidePair on(BareHosts hosts) {
        return new GuidePair(hosts);
    }

    /** Types a block; {@code setup} stays open, and {@code join} gets the code that it shows. */
    void typeSetup(String host, String lines) {
        if (lines.contains("understudy setup ")) {
            setup = hosts.beginSetup(host, lines);
        } else if (BareHosts.CODE.matcher(lines).find()) {
            hosts.type(host, "understudy join " + hosts.awaitCode(Layout.ALPHA));
        } else {
            hosts.type(host, lines);
        }
    }

    /** Waits until {@code setup} has ended. */
    void awaitSetup() {
        setup.join();
    }

    BareHosts hosts() {
        return hosts;
    }

    /** Types the shell blocks of a section word for word. Each must name its hosts. */
    void follow(String page, String heading) throws IOException {
        follow(page, heading, hosts::type);
    }

    /** As {@link #follow(String, String)}, for a section that needs input or a wait. */
    void follow(String page, String heading, BareHosts.Typist typist) throws IOException {
        String section = hosts.section(page, heading);
        long blocks = Pattern.compile("```sh").matcher(section).results().count();
        assertEquals(
                Math.max(1, blocks),
                BareHosts.follow(section, typist),
                "each shell block of '" + heading + "' must start with '# on HOST'");
    }

    /** Waits until the status shows that alpha serves the instance and beta can take over. */
    void awaitReady(String instance) {
        Await.until(
                instance + " is active on alpha and can move",
                LIMIT,
                () -> status(Layout.ALPHA),
                () ->
                        cluster(Layout.ALPHA).findParents("promotable").stream()
                                .anyMatch(
                                        one ->
                                                one.path("name").asText().equals(instance)
                                                        && one.path("active")
                                                                .asText()
                                                                .equals(Layout.ALPHA)
                                                        && one.path("promotable").asBoolean()));
        awaitOutput(
                Layout.ALPHA,
                "understudy status",
                instance + " is active on alpha; standby beta is ready");
    }

    /** Waits until one node is active and the other can take over. Returns the active one. */
    String awaitRedundancy() {
        return Await.value(
                "the standby can take over",
                LIMIT,
                () -> Layout.NODES.stream().map(this::status).collect(Collectors.joining("\n")),
                () -> {
                    Optional<String> seen = protectedActive(Layout.ALPHA);
                    return seen.filter(node -> seen.equals(protectedActive(Layout.BETA)));
                });
    }

    private String status(String node) {
        return hosts.at(node).type("understudy status; understudy events | tail -n 30").output();
    }

    /** Returns the first instance's active node, if {@code asked} sees a ready standby. */
    private Optional<String> protectedActive(String asked) {
        JsonNode instance = cluster(asked).at("/groups/0/instances/0");
        JsonNode copies = instance.path("databases");
        boolean ready =
                instance.path("promotable").asBoolean()
                        && copies.findValuesAsText("role")
                                .containsAll(List.of("PRIMARY", "STANDBY"))
                        && copies.valueStream().noneMatch(copy -> copy.hasNonNull("problem"));
        return Optional.ofNullable(instance.path("active").textValue()).filter(node -> ready);
    }

    /** Returns a node's view after a short pause, or nothing if it does not answer. */
    JsonNode cluster(String asked) {
        Await.pass(Duration.ofMillis(250));
        Command answer = hosts.at(asked).type(curl(asked, "cluster") + " --fail --max-time 2");
        try {
            return new JsonMapper().readTree(answer.status() == 0 ? answer.output() : "{}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Repeats a command until its output matches {@code pattern}. */
    void awaitOutput(String host, String lines, String pattern) {
        AtomicReference<String> last = new AtomicReference<>("");
        Await.until(
                "'" + lines + "' on " + host + " shows " + pattern,
                LIMIT,
                last::get,
                () -> {
                    last.set(hosts.at(host).type(lines + "\n").output());
                    boolean shown = Pattern.compile(pattern).matcher(last.get()).find();
                    if (!shown) {
                        // Each look may start a JVM.
                        Await.pass(Duration.ofSeconds(1));
                    }
                    return shown;
                });
    }

    /** Waits until a service's REST answers on both nodes. */
    void awaitService(String path) {
        for (String node : Layout.NODES) {
            awaitOutput(node, curl(node, path) + " -o /dev/null -w '%{http_code}'", "^200$");
        }
    }

    /** Sends the request that a page of the console would send. */
    JsonNode request(String node, String method, String path, String json) throws IOException {
        String body = json.isEmpty() ? "" : " -d '" + json + "'";
        return new JsonMapper()
                .readTree(
                        hosts.type(
                                node, curl(node, path) + " --fail-with-body -X " + method + body));
    }

    /** Returns the command that reads a path of a node's REST. */
    static String curl(String node, String path) {
        return ("curl -sS -H \"Authorization: Bearer $(cat /var/lib/understudy/token)\""
                        + " -H 'Content-Type: application/json' http://10.77.0.%d:8080/api/v1/%s")
                .formatted(Layout.NODES.indexOf(node) + 1, path);
    }

    /** Moves an instance to beta. */
    void switchOver(String instance) {
        hosts.type(Layout.ALPHA, "understudy switchover " + instance + " --wait 60s");
    }

    @Override
    public void close() throws IOException {
        hosts.close();
    }

    /** Removes what earlier tests have left in the group, and waits until their address is free. */
    void emptyGroup() {
        hosts.type(
                Layout.ALPHA,
                "echo '{group: campus, nodes: [alpha, beta], instances: [{name: idle-released}]}' > empty.yaml; understudy config apply -f empty.yaml");
        Layout.NODES.forEach(
                node ->
                        awaitOutput(
                                node, "ip -o address | grep -F 10.77.0.100 || echo none", "none"));
    }
}
