package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.node.service.TrafficCheck.Primary;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TrafficCheckTest {
    private final BuiltInServices services = new BuiltInServices();
    private Optional<Primary> primary = primaryOn("alpha", 1);
    private long now;
    private final TrafficCheck check =
            new TrafficCheck(
                    "alpha", () -> Map.of("campus", services), instance -> primary, () -> now);

    private static Optional<Primary> primaryOn(String node, long epoch) {
        return Optional.of(new Primary(Phrase.plain("aaa"), node, epoch));
    }

    private List<Fault> after(int seconds) {
        check.call();
        now += TimeUnit.SECONDS.toNanos(seconds);
        return check.call();
    }

    @Test
    void clientFaultNamesClientAddressCountCauseAndCommand() {
        services.setFaults(
                "radius",
                List.of(
                        new ReportedFault(
                                "CLIENT",
                                "floor-2",
                                "WRONG_SECRET",
                                Map.of(
                                        "range",
                                        "10.0.0.0/24",
                                        "address",
                                        "10.0.0.7",
                                        "addresses",
                                        "1",
                                        "protocol",
                                        "ACCOUNTING",
                                        "count",
                                        "46"))));
        Fault fault = check.call().get(0);

        assertEquals(
                "The RADIUS client floor-2 (10.0.0.7) is not served: it uses a different shared secret.",
                fault.what().toString());
        assertEquals("46 of its accounting requests have failed on alpha.", fault.why().toString());
        assertTrue(
                fault.next().toString().endsWith(": understudy radius clients secret 10.0.0.0/24"));
    }

    @Test
    void databaseFaultCountsOnlyAfterItHasLastedUnderOnePrimary() {
        services.setFaults(
                "radius",
                List.of(
                        new ReportedFault(
                                "DATABASE", "", "53300", Map.of("error", "too many clients"))));
        assertEquals(List.of(), after(10));
        primary = Optional.empty();
        assertEquals(List.of(), after(60));
        primary = primaryOn("beta", 2);
        assertEquals(List.of(), after(10));
        assertEquals(Severity.WARNING, after(2).get(0).severity());
        primary = primaryOn("alpha", 3);
        assertEquals(List.of(), after(10));

        Fault fault = after(2).get(0);
        assertEquals(Severity.ALARM, fault.severity());
        assertTrue(fault.next().toString().contains("max_connections"));
        services.setFaults("radius", List.of());
        assertEquals(List.of(), check.call());
    }
}
