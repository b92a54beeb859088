package io.understudy.core.explain;

import static io.understudy.core.explain.DrivenPair.ALPHA;
import static io.understudy.core.explain.DrivenPair.BETA;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.recovery.Event;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Notices about a database that does its work all the same. */
class DatabaseNoticeTest {

    @Test
    void a_notice_is_explained_and_keeps_nobody_from_taking_over() {
        DatabaseFacts follows =
                new DatabaseFacts(
                        "nms",
                        DatabaseRole.STANDBY,
                        false,
                        false,
                        ReplicationMode.ASYNCHRONOUS,
                        OptionalLong.of(0),
                        OptionalInt.empty(),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Optional.empty());
        DrivenPair beta =
                DrivenPair.node(BETA, true, false)
                        .watching(ALPHA, DrivenPair.entry(ALPHA, false, ALPHA, BETA))
                        .after(
                                5,
                                new Event.Databases(
                                        List.of(
                                                follows.noting(
                                                        Optional.of(
                                                                Phrase.plain(
                                                                        "local.conf differs"))))));
        NodePart part = NodeExplainer.explain(beta.evidence());
        assertTrue(
                part.facts().stream().anyMatch(fact -> fact.text().contains("local.conf differs")),
                () -> part.facts().toString());
        assertTrue(part.promotable().promotable(), () -> part.promotable().toString());
    }
}
