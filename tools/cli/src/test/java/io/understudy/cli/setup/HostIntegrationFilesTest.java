package io.understudy.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Console;
import io.understudy.cli.text.CommandTexts;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that are shipped for firewalld, systemd and SELinux. */
class HostIntegrationFilesTest {

    private static final Path ROOT = Path.of("../..");
    private static final Path SERVICE = ROOT.resolve("config/firewalld/understudy.xml");

    @Test
    void theCommandsAreShownOnlyWhileFirewalldRuns(@TempDir Path host) throws IOException {
        Path services = Files.createDirectories(host.resolve("usr/lib/firewalld/services"));
        Files.copy(SERVICE, services.resolve("understudy.xml"));
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(shown, true, StandardCharsets.UTF_8);
        HostFirewall firewall =
                new HostFirewall(
                        new Console(out, out, CommandTexts.of(Locale.ENGLISH), Map.of(), false),
                        host);
        firewall.advise();
        assertEquals(0, shown.size());

        Files.writeString(
                Files.createDirectories(host.resolve("proc/812")).resolve("comm"), "firewalld\n");
        firewall.advise();
        assertEquals(
                List.of(
                        "firewall-cmd --permanent --add-service=understudy",
                        "firewall-cmd --reload"),
                shown.toString(StandardCharsets.UTF_8).lines().skip(1).map(String::strip).toList());
    }

    @Test
    void theFirewalldServiceOpensEachClusterPortOfTheManual() throws IOException {
        List<MatchResult> open =
                Pattern.compile("protocol=\"(\\w+)\" port=\"(\\d+)-(\\d+)\"")
                        .matcher(Files.readString(SERVICE))
                        .results()
                        .toList();
        List<MatchResult> rows =
                Pattern.compile("(?m)^\\| `cluster.port`[^|]*\\| (\\d+) \\| ([^|]+) \\|")
                        .matcher(Files.readString(ROOT.resolve("docs/reference/ports.md")))
                        .results()
                        .toList();
        assertFalse(rows.isEmpty());
        for (MatchResult row : rows) {
            int port = Integer.parseInt(row.group(1));
            for (String protocol : row.group(2).split(", ", -1)) {
                assertTrue(
                        open.stream()
                                .filter(range -> range.group(1).equalsIgnoreCase(protocol))
                                .filter(range -> Integer.parseInt(range.group(2)) <= port)
                                .anyMatch(range -> port <= Integer.parseInt(range.group(3))),
                        protocol + " " + port);
            }
        }
    }

    /** Or the package would leave the unit of an unpacked archive in place of its own. */
    @ParameterizedTest
    @ValueSource(strings = {"understudy-node.service", "understudy-witness.service"})
    void aReleasedUnitHasNoLocalChanges(String unit) throws IOException {
        assertEquals(
                customLines(ROOT.resolve("config/systemd").resolve(unit)),
                customLines(Path.of("src/test/resources/units-1.0.0", unit)));
    }

    private static String customLines(Path unit) throws IOException {
        CommandResult result =
                Command.of(
                                "sh",
                                "-c",
                                "eval \"$(sed -n '/^custom_lines/,/^}/p' \"$0\")\"; custom_lines \"$1\"",
                                ROOT.resolve("tools/packages/libexec/after-install").toString(),
                                unit.toString())
                        .run(Duration.ofMinutes(1));
        assertTrue(result.output().contains("WatchdogSec="), result.output());
        return result.output();
    }

    /** SELinux moves a service that starts as a shell into initrc_t. */
    @Test
    void noUnitStartsAShell() throws IOException {
        for (String unit : List.of("understudy-node.service", "understudy-witness.service")) {
            for (String line : Files.readAllLines(ROOT.resolve("config/systemd").resolve(unit))) {
                assertFalse(line.matches("Exec\\w+=\\S*sh .*"), line);
            }
        }
    }
}
