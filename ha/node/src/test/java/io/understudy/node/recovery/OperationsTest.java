package io.understudy.node.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.recovery.Refusal;
import io.understudy.core.view.OperationView;
import io.understudy.text.Phrase;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OperationsTest {

    private long now;
    private final Operations operations = new Operations(() -> now);

    private OperationView refused(String id) {
        return concluded(id, Refusal.BUSY, Optional.empty());
    }

    private OperationView concluded(String id, Refusal refusal, Optional<String> elsewhere) {
        operations.conclude(
                new Effect.Conclude(id, Optional.of(refusal)),
                instance -> elsewhere.map(Phrase::plain));
        return operations.view(id, Locale.JAPAN).orElseThrow();
    }

    private static Effect.Tell failedHere(String why) {
        return new Effect.Tell(EventCode.FAILED_MODE, Map.of("node", "alpha", "why", why));
    }

    @Test
    void whatWasBegunAndFailedNamesTheNodeAndTheReason() {
        String away = operations.begin("SWITCHOVER", "nms", "ann");
        Optional<String> there = Optional.of("On beta: web: exit status 1");
        OperationView view = concluded(away, Refusal.DID_NOT_SUCCEED, there);
        assertEquals("FAILED", view.state());
        assertTrue(view.message().endsWith("On beta: web: exit status 1"), view.message());

        String here = operations.begin("RECOVER", "nms", "ann");
        operations.told("nms", failedHere("the port is taken"));
        view = concluded(here, Refusal.DID_NOT_SUCCEED, there);
        assertTrue(view.message().endsWith("On alpha: the port is taken"), view.message());
    }

    @Test
    void theSecondOperatorIsToldWhoTheFirstIs() {
        operations.begin("SWITCHOVER", "nms", "ann from 10.0.0.5");
        now = TimeUnit.SECONDS.toNanos(3);
        OperationView second = refused(operations.begin("FAILOVER", "nms", "bob from 10.0.0.6"));
        assertEquals("REFUSED", second.state());
        assertEquals("OPERATION_UNDER_WAY", second.code());
        assertTrue(
                second.words().message().contains("ann from 10.0.0.5 が 3 s 前に要求したスイッチオーバーです"),
                second::toString);
        assertTrue(
                second.message()
                        .endsWith("It is the switchover that ann from 10.0.0.5 requested 3 s ago."),
                second.message());
    }

    @Test
    void whatTheNodeDoesByItselfAndWhatConcernsAnotherInstanceNameNobody() {
        operations.begin("SWITCHOVER", "other", "ann");
        OperationView view = refused(operations.begin("FAILOVER", "nms", "bob"));
        assertTrue(view.message().contains("It was not requested on this node"), view.message());
    }
}
