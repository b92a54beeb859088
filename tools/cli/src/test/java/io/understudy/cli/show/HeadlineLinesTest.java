package io.understudy.cli.show;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.text.CommandTexts;
import io.understudy.core.view.ClusterView;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeadlineLinesTest {

    private static final String DOWN =
            """
            {"situation": "service-stopped", "gravity": "%s", "instance": "nms", "sinceMillis": %s,
             "what": {"text": "%s"}, "why": {"text": "It was stopped."},
             "next": {"text": "Start it.", "values": {"service": "web"}}, "remedy": %s}
            """;

    private static List<String> lines(String... headlines) throws IOException {
        String json =
                """
                {"time": "2026-01-02T03:04:05Z", "headline": %s, "alarms": [],
                 "groups": [{"instances": [%s]}]}
                """
                        .formatted(
                                headlines[0],
                                Stream.of(headlines)
                                        .map(h -> "{\"headline\": " + h + "}")
                                        .collect(Collectors.joining(",")));
        return HeadlineLines.of(
                NodeClient.JSON.readValue(json, ClusterView.class),
                new AnswerWords(CommandTexts.of(Locale.ROOT)),
                new Style(false));
    }

    @Test
    void theNextStepEndsWithTheCommandThatDoesIt() throws IOException {
        String since =
                java.time.Instant.parse("2026-01-02T03:02:05Z")
                        .atZone(ZoneId.systemDefault())
                        .toLocalTime()
                        .toString();
        assertEquals(
                List.of(
                        "nms is DOWN.",
                        "  Since " + since + ", for 2 min 0 s.",
                        "  Why: It was stopped.",
                        "  Next: Start it.",
                        "    understudy service start nms web"),
                lines(DOWN.formatted("ALARM", "120000", "nms is DOWN.", "\"START_SERVICE\"")));
        assertEquals(
                "    understudy instance maintenance off nms",
                lines(DOWN.formatted("WARN", "null", "nms is held.", "\"RELEASE\"")).get(3));
        assertEquals(
                "    understudy failback nms",
                lines(DOWN.formatted("AWAY", "null", "nms is away.", "\"FALLBACK\"")).get(3));
        assertEquals(
                "  Next: Start it.",
                lines(DOWN.formatted("WARN", "null", "nms runs alone.", "null")).get(2));
    }

    @Test
    void whatIsWellTakesTwoLines() throws IOException {
        assertEquals(
                List.of("alpha serves nms.", "No action is required."),
                lines(DOWN.formatted("GOOD", "5", "alpha serves nms.", "null")));
    }

    @Test
    void aStandaloneInstanceSaysHowToAddAStandby() throws IOException {
        String alone = DOWN.replace("service-stopped", "stand-alone");
        assertEquals(
                List.of("alpha serves nms.", "Start it."),
                lines(alone.formatted("GOOD", "5", "alpha serves nms.", "null")));
    }

    @Test
    void severalHealthyInstancesTakeOneLine() throws IOException {
        String well = DOWN.formatted("GOOD", "null", "three runs.", "null");
        assertEquals(List.of("All 2 instances are healthy."), lines(well, well));
    }
}
