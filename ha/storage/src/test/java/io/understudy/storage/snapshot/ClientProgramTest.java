package io.understudy.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientProgramTest {

    @TempDir Path directory;

    /** As under systemd and in containers, where nobody sets LANG. */
    @Test
    void namesReachAProgramWholeWithoutALocale() throws Exception {
        String name = "流量 'x' $HOME";
        List<String> command = List.of("printf", "%s", name);
        try (Scratch scratch = Scratch.in(directory)) {
            assertEquals(command, ClientProgram.sayable(command, StandardCharsets.UTF_8, scratch));
            Process started =
                    new ProcessBuilder(
                                    ClientProgram.sayable(
                                            command, StandardCharsets.US_ASCII, scratch))
                            .start();
            byte[] said = started.getInputStream().readAllBytes();
            assertEquals(0, started.waitFor());
            assertEquals(name, new String(said, StandardCharsets.UTF_8));
        }
    }
}
