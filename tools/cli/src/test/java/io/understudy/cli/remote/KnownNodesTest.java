package io.understudy.cli.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownNodesTest {

    private static final String HOST = "http://127.84.1.7:8080";

    @TempDir private Path directory;
    private final Map<String, String> environment = new HashMap<>();
    private Endpoints endpoints;
    private Endpoints.Entry demo;

    @BeforeEach
    void startDemo() throws IOException {
        environment.put("XDG_STATE_HOME", directory.toString());
        environment.put("UNDERSTUDY_FILE", directory.resolve("node.properties").toString());
        endpoints = Endpoints.of(environment);
        demo = new Endpoints.Entry("http://127.84.1.8:8080", directory.resolve("demo/token"));
        endpoints.ofDemo().announce(demo);
    }

    private void installNode() throws IOException {
        Files.writeString(
                directory.resolve("node.properties"),
                """
                node.name=alpha
                node.role=primary
                node.address=127.84.1.7
                cluster.name=campus
                cluster.members=alpha@127.84.1.7,beta@127.84.1.5,witness@127.84.1.6
                data.directory=data
                """);
    }

    private List<String> tried() {
        return new NodeOptions()
                .entries(new Terminal(environment, Locale.ROOT).console()).stream()
                        .map(Endpoints.Entry::url)
                        .toList();
    }

    @Test
    void onAHostWithANodeNoOtherClusterIsTried() throws IOException {
        assertEquals(List.of(demo.url()), tried());
        installNode();
        endpoints.announce(demo);
        assertEquals(List.of(HOST), tried());
    }

    @Test
    void aNodeStartedByHandComesBeforeTheDemoWhileItRuns() throws IOException {
        endpoints.announce(new Endpoints.Entry(HOST, directory.resolve("token")));
        Path lock = directory.resolve("node.lock");
        Files.writeString(lock, ProcessHandle.current().pid() + "\n");
        assertEquals(List.of(HOST), tried());
        Files.writeString(lock, Integer.MAX_VALUE + "\n");
        assertEquals(List.of(demo.url()), tried());
    }

    @Test
    void theDemoCanBeChosenByItsFileOrItsAddress() throws IOException {
        installNode();
        environment.put("UNDERSTUDY_URL", demo.url());
        assertEquals(List.of(demo.url()), tried());
        environment.remove("UNDERSTUDY_URL");
        environment.put("UNDERSTUDY_ENDPOINTS", endpoints.ofDemo().file().toString());
        assertEquals(List.of(demo.url()), tried());
    }
}
