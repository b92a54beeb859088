package io.understudy.cli.procedure;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.text.CommandTexts;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.Rehearsal.RehearsalResult;
import io.understudy.core.procedure.Rehearsal.RehearsalVerdict;
import io.understudy.core.procedure.Rehearsal.RehearsedService;
import io.understudy.core.procedure.RehearsalSettings;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RehearsalReportTest {

    private static final Rehearsal FAILED =
            new Rehearsal(
                    "r1",
                    "nms",
                    new RehearsalSettings(RehearsalSettings.RehearsalMode.SWITCHOVER, 0, 1_000),
                    RehearsalVerdict.FAILED,
                    "<script>",
                    "2026-12-31T00:00:00Z",
                    "alpha",
                    "beta",
                    Map.of("alpha", "1.0.0"),
                    null,
                    null,
                    new RehearsalResult(
                            "2026-12-31T00:01:00Z",
                            List.of(new RehearsedService("web", "HTTP", 50, 9, 1_500, null, null)),
                            List.of(),
                            List.of(),
                            0,
                            Phrase.of("rehearsal.too-long", "web", 1_500, 1_000)));

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN", "zh-TW", "ko", "ja"})
    void bothFormsHaveTheFindingAndKeepNamesAsText(String language) {
        Locale locale = CommandTexts.locale(language);
        RehearsalReport report = new RehearsalReport(FAILED, CommandTexts.of(locale));
        String finding = FAILED.result().problem().in(locale);
        assertTrue(report.text().contains(finding), report.text());
        assertTrue(report.html().contains(finding), report.html());
        assertTrue(report.html().contains("<td>&lt;script&gt;</td>"), report.html());
    }
}
