package io.understudy.node.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.recovery.Obstacle;
import io.understudy.core.service.ServiceFacts;
import io.understudy.host.process.Spawner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostHealthTest {

    @TempDir private Path java;
    private int failingStarts;

    private HostHealth health() {
        return new HostHealth(
                java,
                () -> {
                    if (failingStarts-- > 0) {
                        throw new IOException("error=11, Resource temporarily unavailable");
                    }
                });
    }

    @Test
    void aNodeThatCannotStartProcessesIsNotReadyUntilItCan() {
        HostHealth health = health();
        failingStarts = 2;
        health.check();
        assertEquals(List.of(), health.facts(false), "one failure may be chance");

        health.check();
        assertEquals(Set.of(Obstacle.PROCESS_FAILED), Obstacle.ofFailed(health.facts(false)));
        assertTrue(
                health.facts(false).get(0).problem().orElseThrow().toString().contains("error=11"));
        assertFalse(health.facts(true).get(0).critical(), "running services stay");

        health.check();
        assertEquals(List.of(), health.facts(false));
    }

    @Test
    void theRealProbePassesUntilTheSpawnerFails() {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        HostHealth health;
        try (Spawner spawner = new Spawner()) {
            health = HostHealth.start(spawner, thread);
            thread.shutdownNow();
            IntStream.range(0, 10).forEach(i -> health.check());
            assertEquals(List.of(), health.facts(false));
        }
        IntStream.range(0, 10).forEach(i -> health.check());
        assertEquals(Set.of(Obstacle.PROCESS_FAILED), Obstacle.ofFailed(health.facts(false)));
    }

    @Test
    void anUpdatedJavaIsReportedAndPreventsNoTakeover() throws IOException {
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"17.0.15\"");
        HostHealth health = health();
        health.check();
        assertEquals(List.of(), health.facts(false));

        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"17.0.21.1\"");
        health.check();
        assertEquals(ServiceFacts.JAVA, health.facts(false).get(0).name());
        assertEquals(Set.of(), Obstacle.ofFailed(health.facts(false)));
    }
}
