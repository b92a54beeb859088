package io.understudy.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.EventView;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EventTimesTest {

    private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private final EventTimes times = new EventTimes();

    private void request(String code, String operation, String by) {
        Map<String, String> details = Map.of("operation", operation, "by", by);
        times.happened(
                new EventView(1, NOON.toString(), "alpha", "nms", "INFO", code, details, ""));
    }

    @Test
    void theLatestStopRequestNamesWhoStoppedAService() {
        request("OPERATOR_REQUEST", "stop web", "ann");
        request("OPERATOR_REQUEST", "stop web", "li.wei");
        request("OPERATOR_REFUSED", "stop web", "bob");
        request("OPERATOR_REQUEST", "restart reports", "bob");
        assertEquals(Map.of("web", "li.wei"), times.stoppedBy("nms"));
        assertEquals(Map.of(), times.stoppedBy("other"));
    }
}
