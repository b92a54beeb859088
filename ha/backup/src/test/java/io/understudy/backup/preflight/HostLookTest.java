package io.understudy.backup.preflight;

import static io.understudy.backup.testing.LoopbackNode.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.copy.HostFacts;
import io.understudy.storage.postgresql.PostgresEngine;
import io.understudy.storage.snapshot.ClientPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLookTest {

    @TempDir private Path directory;

    @Test
    void anEngineThatHangsIsToldAndTheOthersAreNot() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        EngineSource engines =
                new FakeSchemas() {
                    @Override
                    public HostFacts.Engine facts(ColdDatabase database) {
                        if (database.name().equals("hangs")) {
                            awaitQuietly(never);
                        }
                        return new HostFacts.Engine("H2", "2.2.224", 5, true, null, Map.of(), null);
                    }
                };
        try (LoopbackNode node = new LoopbackNode(ALPHA, LoopbackNode.freePort(), directory);
                HostLook look = new HostLook(node, engines, 7003, Duration.ofSeconds(3))) {
            HostFacts facts =
                    look.facts(
                            PreflightTest.plan(
                                    CopyPlan.Mode.STANDBY, database("hangs"), database("well")));
            assertEquals("no answer within 3000 ms", facts.databases().get(0).problem().toString());
            assertNull(facts.databases().get(0).engine());
            assertEquals("2.2.224", facts.databases().get(1).engine().version());
            assertTrue(facts.backup().free() > 0, "free space where no directory is yet");
        }
    }

    private static void awaitQuietly(CountDownLatch never) {
        try {
            never.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ColdDatabase database(String name) {
        return new ColdDatabase(
                name, Engine.H2, "/srv", 0, "sa", Optional.empty(), true, true, true, List.of());
    }

    @Test
    void aSystemSaysWhatItIsInOsRelease() throws IOException {
        Path file = directory.resolve("os-release");
        Files.writeString(file, "# of a test\nNAME=\"Rocky Linux\"\nVERSION_ID='9.4'\nID=rocky\n");
        OperatingSystem system = OperatingSystem.read(List.of(directory.resolve("none"), file));
        assertEquals("Rocky Linux", system.name());
        assertEquals("9.4", system.release());
        assertEquals(
                System.getProperty("os.name"),
                OperatingSystem.read(List.of(directory.resolve("none"))).name());
    }

    @ParameterizedTest
    @CsvSource({
        "pg_dump (PostgreSQL) 15.20 (Debian 15.20-0+deb12u1), 15.20",
        "pg_restore (PostgreSQL) 17beta1, 17",
        "'mariadb-dump  Ver 10.19 Distrib 10.11.19-MariaDB, for debian-linux-gnu (x86_64)', 10.11.19",
        "'mariadb-dump from 11.4.2-MariaDB, client 10.19 for Linux (x86_64)', 11.4.2",
        "usage: something else,"
    })
    void programsSayTheirVersionsInTheirOwnWays(String said, String version) {
        assertEquals(version, ClientPrograms.version(said).orElse(null));
    }

    @Test
    @Tag("full")
    void findsTheProgramsOfThisHost() throws InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/pg_dump")), "pg_dump is not installed");
        assertTrue(
                new PostgresEngine()
                        .clientPrograms()
                        .versions("pg_dump")
                        .get(0)
                        .version()
                        .matches("[0-9]+(\\.[0-9]+)*"));
    }

    @Test
    void aProgramThatIsNotThereHasNoVersion() throws InterruptedException {
        assertNull(
                new PostgresEngine()
                        .clientPrograms()
                        .versions("no-program-has-this-name")
                        .get(0)
                        .version());
    }
}
