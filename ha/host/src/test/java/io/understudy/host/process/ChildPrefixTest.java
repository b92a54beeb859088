package io.understudy.host.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.host.Wait;
import io.understudy.os.process.Account;
import io.understudy.os.process.ChildPrefix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildPrefixTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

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

    private Launch launch(Optional<Account> account, String... command) {
        return new Launch(
                "test",
                List.of(command),
                Map.of(),
                true,
                directory,
                directory.resolve("log"),
                account);
    }

    @Test
    void childrenStartWhereSetprivHasNoParentDeathSignal() throws Exception {
        ChildPrefix prefix = new ChildPrefix(List.of(oldSetpriv().toString()), List.of());
        Optional<Account> account = Optional.of(new Account("postgres", "postgres"));
        try (Spawner spawner = new Spawner(prefix)) {
            assertEquals("ran\n", spawner.run(launch(account, "echo", "ran"), "", LIMIT).output());
        }
        assertTrue(prefix.words("test", account).contains("--reuid=postgres"));
    }

    @Test
    void anotherUserIsRefusedWithoutSetpriv() {
        ChildPrefix prefix = new ChildPrefix(List.of(), List.of());
        assertThrows(
                IOException.class,
                () -> prefix.words("test", Optional.of(new Account("postgres", "postgres"))));
    }

    @Test
    @Tag("full")
    void pythonHasTheKernelKillTheChildWhereSetprivCannot() throws Exception {
        ChildPrefix prefix =
                new ChildPrefix(List.of(oldSetpriv().toString()), List.of("/usr/bin/python3"));
        Child child;
        try (Spawner spawner = new Spawner(prefix)) {
            Launch ignored = launch(Optional.empty(), "grep", "SigIgn", "/proc/self/status");
            try (Spawner usual = new Spawner()) {
                assertEquals(
                        usual.run(ignored, "", LIMIT).output(),
                        spawner.run(ignored, "", LIMIT).output());
            }
            child =
                    spawner.start(
                            launch(Optional.empty(), "sh", "-c", "touch up; exec sleep 100"),
                            Enclosure.none());
            Wait.until("the child runs", LIMIT, () -> Files.exists(directory.resolve("up")));
        }
        try {
            assertTrue(child.awaitEnd(LIMIT));
            assertEquals(128 + 9, child.exitStatus());
        } finally {
            child.kill();
        }
    }
}
