package io.understudy.node.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.AvailabilityView.OutagePeriod;
import io.understudy.node.availability.HistoryEntry.Kind;
import java.util.List;
import java.util.Map;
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

    @Test
    void aMoveWhoseServiceIsSeenDownAMomentLaterIsOneOutage() {
        List<HistoryEntry> entries =
                List.of(
                        HistoryEntry.span(Kind.SERVED_HERE, "nms", "beta", 0, 5_000, ""),
                        HistoryEntry.span(Kind.UNSERVED, "nms", "beta", 5_000, 5_400, "FAILED"),
                        HistoryEntry.span(Kind.SERVED_HERE, "nms", "alpha", 5_400, 20_000, ""));
        List<HistoryEntry> service =
                List.of(
                        HistoryEntry.span(Kind.UNSERVED, "nms", "alpha", 5_600, 5_800, "FAILED"),
                        HistoryEntry.span(Kind.UNSERVED, "nms", "alpha", 9_000, 9_100, "FAILED"));
        assertEquals(
                List.of(600L, 100L),
                new Timeline("nms", entries, service, 0, 20_000)
                        .outages(20_000, Map.of()).stream().map(OutagePeriod::millis).toList());
    }
}
