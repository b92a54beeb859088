package io.understudy.part.os;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetprivTest {

    @TempDir private Path directory;

    /** Rejects the option as util-linux before 2.33 does. */
    private Path oldSetpriv() throws IOException {
        Path script =
                Files.writeString(
                        directory.resolve("setpriv"),
                        """
                        #!/bin/sh
                        case "$*" in *--pdeathsig*) echo "unrecognized option" >&2; exit 1 ;; esac
                        while [ "${1#--}" != "$1" ]; do shift; done
                        exec "$@"
                        """);
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void anOldSetprivStillStartsTheChild() throws Exception {
        String old = oldSetpriv().toString();
        List<String> command = new Setpriv(old).prefix(List.of("--reuid=radiusd"));
        assertEquals(List.of(old, "--reuid=radiusd"), command);
        command.add("true");
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        assertEquals(List.of(), new Setpriv(old).prefix(List.of()));
    }

    @Test
    void theSignalIsUsedWhereTheProbeSucceeds() {
        assertEquals(List.of("true", "--pdeathsig", "KILL"), new Setpriv("true").prefix(List.of()));
    }

    @Test
    void aMissingSetprivIsLeftOut() {
        assertEquals(List.of(), new Setpriv(directory + "/missing").prefix(List.of()));
    }
}
