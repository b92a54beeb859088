package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.backup.api.CopyRequest.Kind;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.CopySetView.Drill;
import io.understudy.text.Phrase;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunRequestsTest {

    /** Sets are named by day, newest first; "!": its restore failed, "*": the live one is of it. */
    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource({
        "RESTORE, 3 2 1,    3",
        "RESTORE, 3! 2 1*,  2",
        "RESTORE, 3! 2! 1*, 3!",
        "RESTORE, 3! 2!,    3!",
        "DRILL,   3! 2! 1*, 1*",
    })
    void withoutANameTheNewestSetThatMayDoIsMeant(Kind kind, String sets, String chosen) {
        List<CopySetView> found = Arrays.stream(sets.split(" ")).map(RunRequestsTest::set).toList();
        assertEquals(chosen, RunRequests.newest(found, kind).orElseThrow().id());
    }

    private static CopySetView set(String text) {
        Drill failed =
                text.endsWith("!") ? new Drill(text, "", false, 1, Phrase.plain("no")) : null;
        boolean live = text.endsWith("*");
        return new CopySetView(
                text, "i", "d", "beta", "", "", "alpha", 1, 1, 1, false, Map.of(), live, failed);
    }
}
