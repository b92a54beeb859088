package io.understudy.core.explain;

import io.understudy.core.alarm.AlarmKey;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import io.understudy.core.view.PromotableView;
import io.understudy.core.view.Redundancy;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Puts the words of both nodes together: what is the matter, and who could take over. */
public final class Explainer {

    /** The key of the fact that a failover loses what no copy has yet. */
    public static final String COLD = "fact.cold";

    /** The key of the fact that a node holds the instance while clients are not served. */
    public static final String ACTIVE_BUT_DOWN = "fact.active-but-down";

    /** Alarms during which the active node may well be serving. */
    private static final Set<String> MAY_SERVE = Set.of("two-serve", "service-unsteady");

    private Explainer() {}

    /**
     * Explains an instance as it is now, below the headline that all faces show.
     *
     * @param view the cluster as the asked node sees it
     * @param group the instance's
     * @param instance the one to explain
     * @param parts each node of the pair by its own word, home first
     * @param unprotected for how long the standby has lacked something; null where nobody can tell
     */
    public static ExplanationView explain(
            ClusterView view,
            ClusterView.Group group,
            ClusterView.Instance instance,
            List<NodePart> parts,
            Long unprotected) {
        // What the headline says already need not be said again.
        String said = instance.headline().why().key();
        return new ExplanationView(
                instance.name(),
                view.node(),
                view.time(),
                instance.headline(),
                facts(view, group, instance).stream().filter(f -> !f.key().equals(said)).toList(),
                parts.stream().map(p -> completed(view, instance, p, unprotected)).toList(),
                List.of());
    }

    private static List<Sentence> facts(
            ClusterView view, ClusterView.Group group, ClusterView.Instance instance) {
        List<ClusterView.Member> members = view.members();
        List<Sentence> facts = new ArrayList<>();
        long seats = members.stream().filter(ClusterView.Member::seat).count();
        long voters = members.stream().filter(ClusterView.Member::voter).count();
        String key = seats == members.size() ? "fact.votes" : "fact.votes-of";
        facts.add(Sentences.of(key, "voters", voters, "seats", seats, "members", members.size()));
        if (view.casting() != null) {
            facts.add(view.protection().by());
            facts.add(view.protection().risk());
            facts.addAll(view.protection().warnings());
        } else if (view.redundancyProblem() != null) {
            Phrase problem = view.redundancyProblem().asClause();
            facts.add(Sentences.of("why.problem", "problem", problem));
        }
        if (instance.cold()) {
            facts.add(Sentences.of(COLD, "instance", instance.name()));
        }
        facts.addAll(LossPreview.sentences(view, group, instance));
        return facts;
    }

    private static NodePart completed(
            ClusterView view, ClusterView.Instance instance, NodePart part, Long unprotected) {
        PromotableView own = part.promotable();
        if (own == null || !part.answered()) {
            return part;
        }
        List<String> reasons = new ArrayList<>(own.reasons());
        if (!own.serves() && instance.active() != null) {
            Redundancy.obstacle(voting(view), instance.active(), view.casting())
                    .ifPresent(reasons::add);
        }
        // The node may not have read the newest entry of the ledger yet.
        boolean behind =
                !"NONE".equals(instance.protection())
                        && !own.serves()
                        && !instance.inSync().isEmpty()
                        && !instance.inSync().contains(part.node());
        if (behind) {
            reasons.add("NOT_IN_SYNC");
        }
        boolean lacks = behind || !own.lossless() && !own.serves();
        ClusterView.Takeover estimate = own.serves() ? null : instance.takeover();
        PromotableView whole =
                new PromotableView(
                        own.instance(),
                        own.node(),
                        own.serves(),
                        reasons.isEmpty(),
                        Causes.first(reasons),
                        estimate == null
                                ? own.expectedOutageMillis()
                                : Long.valueOf(estimate.expectedMillis()),
                        estimate == null
                                ? own.longestOutageMillis()
                                : Long.valueOf(estimate.longestMillis()),
                        own.lossless()
                                && !behind
                                && (estimate == null || estimate.unreplicated().isEmpty()),
                        lacks ? Takeovers.lag(instance.active(), instance.databases()) : null,
                        lacks ? unprotected : null);
        return new NodePart(
                part.node(), true, part.phase(), whole, facts(instance, part), part.whyNot());
    }

    /** Keeps the active node's own facts from saying "serving" below a headline that is red. */
    private static List<Sentence> facts(ClusterView.Instance instance, NodePart part) {
        Headline headline = instance.headline();
        boolean down =
                part.node().equals(instance.active())
                        && Gravity.ALARM.name().equals(headline.gravity())
                        && AlarmKey.isSituation(headline.situation())
                        && !MAY_SERVE.contains(headline.situation());
        Sentence instead = Sentences.of(ACTIVE_BUT_DOWN, "node", part.node());
        return part.facts().stream()
                .map(fact -> down && fact.key().equals("fact.phase") ? instead : fact)
                .toList();
    }

    private static List<String> voting(ClusterView view) {
        return view.members().stream()
                .filter(ClusterView.Member::voter)
                .map(ClusterView.Member::name)
                .toList();
    }
}
