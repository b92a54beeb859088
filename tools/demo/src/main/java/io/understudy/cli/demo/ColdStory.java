package io.understudy.cli.demo;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.remote.StartCommand;
import io.understudy.core.view.CopyRunView;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * What {@code demo --cold} shows once its nodes are up: a database is copied to the other node, the
 * active one is killed, and the other one serves what the copy held.
 */
final class ColdStory {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Demo demo;
    private final Console console;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(1)).build();
    private long began;

    ColdStory(Demo demo, Console console) {
        this.demo = demo;
        this.console = console;
    }

    /** Tells it on a node that was named active; returns at the end. */
    void tell(String active) throws IOException {
        String other = active.equals("alpha") ? "beta" : "alpha";
        write(3);
        console.say("demo.cold.written", active, tickets());
        CopyRunView run = copied(active);
        console.say("demo.cold.copied", other, run.parts().size(), seconds(began));
        write(2);
        console.say("demo.cold.more", tickets());
        long pid = demo.member(active).serverProcess().orElseThrow();
        began = System.nanoTime();
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        await(() -> served(other));
        console.say("demo.cold.killed", active, other, seconds(began), tickets());
        console.say(
                "demo.cold.next", DemoLayout.INSTANCE, StartCommand.program(console.environment()));
        console.out().flush();
    }

    private CopyRunView copied(String active) {
        DemoLayout layout = demo.layout();
        NodeClient node =
                new NodeClient(
                        List.of(new Endpoints.Entry(layout.url(active), layout.token(active))),
                        console);
        began = System.nanoTime();
        String id =
                node.post(
                                RestPath.ofCopies(DemoLayout.INSTANCE) + "/runs",
                                Map.of("kind", "BACKUP"))
                        .get("id")
                        .asText();
        return await(
                () -> {
                    CopyRunView run =
                            node.as(
                                    node.get(RestPath.ofCopyRun(DemoLayout.INSTANCE, id)),
                                    CopyRunView.class);
                    if (run.state().equals("FAILED")) {
                        throw console.failure(
                                ExitCode.FAILED, "demo.cold.failed", run.parts().get(0).problem());
                    }
                    return run.state().equals("DONE") ? Optional.of(run) : Optional.empty();
                });
    }

    private void write(int number) {
        for (int i = 0; i < number; i++) {
            await(() -> call(HttpRequest.BodyPublishers.ofString("cold"), "POST"));
        }
    }

    /** Returns how many the service has. */
    private String tickets() {
        String summary = await(() -> call(HttpRequest.BodyPublishers.noBody(), "GET"));
        return summary.replaceAll(".*\"count\":([0-9]+).*", "$1").strip();
    }

    private Optional<Boolean> served(String node) {
        boolean there =
                demo.view().groups().get(0).instances().stream()
                        .anyMatch(i -> node.equals(i.active()));
        return there && call(HttpRequest.BodyPublishers.noBody(), "GET").isPresent()
                ? Optional.of(true)
                : Optional.empty();
    }

    private Optional<String> call(HttpRequest.BodyPublisher body, String method) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(demo.layout().serviceUrl() + "/tickets"))
                        .timeout(Duration.ofSeconds(5))
                        .method(method, body)
                        .build();
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() < 300 ? Optional.of(answer.body()) : Optional.empty();
        } catch (IOException notNow) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw console.failure(ExitCode.FAILED, "demo.cold.failed", e);
        }
    }

    private <T> T await(Supplier<Optional<T>> look) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            Optional<T> found = look.get();
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() - end > 0) {
                throw console.failure(
                        ExitCode.FAILED, "demo.cold.failed", LIMIT.toSeconds() + " s");
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private static String seconds(long since) {
        return String.format(Locale.ROOT, "%.1f", (System.nanoTime() - since) / 1e9);
    }
}
