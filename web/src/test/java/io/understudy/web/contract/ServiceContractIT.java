package io.understudy.web.contract;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.understudy.web.CommandRunner;
import io.understudy.web.openapi.GeneratedClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The REST routes of RADIUS, devices, licences and presence answer and audit as recorded. */
@Tag("servers")
@Tag("full")
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceContractIT {

    private static final Path ACTUAL = Path.of("target/contract");

    @TempDir private static Path data;
    private static AppServer server;
    private static Installation installation;
    private static ScenarioPlayer player;

    @BeforeAll
    static void start() throws Exception {
        installation = new Installation(data);
        server = new AppServer(data);
        installation.start();
        player = new ScenarioPlayer(server.awaitApi(), installation);
    }

    @AfterAll
    static void stop() throws Exception {
        if (server != null) {
            server.close();
        }
        installation.stop();
    }

    @TestFactory
    Stream<DynamicTest> scenarios() throws IOException {
        return Scenario.all().stream()
                .filter(
                        one ->
                                one.file()
                                        .getFileName()
                                        .toString()
                                        .matches(
                                                "("
                                                        + System.getProperty(
                                                                "understudy.scenario", "")
                                                        + ").*"))
                .map(one -> dynamicTest(one.file().getFileName().toString(), () -> play(one)));
    }

    /** Runs after the scenarios, whose recordings know neither its user nor its session. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void theCommandsImportASiteAndEndASession() throws Exception {
        CommandRunner command = new CommandRunner(server.awaitApi(), data.resolve("token"));
        Path users = Files.writeString(data.resolve("users"), "mia Cleartext-Password := moved\n");
        Path clients =
                Files.writeString(
                        data.resolve("clients.conf"),
                        "client 127.0.0.1 { secret = '" + AcknowledgingSwitch.SECRET + "' }");
        command.run("radius import --replace --users " + users + " --clients " + clients);
        installation.perform(
                "sql",
                "UPDATE nas SET changeport = " + installation.ports().get("switchPort"),
                Map.of());
        command.run("radius users set mia --filter imported");
        command.awaitLogin("mia", "moved", true, "Filter-Id = imported");
        installation.perform("account", "Start moved mia 0", Map.of());
        String sessions =
                await().atMost(Duration.ofSeconds(60))
                        .until(
                                () -> command.run("radius sessions list mia"),
                                list -> list.contains("mia"));
        String id = sessions.lines().toList().get(1).split(" ", 2)[0];
        command.run("radius sessions change " + id + " Filter-Id=guests");
        command.run("radius sessions disconnect " + id);
        command.run("radius users remove mia");
    }

    /** Runs last, because it leaves an administrator that the recordings do not know. */
    @Test
    @Order(Integer.MAX_VALUE)
    @DisabledIfSystemProperty(named = "understudy.scenario", matches = ".+")
    void aClientGeneratedFromOpenApiDrivesTheApplication(@TempDir Path directory) throws Exception {
        new GeneratedClient(server.awaitApi().resolve("/openapi"), directory)
                .run(server.https(), server.keyStore(), "changeit", Installation.TOKEN);
    }

    private static void play(Scenario scenario) throws Exception {
        Path actual = ACTUAL.resolve(scenario.file().getFileName());
        List<Step> played = new ArrayList<>();
        List<String> differences = new ArrayList<>();
        player.beginScenario();
        try {
            for (Step step : scenario.steps()) {
                Step now = player.play(step);
                played.add(now);
                if (!step.isAction() && !Scenario.REWRITE) {
                    step.recorded()
                            .map(old -> Differences.between(old, now.recorded().orElseThrow()))
                            .orElse(List.of("has no recording"))
                            .forEach(difference -> differences.add(step + ": " + difference));
                }
            }
        } catch (Exception | AssertionError e) {
            // A step that cannot be played is mostly the consequence of an earlier difference.
            if (differences.isEmpty()) {
                throw e;
            }
            differences.add("then the scenario stopped: " + e);
        } finally {
            new Scenario(scenario.file(), played).write(actual);
        }
        if (Scenario.REWRITE) {
            new Scenario(scenario.file(), played).write(scenario.file());
        }
        if (!differences.isEmpty()) {
            fail(
                    String.join("\n", differences)
                            + "\nThis run is in "
                            + actual.toAbsolutePath()
                            + ". If clients may see the change, run with -Dunderstudy.rewrite=true.");
        }
    }
}
