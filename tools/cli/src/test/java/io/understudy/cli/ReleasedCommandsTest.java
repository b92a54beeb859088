package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Each line of the recording has a command of 1.0.0, its exit code for wrong usage, and its
 * arguments.
 */
class ReleasedCommandsTest {
    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

    @Test
    void everyReleasedCommandKeepsItsArgumentsAndHasHelp() throws IOException {
        List<String> recorded =
                Files.readAllLines(Path.of("src/test/resources/commands-1.0.0.txt"));
        Map<String, CommandLine> trees = new HashMap<>();
        assertTrue(recorded.size() >= 245);
        for (String line : recorded) {
            String[] fields = line.split("\t", -1);
            String[] words = fields[0].split(" ", -1);
            CommandLine command =
                    trees.computeIfAbsent(
                            words[0], first -> CommandTree.build(terminal.console(), first));
            for (String word : words) {
                command = command.getSubcommands().get(word);
                assertNotNull(command, line);
            }
            CommandSpec spec = command.getCommandSpec();
            assertEquals(Integer.parseInt(fields[1]), spec.exitCodeOnInvalidInput(), line);
            assertTrue(
                    spec.usageMessage().hidden() || spec.usageMessage().header().length > 0, line);
            assertTrue(command.getUsageMessage().contains("understudy " + fields[0]), line);
            assertArguments(spec, List.of(fields).subList(2, fields.length));
        }
    }

    private static void assertArguments(CommandSpec spec, List<String> recorded) {
        List<ArgSpec> newlyRequired = new ArrayList<>(spec.requiredArgs());
        for (String one : recorded) {
            String[] fields = one.split(" ", -1);
            String where = spec.qualifiedName() + " " + one;
            ArgSpec argument =
                    one.startsWith("-")
                            ? spec.findOption(fields[0])
                            : spec.positionalParameters().get(Integer.parseInt(fields[0]));
            assertNotNull(argument, where);
            assertEquals(fields[1], argument.type().getSimpleName(), where);
            assertTrue(
                    argument.hidden()
                            || spec.usageMessage().header().length == 0
                            || argument.description().length > 0,
                    where);
            if (one.endsWith(" required")) {
                newlyRequired.remove(argument);
            }
        }
        newlyRequired.removeIf(argument -> !argument.required());
        assertEquals(List.of(), newlyRequired, spec.qualifiedName());
    }

    @ParameterizedTest
    @CsvSource({
        "node, node run",
        "witness, node run-witness",
        "radius, service run radius",
        "devices, service run devices",
        "licences, service run licences",
        "presence, service run presence",
        "--lang en presence, --lang en service run presence"
    })
    void bothSpellingsStartTheDaemon(String released, String current) {
        String options = " --config missing.properties";
        int status = terminal.run((released + options).split(" ", -1));
        String error = terminal.err();
        assertTrue(status != ExitCode.DONE && !error.contains("--help"), error);
        assertEquals(status, terminal.run((current + options).split(" ", -1)));
        assertEquals(error, terminal.err());
    }

    @Test
    void aReleasedSpellingWorksInAnArgumentFile(@TempDir Path directory) throws IOException {
        assertEquals(
                ExitCode.DONE,
                terminal.run(
                        "@" + Files.writeString(directory.resolve("arguments"), "hold --help")));
        assertTrue(terminal.out().contains("Usage: understudy hold"), terminal.out());
    }
}
