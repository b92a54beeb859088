package io.understudy.node.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.capacity.ConnectionBudget;
import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Engine;
import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.core.config.database.DatabaseConfiguration.WithoutStandby;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.availability.AvailabilityHistory;
import io.understudy.node.availability.HostHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faults of connections and disks open and clear, on a clock that the test moves. */
class CapacityChecksTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final InstanceName NMS = InstanceName.of("nms");

    private Instant now = Instant.parse("2026-03-01T00:00:00Z");
    private int connections;
    private double disk;
    private final HostHistory history = new AvailabilityHistory(ALPHA, () -> now, Set::of).hosts();

    private ConnectionCheck checkOf(String... names) {
        List<DatabaseConfiguration> databases =
                Stream.of(names)
                        .map(
                                name ->
                                        new DatabaseConfiguration(
                                                name,
                                                Engine.POSTGRESQL,
                                                Protection.SYNCHRONOUS,
                                                WithoutStandby.CONTINUE,
                                                5432,
                                                Map.of()))
                        .toList();
        InstanceConfiguration instance =
                new InstanceConfiguration(
                        NMS,
                        ALPHA,
                        NodeName.of("beta"),
                        List.of(),
                        List.of(),
                        databases,
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        List.of());
        return new ConnectionCheck(
                "alpha",
                () -> List.of(instance),
                (any, database) -> {
                    if (database.equals("silent")) {
                        throw new SQLException("no answer");
                    }
                    return Optional.of(
                            new ConnectionUsage(
                                    connections,
                                    100,
                                    103,
                                    Map.of("node", 2, "shop", connections - 2)));
                },
                history);
    }

    @Test
    void connectionFaultsRiseAndClearWithoutFlapping() throws Exception {
        ConnectionCheck check = checkOf("db");
        List<String> seen = new ArrayList<>();
        for (int used : new int[] {84, 85, 81, 100, 95, 90, 79}) {
            connections = used;
            seen.add(
                    check.call().stream()
                            .map(fault -> fault.severity().name())
                            .findAny()
                            .orElse("-"));
        }
        assertEquals(List.of("-", "WARNING", "WARNING", "ALARM", "ALARM", "WARNING", "-"), seen);
    }

    @Test
    void aSilentDatabaseFailsTheCheckButHidesNoFullOne() throws Exception {
        ConnectionCheck check = checkOf("silent", "db");
        assertThrows(SQLException.class, check::call);
        connections = 100;
        Fault fault = check.call().get(0);
        assertEquals("DATABASE_CONNECTIONS_EXHAUSTED", fault.code());
        assertTrue(fault.why().toString().endsWith("shop: 98, node: 2."), fault::toString);
        assertTrue(fault.next().toString().contains("max_connections to 203"), fault::toString);
    }

    @Test
    void theRoomForAServiceFollowsThePeakAndTheOtherServices() throws Exception {
        connections = 10;
        checkOf("db").call();
        assertEquals(List.of(0, 0, 13), Stream.of(0, 1, 2).map(this::shortfall).toList());
        connections = 70;
        checkOf("db").call();
        now = now.plus(Duration.ofDays(1));
        connections = 10;
        checkOf("db").call();
        assertEquals(21, shortfall(0));
    }

    private int shortfall(int enabled) {
        return ConnectionBudget.shortfall(history.connectionPeak(NMS, "db").orElseThrow(), enabled);
    }

    @Test
    void aGrowingDiskIsReportedUntilSpaceIsFreed() throws Exception {
        DiskCheck check = new DiskCheck("alpha", () -> Map.of("/srv", disk), history);
        for (int i = 0; i < 12; i++) {
            disk = 0.8 + i * 0.002;
            assertEquals(List.of(), check.call());
            now = now.plus(Duration.ofMinutes(30));
        }
        disk = 0.824;
        assertEquals(
                "The disk /srv on alpha will be full in about 44 h.",
                check.call().get(0).what().toString());
        disk = 0.3;
        assertEquals(List.of(), check.call());
    }

    @Test
    void directoriesOfOneFileSystemAreOneDisk(@TempDir Path data) throws IOException {
        Files.createDirectory(data.resolve("databases"));
        Map<String, Double> disks = Disks.measure(data, List.of());
        assertEquals(1, disks.size());
        assertTrue(data.toRealPath().startsWith(disks.keySet().iterator().next()));
    }
}
