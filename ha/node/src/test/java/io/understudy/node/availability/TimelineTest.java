package io.understudy.node.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.node.availability.HistoryEntry.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineTest {

    @Test
    void firstStartThatTheStandbyNoticesEarlierIsNoOutage() {
        List<HistoryEntry> entries =
                List.of(
                        HistoryEntry.span(Kind.UNSERVED, "nms", "alpha", 0, 5_100, "FAILED"),
                        HistoryEntry.span(Kind.SERVED_ELSEWHERE, "nms", "beta", 5_000, 9_000, ""),
                        HistoryEntry.span(Kind.SERVED_HERE, "nms", "alpha", 5_100, 9_000, ""));
        Timeline timeline = new Timeline("nms", entries, List.of(), 0, 9_000);
        assertEquals(0, timeline.uptime(0, 9_000).downMillis());
        assertEquals(3_900, timeline.uptime(0, 9_000).upMillis());
    }
}
