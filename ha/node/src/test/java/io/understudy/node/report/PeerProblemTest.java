package io.understudy.node.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.EventCode;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerProblemTest {

    private static final String SERVICE =
            """
            {"name": "web", "node": "beta", "critical": true, "condition": "%s", "problem": %s}
            """;

    private static Optional<String> said(String phase, String service, String more) {
        String report =
                """
                {"role": "SECONDARY", "instances": {"nms": {
                  "phase": "%s", "failed": true, "databases": [], "services": [%s]%s}}}
                """
                        .formatted(phase, service, more);
        return PeerProblem.of("beta", ReportText.read(report).orElseThrow().instances().get("nms"))
                .map(Phrase::toString);
    }

    @Test
    void theReasonOutlivesTheServiceThatWasStoppedSince() {
        String stopped = SERVICE.formatted("STOPPED", "null");
        assertEquals(
                Optional.of("On beta: the licence is missing"),
                said("STANDBY", stopped, ", \"trouble\": \"the licence is missing\""));
    }

    @Test
    void withoutARecordedCauseTheFailedServiceIsNamed() {
        String failed = SERVICE.formatted("FAILED", "\"exit status 1\"");
        assertEquals(Optional.of("On beta: web: exit status 1"), said("ACTIVE", failed, ""));
    }

    @Test
    void theReasonIsThatOfTheLastFailureThatIsTold() {
        assertEquals(
                Optional.of("second"),
                PeerProblem.newest(
                                List.of(
                                        told(EventCode.FAILED_MODE, "first"),
                                        told(EventCode.FAILED_MODE, "second"),
                                        told(EventCode.LEASE_CLAIMED, "no failure"),
                                        new Effect.Nudge()))
                        .map(Phrase::toString));
    }

    private static Effect told(EventCode code, String why) {
        return new Effect.Tell(code, Map.of("node", "beta", "why", why));
    }
}
