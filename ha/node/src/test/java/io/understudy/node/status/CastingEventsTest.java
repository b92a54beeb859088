package io.understudy.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.CastingView;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CastingEventsTest {

    private final List<String> logged = new ArrayList<>();
    private final CastingEvents events =
            new CastingEvents(
                    "alpha", (code, severity, details) -> logged.add(severity + " " + code));

    private void observe(int times, String role, boolean peerAnswers, String problem) {
        for (int i = 0; i < times; i++) {
            events.observe(
                    new CastingView(
                            role,
                            1,
                            "alpha",
                            "SHARE",
                            "beta",
                            true,
                            0,
                            null,
                            true,
                            problem == null ? null : Phrase.plain(problem),
                            null,
                            "SHARE",
                            peerAnswers ? "SHARE" : null,
                            null));
        }
    }

    @Test
    void aSwitchoverAndABriefProblemAreNotLogged() {
        observe(1, "ALONE", true, null);
        observe(2, "TOGETHER", true, "slow");
        observe(1, "TOGETHER", true, null);
        assertEquals(List.of(), logged);
    }

    @Test
    void lastingChangesAreLoggedOnceWithTheirEnds() {
        observe(9, "ALONE", false, "unmounted");
        observe(9, "TOGETHER", true, null);
        assertEquals(
                List.of(
                        "WARNING CASTING_ALONE",
                        "ALARM ARBITER_LOST",
                        "INFO CASTING_TOGETHER",
                        "INFO ARBITER_BACK"),
                logged);
    }
}
