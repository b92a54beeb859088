package io.understudy.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/plain",
                "",
                "copies (old)",
                "it's",
                "$HOME",
                "~",
                "a;b",
                "*",
                "a\\b",
                "\"",
                "#"
            })
    void theShellReadsItAsTheSameWord(String text) throws Exception {
        Process shell =
                new ProcessBuilder("sh", "-c", "printf '[%s]' " + ShellWord.of(text) + " end")
                        .start();
        assertEquals(
                "[" + text + "][end]",
                new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
