package io.understudy.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ResultRecorderTest {

    @TempDir private Path directory;

    /** Run by the test below only: Maven does not pick up nested classes. */
    static class Outcomes {
        @Test
        void passes() {
            assertEquals(2, 1 + 1);
        }

        @Test
        void timesOut() {
            throw new WaitTimeoutError("not ready");
        }

        @Test
        void timesOutInATask() throws ExecutionException {
            throw new ExecutionException(new TimeoutException());
        }

        @Test
        void timesOutAndLosesData() {
            WaitTimeoutError timeout = new WaitTimeoutError("not ready");
            timeout.addSuppressed(new AssertionError("a row\tis\nlost"));
            throw timeout;
        }

        @Test
        void assertsOverATimeout() {
            throw new AssertionError("a write failed", new TimeoutException());
        }
    }

    static class MissingTool {
        @BeforeAll
        static void needsATool() {
            abort("no tool");
        }

        @Test
        void neverRuns() {
            throw new AssertionError();
        }
    }

    @Test
    void onlyAPureTimeoutIsRecordedAsOne() throws IOException {
        assertEquals(
                List.of(
                        "failed assertsOverATimeout()",
                        "failed timesOutAndLosesData()",
                        "passed passes()",
                        "timeout timesOut()",
                        "timeout timesOutInATask()"),
                outcomesOf(Outcomes.class));
    }

    @Test
    void aClassThatAbortsInItsSetUpIsRecordedAsSkipped() throws IOException {
        assertEquals(
                List.of("skipped ResultRecorderTest$MissingTool"), outcomesOf(MissingTool.class));
    }

    private List<String> outcomesOf(Class<?> tests) throws IOException {
        Path file = directory.resolve("results");
        LauncherFactory.create(
                        LauncherConfig.builder()
                                .enableTestExecutionListenerAutoRegistration(false)
                                .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .build(),
                        new ResultRecorder(new ResultFile(file.toString())));
        List<String[]> records = Files.readAllLines(file).stream().map(r -> r.split("\t")).toList();
        records.forEach(fields -> assertEquals(tests.getName(), fields[1]));
        assertEquals("class", records.get(records.size() - 1)[0]);
        return records.subList(0, records.size() - 1).stream()
                .map(fields -> fields[0] + " " + fields[2])
                .sorted()
                .toList();
    }
}
