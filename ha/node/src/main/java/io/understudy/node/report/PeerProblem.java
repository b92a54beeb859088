package io.understudy.node.report;

import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.recovery.Phase;
import io.understudy.core.view.ClusterView;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The trouble that a node reports of an instance, for the operator who moved it. */
public final class PeerProblem {

    private PeerProblem() {}

    /** Returns the reason of a failure that an event tells; empty: it tells of none. */
    public static Optional<Phrase> why(Effect.Tell tell) {
        return tell.code().severity() == EventCode.Severity.INFO ? Optional.empty() : tell.why();
    }

    /** Returns the reason of the last failure that a decision tells; empty: it tells of none. */
    public static Optional<Phrase> newest(List<Effect> effects) {
        return effects.stream()
                .filter(Effect.Tell.class::isInstance)
                .flatMap(effect -> why((Effect.Tell) effect).stream())
                .reduce((earlier, later) -> later);
    }

    /** Returns the sentence; empty where nothing failed, or the report names nothing. */
    public static Optional<Phrase> of(String node, NodeReport.OfInstance report) {
        if (!report.failed()) {
            return Optional.empty();
        }
        if (report.trouble() != null) {
            return Optional.of(Phrase.of("on-node-said", node, report.trouble()));
        }
        // Without a recorded cause, name what has failed now.
        List<Phrase> found = new ArrayList<>();
        for (ClusterView.Database d : report.databases()) {
            if (d.problem() != null) {
                found.add(Phrase.of("storage.failed", d.name(), d.problem()));
            }
        }
        for (ClusterView.Service s : report.services()) {
            boolean down = report.phase() == Phase.ACTIVE && !s.condition().equals("RUNNING");
            if (s.critical() && !s.byHand() && (down || s.condition().equals("FAILED"))) {
                String how = s.condition().toLowerCase(Locale.ROOT);
                found.add(
                        Phrase.of(
                                "storage.failed",
                                s.name(),
                                s.problem() == null ? how : s.problem()));
            }
        }
        return Phrase.list(found).map(all -> Phrase.of("on-node-said", node, all));
    }
}
