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
import java.util.Optional;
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

    @Test
    void theStartCommandIsThatOfTheNodeWhichWasTried() throws IOException {
        installNode();
        Files.writeString(
                Files.createDirectories(directory.resolve("demo/run")).resolve("start-command"),
                "understudy demo");
        KnownNodes known = KnownNodes.read(new Terminal(environment, Locale.ROOT).console());
        assertEquals(
                Optional.of("systemctl start understudy-node"),
                StartCommand.of(known.host().get(0), known));
        assertEquals(Optional.of("understudy demo"), StartCommand.of(demo, known));
        assertEquals(
                Optional.empty(),
                StartCommand.of(
                        new Endpoints.Entry("http://127.84.1.9:8080", demo.tokenFile()), known));
    }

    @Test
    void hintsNameTheScriptByPathUnlessTheShellFindsIt() throws IOException {
        Path script = Path.of("../../bin/understudy").toRealPath();
        Path other =
                Files.copy(
                        script,
                        Files.createDirectory(directory.resolve("a b")).resolve("understudy"));
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("understudy"), script);
        assertEquals("understudy", StartCommand.program(script, "/none:" + bin));
        assertEquals("'" + other + "'", StartCommand.program(other, bin.toString()));
        assertEquals("'" + other + "'", StartCommand.program(other, "/none"));
    }
}
