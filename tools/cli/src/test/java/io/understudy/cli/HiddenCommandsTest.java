package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command lines that units, group files and the nodes of other builds run. */
class HiddenCommandsTest {
    private final Terminal terminal = new Terminal(Map.of(), Locale.ROOT);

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
    void aNameWithConfigStartsTheDaemon(String hidden, String listed) {
        String options = " --config missing.properties";
        int status = terminal.run((hidden + options).split(" ", -1));
        String error = terminal.err();
        assertTrue(status != ExitCode.DONE && !error.contains("--help"), error);
        assertEquals(status, terminal.run((listed + options).split(" ", -1)));
        assertEquals(error, terminal.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster upgrade check-configuration", "upgrade check-configuration"})
    void aNodeOfAnotherBuildHasItsConfigurationChecked(String command) {
        assertEquals(ExitCode.DONE, run(command, ""), terminal.err());
        assertEquals(ExitCode.FAILED, run(command, "no-such-key: 1"), terminal.err());
        assertTrue(terminal.err().contains("no-such-key"), terminal.err());
    }

    private int run(String command, String input) {
        InputStream original = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        try {
            return terminal.run(command.split(" ", -1));
        } finally {
            System.setIn(original);
        }
    }
}
