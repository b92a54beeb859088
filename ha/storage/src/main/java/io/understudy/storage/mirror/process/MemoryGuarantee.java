package io.understudy.storage.mirror.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.jna.StringArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Lets this process work while the host has no free memory. The kernel then waits for the mirror to
 * write dirty pages, so the mirror must not wait for those in turn.
 */
final class MemoryGuarantee {

    private static final int PR_SET_PDEATHSIG = 1;
    private static final int SIGKILL = 9;
    private static final int PR_SET_IO_FLUSHER = 57;
    private static final int PR_GET_IO_FLUSHER = 58;
    private static final int MCL_CURRENT_FUTURE_ONFAULT = 7;

    private MemoryGuarantee() {}

    /**
     * Call it first: it may start this JVM anew, because only threads that begin later inherit the
     * flag. A container may forbid each part.
     */
    static void establish() throws IOException {
        if (Kernel.prctl(PR_GET_IO_FLUSHER, 0, 0, 0, 0) == 0
                && Kernel.prctl(PR_SET_IO_FLUSHER, 1, 0, 0, 0) == 0) {
            Kernel.prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
            String[] words =
                    Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1).split("\0", 0);
            Kernel.check(
                    Kernel.execv(
                            Path.of("/proc/self/exe").toRealPath().toString(),
                            new StringArray(words, ISO_8859_1.name())),
                    words[0]);
        }
        Kernel.mlockall(MCL_CURRENT_FUTURE_ONFAULT);
        try {
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "-1000");
        } catch (IOException notAllowed) {
            // It keeps the node's.
        }
    }
}
