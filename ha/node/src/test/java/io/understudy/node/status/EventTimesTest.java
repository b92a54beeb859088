package io.understudy.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.EventView;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EventTimesTest {

    private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private final EventTimes times = new EventTimes();

    private void ended(int minute, int count) {
        times.happened(
                new EventView(
                        1,
                        NOON.plusSeconds(60L * minute).toString(),
                        "alpha",
                        "nms",
                        "WARNING",
                        "SERVICE_ENDED",
                        Map.of("times", Integer.toString(count)),
                        ""));
    }

    private Long minutesSinceFirst(int minute) {
        Long age = times.ages("nms", NOON.plusSeconds(60L * minute)).get("SERVICE_ENDED:first");
        return age == null ? null : age / 60_000;
    }

    @Test
    void aServiceThatIsMovedAndFailsAgainHasFailedSinceTheFirstTime() {
        ended(0, 1);
        ended(1, 2);
        ended(2, 1);
        assertEquals(3, minutesSinceFirst(3));
        ended(60, 1);
        assertEquals(1, minutesSinceFirst(61));
    }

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
