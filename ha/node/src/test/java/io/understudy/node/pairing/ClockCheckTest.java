package io.understudy.node.pairing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.alarm.Fault;
import io.understudy.core.view.HostView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockCheckTest {

    private static HostView host(String name, Long aheadMillis) {
        return new HostView(name, aheadMillis, null, null, null, null, null, null, null);
    }

    @Test
    void bothNodesReportOneFaultWithTheOffset() {
        List<Fault> found =
                ClockCheck.faults(
                        "alpha",
                        List.of(
                                host("alpha", 0L),
                                host("beta", -90_000L),
                                host("witness", 9_000L),
                                host("away", null)));

        assertEquals(ClockCheck.faults("beta", List.of(host("alpha", 90_040L))), found);
        assertEquals(
                "The clock of alpha is 90 s ahead of that of beta.",
                found.get(0).what().toString());
    }
}
