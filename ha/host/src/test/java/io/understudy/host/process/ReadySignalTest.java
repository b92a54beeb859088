package io.understudy.host.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadySignalTest {

    /** Not INT: what a shell starts in the background ignores that, and so would the target. */
    private static final String SIGNAL = "TERM";

    private static final int TERMINATED = 128 + 15;

    private Process target;

    @BeforeEach
    void start() throws IOException {
        target = new ProcessBuilder("sleep", "60").start();
    }

    @AfterEach
    void end() {
        target.destroyForcibly();
    }

    private ProcessId identity() {
        return ProcessId.of(target.pid()).orElseThrow();
    }

    @Test
    void isSentWhenAskedFor() throws Exception {
        try (ReadySignal signal = ReadySignal.of(identity(), SIGNAL)) {
            assertTrue(signal.send());
            assertTrue(target.waitFor(5, TimeUnit.SECONDS));
            assertEquals(TERMINATED, target.exitValue());
        }
    }

    @Test
    void isNotSentWhenItIsClosed() throws Exception {
        ReadySignal.of(identity(), SIGNAL).close();
        assertFalse(target.waitFor(300, TimeUnit.MILLISECONDS));
    }

    @Test
    void isNotSentToWhatHasEnded() throws Exception {
        try (ReadySignal signal = ReadySignal.of(identity(), SIGNAL)) {
            target.destroyForcibly().waitFor();
            assertFalse(signal.send());
        }
    }
}
