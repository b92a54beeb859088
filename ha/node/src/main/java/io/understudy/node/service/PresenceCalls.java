package io.understudy.node.service;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.json.Json;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The node's calls to the presence service of its host, which says in a file where it listens. */
final class PresenceCalls {

    /** For all instances, as one that is made anew speaks to the same presence service. */
    private static final AtomicLong SEQUENCE = new AtomicLong();

    private final Path file;
    private volatile Map<String, Object> group = Map.of();

    /** A home's stage on this node. */
    enum Stage {
        SERVES,
        LEAVES,
        LEFT
    }

    /**
     * The presence service's answer.
     *
     * @param trouble why its server is broken; else empty
     */
    record HomeReply(boolean done, String trouble) {}

    /** A node without users makes no client, and so none of its threads. */
    private static final class Client {
        private static final HttpClient HTTP =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build();
    }

    PresenceCalls(Path data) {
        file = data.resolve("run").resolve("presence-homes");
    }

    /** The first group decides how users are assigned. Each group has its own re-login limits. */
    void belongTo(PresenceDomain domain, InstanceName instance) {
        List<InstanceConfiguration> homes = domain.homes();
        if (homes.stream().noneMatch(one -> one.name().equals(instance))) {
            return;
        }
        GroupConfiguration first = domain.groups().get(0);
        GroupConfiguration own =
                domain.groups().stream()
                        .filter(
                                group ->
                                        group.instances().stream()
                                                .anyMatch(one -> one.name().equals(instance)))
                        .findFirst()
                        .orElseThrow();
        group =
                Map.of(
                        "assignment", first.assignment().name(),
                        "reloginLeastMillis", own.timers().reloginLeast().toMillis(),
                        "reloginMostMillis", own.timers().reloginMost().toMillis(),
                        "homes", homes.stream().map(PresenceCalls::home).toList());
    }

    private static Map<String, Object> home(InstanceConfiguration instance) {
        return Map.of(
                "name", instance.name().value(),
                "node", instance.home().value(),
                "addresses",
                        instance.virtualAddresses().stream()
                                .map(one -> one.address().toString())
                                .toList());
    }

    /**
     * Says what this node does with a home. It returns at once, also while the disk hangs.
     *
     * @param holds for how long that is so
     * @param limit after which the answer fails
     */
    CompletableFuture<HomeReply> say(
            InstanceName home, Stage stage, Duration holds, Duration limit) {
        Map<String, Object> word =
                Map.of(
                        "sequence",
                        SEQUENCE.incrementAndGet(),
                        "stage",
                        stage,
                        "millis",
                        holds.toMillis(),
                        "group",
                        group);
        return CompletableFuture.supplyAsync(() -> request(home, word, limit))
                .thenCompose(
                        request ->
                                Client.HTTP.sendAsync(
                                        request, HttpResponse.BodyHandlers.ofByteArray()))
                .thenApply(PresenceCalls::reply)
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private HttpRequest request(InstanceName home, Map<String, Object> word, Duration limit) {
        try (Reader text = Files.newBufferedReader(file)) {
            Properties told = new Properties();
            told.load(text);
            return HttpRequest.newBuilder(
                            URI.create(
                                    "http://127.0.0.1:"
                                            + told.getProperty("port")
                                            + "/homes/"
                                            + home))
                    .timeout(limit)
                    .header("Authorization", "Bearer " + told.getProperty("key"))
                    .PUT(
                            HttpRequest.BodyPublishers.ofByteArray(
                                    Json.LENIENT.writeValueAsBytes(word)))
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HomeReply reply(HttpResponse<byte[]> answer) {
        try {
            if (answer.statusCode() != 200) {
                throw new PhrasedIOException("service.presence-status", answer.statusCode());
            }
            return Json.LENIENT.readValue(answer.body(), HomeReply.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
