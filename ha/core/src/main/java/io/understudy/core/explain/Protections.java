package io.understudy.core.explain;

import io.understudy.core.view.CastingView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.ProtectionView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Says what protects a cluster from two active nodes, and what can still go wrong. */
public final class Protections {

    private Protections() {}

    /**
     * Returns the protection as {@code node} sees it.
     *
     * @param casting null with a witness
     * @param splits IDs of the splits that no operator has dropped
     * @param peerRemoved whether an operator has removed the other one of two servers
     */
    public static ProtectionView of(
            String node, CastingView casting, List<String> splits, boolean peerRemoved) {
        List<Sentence> warnings = new ArrayList<>();
        splits.forEach(id -> warnings.add(Sentences.of("casting.split", "split", id)));
        String arbiter = "WITNESS";
        if (casting != null) {
            arbiter = casting.paired() ? casting.arbiter() : casting.configured();
            warnings.addAll(warnings(node, casting, peerRemoved));
        }
        ProtectionView plain = ofArbiter(arbiter);
        return new ProtectionView(plain.by(), plain.risk(), warnings, splits);
    }

    private static List<Sentence> warnings(String node, CastingView casting, boolean peerRemoved) {
        List<String> warnings = new ArrayList<>();
        boolean peerAnswers = casting.peerConfigured() != null;
        if (casting.alone() && !peerAnswers) {
            warnings.add(peerRemoved ? "casting.peer-removed" : "casting.one-disk");
        }
        if (!casting.alone() && !peerAnswers) {
            warnings.add(casting.paired() ? "casting.waiting" : "casting.never-paired");
        }
        if (casting.problem() != null || casting.peerProblem() != null) {
            warnings.add("casting.problem");
        }
        if (casting.arbitersDiffer()) {
            warnings.add("casting.differ");
        }
        if (casting.startAloneAfter() != null) {
            warnings.add("casting.start-alone");
        }
        Map<String, Object> values = values(node, casting);
        return warnings.stream().map(key -> Sentences.of(key, values)).toList();
    }

    /** Returns the protection by the arbiter of that name, or by WITNESS, while all is well. */
    public static ProtectionView ofArbiter(String arbiter) {
        return new ProtectionView(
                Sentences.of("protected." + arbiter),
                Sentences.of("risk." + arbiter),
                List.of(),
                List.of());
    }

    /** Returns what an operator risks by declaring the peer off. */
    public static Sentence ofOrder(String node, CastingView casting) {
        return Sentences.of("casting.order", values(node, casting));
    }

    static Map<String, Object> values(String node, CastingView casting) {
        return Sentences.named(
                "asked",
                node,
                "partner",
                casting.peer(),
                "parted",
                casting.lastTogether() == null ? "UNKNOWN" : casting.lastTogether(),
                "reporter",
                casting.problem() != null ? node : casting.peer(),
                "trouble",
                casting.problem() != null ? casting.problem() : casting.peerProblem(),
                "ours",
                casting.configured().toLowerCase(Locale.ROOT),
                "theirs",
                String.valueOf(casting.peerConfigured()).toLowerCase(Locale.ROOT),
                "delay",
                casting.startAloneAfter());
    }
}
