package io.understudy.os.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CommandTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void inputAndOutputLargerThanAPipeDoNotBlockAndOnlyTheEndIsKept() throws IOException {
        CommandResult result = Command.of("cat").input("x\n".repeat(500_000) + "末尾\n").run(LIMIT);
        assertTrue(result.succeeded());
        assertEquals("末尾", result.lastLine());
        assertTrue(result.output().length() <= 64 * 1024);
    }

    @Test
    void aFailureHasItsStatusAndErrorOutput() throws IOException {
        CommandResult result =
                Command.of("sh", "-c", "echo broken >&2; exit 3")
                        .input("unread".repeat(100_000))
                        .run(LIMIT);
        assertEquals(new CommandResult(3, false, "broken\n"), result);
    }

    @Test
    void atTheLimitItsChildrenAreKilledToo() throws Exception {
        CommandResult result =
                Command.of("sh", "-c", "sleep 600 & echo $!; wait").run(Duration.ofSeconds(2));
        assertTrue(result.timedOut());
        assertFalse(result.succeeded());
        Optional<ProcessHandle> child = ProcessHandle.of(Long.parseLong(result.lastLine()));
        for (int i = 0;
                i < 300 && child.flatMap(process -> process.info().command()).isPresent();
                i++) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        assertEquals(Optional.empty(), child.flatMap(process -> process.info().command()));
    }

    @Test
    void aMissingProgramIsAnErrorOrNoOutput() {
        assertThrows(IOException.class, () -> Command.of("/no/such/program").run(LIMIT));
        assertEquals(Optional.empty(), Command.of("/no/such/program").output(LIMIT));
    }
}
