package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Console;
import io.understudy.cli.Main;
import io.understudy.cli.text.CommandTexts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** Runs the {@code understudy} command in this process, against one application. */
public record CommandRunner(URI application, Path tokenFile) {

    /** Runs a command that must succeed, and returns its output. */
    public String run(String arguments) {
        return run(0, "", arguments);
    }

    /** Runs a command with standard input, checks its exit code, and returns both outputs. */
    public String run(int exitCode, String input, String arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Map<String, String> environment =
                Map.of(
                        "UNDERSTUDY_URL",
                        application.resolve("/").toString(),
                        "UNDERSTUDY_TOKEN_FILE",
                        tokenFile.toString(),
                        "UNDERSTUDY_FILE",
                        tokenFile.resolveSibling("no-node").toString(),
                        "UNDERSTUDY_ENDPOINTS",
                        tokenFile.resolveSibling("no-endpoints").toString());
        InputStream original = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        try {
            int actual =
                    Main.run(
                            arguments.split(" "),
                            new Console(
                                    out, out, CommandTexts.of(Locale.ROOT), environment, false));
            String output = bytes.toString(StandardCharsets.UTF_8);
            assertEquals(exitCode, actual, arguments + "\n" + output);
            return output;
        } finally {
            System.setIn(original);
        }
    }

    /**
     * Repeats a test login until the daemon, which follows the tables, gives the expected answer.
     */
    public void awaitLogin(String user, String password, boolean accepted, String... expected) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () ->
                                assertContains(
                                        run(
                                                accepted ? 0 : 1,
                                                password,
                                                "radius test-login " + user),
                                        expected));
    }

    /** Asserts that the output has all these parts; a run of spaces counts as one. */
    public static void assertContains(String output, String... parts) {
        for (String part : parts) {
            assertTrue(
                    output.replaceAll(" +", " ").contains(part),
                    () -> part + " is not in:\n" + output);
        }
    }
}
