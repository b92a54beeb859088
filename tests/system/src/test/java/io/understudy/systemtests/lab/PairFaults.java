package io.understudy.systemtests.lab;

import io.understudy.systemtests.NodeServer;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every fault of two servers with one arbiter. Select some with {@code
 * -Dunderstudy.row=split,both_crash}.
 */
@Tag("system")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PairFaults {

    private final LabPair.Shared pair;
    private final LabArbiter arbiter;

    PairFaults(LabArbiter arbiter, NodeServer server) {
        this.pair = new LabPair.Shared(server);
        this.arbiter = arbiter;
    }

    @AfterAll
    void close() {
        pair.close();
    }

    List<Arguments> rows() {
        Map<String, LabPair.Scenario> scenarios = new LinkedHashMap<>();
        if (arbiter != LabArbiter.FENCE) {
            scenarios.put("SPLIT", SplitTrial::run);
        }
        for (PairFault fault : PairFault.values()) {
            if (fault.appliesTo(arbiter)) {
                scenarios.put(fault.name(), fault::run);
            }
        }
        if (arbiter == LabArbiter.GATEWAY) {
            // GatewayPairIT runs these.
            List.of("SPLIT", "CUT_BETWEEN", "CABLE_PULLED", "ACTIVE_HOST_LOST")
                    .forEach(scenarios::remove);
        }
        return scenarios.entrySet().stream()
                .filter(row -> isSelected(row.getKey()))
                .map(row -> Arguments.of(row.getKey(), row.getValue()))
                .toList();
    }

    private static boolean isSelected(String row) {
        return Stream.of(System.getProperty("understudy.row", row).split(","))
                .anyMatch(row::equalsIgnoreCase);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void thePairSurvives(String row, LabPair.Scenario scenario) throws IOException {
        pair.run(arbiter, row, scenario);
    }
}
