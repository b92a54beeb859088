package io.understudy.host.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MarkedProcessesTest {

    private final String mark = "understudy-test-" + System.nanoTime() + "/nms~web";
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    private Process start(String value, String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put(MarkedProcesses.VARIABLE, value);
        // The order of the variables is unspecified: with this many, the mark is far from the
        // start.
        for (int i = 0; i < 200; i++) {
            builder.environment().put("PADDING_" + i, "x".repeat(1000));
        }
        Process process = builder.start();
        started.add(process);
        return process;
    }

    @Test
    void onlyTheSameMarkIsFoundAndNoLongerOne() throws Exception {
        Process one = start(mark, "sleep", "60");
        start(mark + "2", "sleep", "60");
        assertEquals(List.of(one.pid()), new MarkedProcesses().with(mark));
        one.destroyForcibly().waitFor();
        assertEquals(List.of(), new MarkedProcesses().with(mark));
    }

    /** Between two programs the kernel shows a process without any environment for a moment. */
    @Test
    void aProcessThatBecomesOneProgramAfterAnotherIsFoundAtEachLook() throws Exception {
        Path file = Files.createTempFile("again", ".sh");
        try {
            Files.writeString(
                    file,
                    "n=$((${n:-0}+1)); export n; [ $n -gt 2000 ] && exec sleep 60; exec sh \"$0\"\n");
            Process changing = start(mark, "sh", file.toString());
            for (int look = 0; look < 200; look++) {
                assertEquals(List.of(changing.pid()), new MarkedProcesses().with(mark));
            }
        } finally {
            Files.delete(file);
        }
    }
}
