package io.understudy.core.explain;

import static io.understudy.core.explain.Sentences.of;
import static io.understudy.core.explain.Sentences.span;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Evidence;
import io.understudy.core.recovery.Obstacle;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Replication;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.ExplanationView.WhyNot;
import io.understudy.core.view.PromotableView;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One node's word on an instance: what it knows, and why it does not do what it does not do. */
public final class NodeExplainer {

    private final Evidence e;
    private final String node;
    private final String peer;
    private final String instance;
    private final List<Sentence> facts = new ArrayList<>();
    private final List<WhyNot> whyNot = new ArrayList<>();

    private NodeExplainer(Evidence evidence) {
        this.e = evidence;
        this.node = evidence.settings().self().value();
        this.peer = evidence.settings().peer().value();
        this.instance = evidence.settings().instance().value();
    }

    /**
     * Explains one node. Whether it is promotable is its own word only: {@link Explainer} adds what
     * is to be known of the voters and of the other copy.
     */
    public static NodePart explain(Evidence evidence) {
        NodeExplainer one = new NodeExplainer(evidence);
        one.facts();
        one.allStops();
        return new NodePart(
                one.node, true, evidence.phase().name(), one.promotable(), one.facts, one.whyNot);
    }

    /** Returns what stops the node from what, as {@link NodeWord#stops}. */
    public static List<String> stops(Evidence evidence) {
        NodeExplainer one = new NodeExplainer(evidence);
        one.allStops();
        return one.whyNot.stream().map(w -> w.action() + " " + w.obstacle()).toList();
    }

    private void allStops() {
        takeOver();
        fallBack();
        giveAway();
        sync();
        services();
    }

    /** Returns what stands for a node that was asked and did not answer. */
    public static NodePart silent(String instance, String node) {
        PromotableView silentOne =
                new PromotableView(
                        instance,
                        node,
                        false,
                        false,
                        List.of("NOT_SEEN"),
                        null,
                        null,
                        false,
                        null,
                        null);
        return new NodePart(
                node,
                false,
                null,
                silentOne,
                List.of(of("fact.no-answer", "node", node)),
                List.of());
    }

    private PromotableView promotable() {
        boolean serves = e.phase() == Phase.ACTIVE;
        Set<Obstacle> found = new TreeSet<>(e.takeOver());
        // The holder's living is what a failover waits for, not what hinders it.
        found.remove(Obstacle.HOLDER_LIVES);
        found.remove(Obstacle.PEERS_TURN);
        boolean lossless =
                !e.settings().data().present()
                        || e.ledger().isEmpty()
                        || e.ledger().get().inSync().contains(e.settings().self());
        Timers timers = e.settings().timers();
        return new PromotableView(
                instance,
                node,
                serves,
                found.isEmpty(),
                found.stream().map(Enum::name).toList(),
                serves ? null : Takeovers.expectedMillis(timers),
                serves ? null : Takeovers.longestMillis(timers),
                lossless,
                null,
                null);
    }

    private void fact(String key, Object... values) {
        facts.add(said(key, values));
    }

    /** Makes a sentence, which may name both nodes besides {@code values}. */
    private Sentence said(String key, Object... values) {
        Map<String, Object> all = Sentences.named("node", node, "peer", peer);
        all.putAll(Sentences.named(values));
        return of(key, all);
    }

    private void facts() {
        fact(isActiveButDown() ? Explainer.ACTIVE_BUT_DOWN : "fact.phase", "phase", e.phase());
        fact("fact.contact", "contact", e.contact());
        if (!e.votersAnswer()) {
            fact("fact.voters-silent");
        }
        lease();
        ledger();
        e.running().ifPresent(s -> fact("fact.step", "step", s));
        Timers timers = e.settings().timers();
        String lease = span(timers.lease());
        String right = span(timers.right());
        String silence = span(timers.heartbeatSilence());
        fact("fact.timers", "lease", lease, "right", right, "silence", silence);
        e.databases().forEach(this::database);
        e.services().stream()
                .filter(s -> s.problem().isPresent() || s.condition() == ServiceCondition.FAILED)
                .forEach(this::service);
    }

    private boolean isActiveButDown() {
        boolean failed =
                e.services().stream()
                        .filter(ServiceFacts::critical)
                        .map(ServiceFacts::condition)
                        .anyMatch(c -> c == ServiceCondition.DOWN || c == ServiceCondition.FAILED);
        return e.phase() == Phase.ACTIVE && (failed || e.degraded().isPresent());
    }

    private void lease() {
        if (e.held()) {
            String kind = e.beyond() ? "beyond" : "own";
            String left = span(e.leaseLeft().orElse(Duration.ZERO));
            String age = span(e.tenureAge().orElse(Duration.ZERO));
            fact("fact.lease-" + kind, "epoch", e.epoch(), "left", left, "age", age);
            return;
        }
        Optional<NodeName> holder = e.lease().holder();
        String age = span(e.leaseAge());
        if (!e.everRead()) {
            fact("fact.lease-unread");
        } else if (holder.isPresent()) {
            Epoch epoch = e.lease().epoch();
            fact("fact.lease-holder", "holder", holder.get(), "epoch", epoch, "age", age);
        } else {
            fact("fact.lease-free", "age", age);
        }
    }

    private void ledger() {
        if (e.ledger().isEmpty()) {
            fact(e.ledgerKnown() ? "fact.ledger-empty" : "fact.ledger-unread");
            return;
        }
        LedgerEntry entry = e.ledger().get();
        fact(
                entry.parked() ? "fact.ledger-parked" : "fact.ledger",
                "epoch",
                entry.epoch(),
                "revision",
                entry.revision(),
                "assigned",
                entry.assigned(),
                "reason",
                entry.reason(),
                "nodes",
                entry.inSyncSorted().stream()
                        .map(NodeName::value)
                        .collect(Collectors.joining(", ")));
    }

    private void database(DatabaseFacts d) {
        Optional<Phrase> told = d.problem().or(d::notice);
        if (d.name().startsWith(DirectoryConfiguration.STORE_PREFIX)) {
            String path = d.name().substring(DirectoryConfiguration.STORE_PREFIX.length());
            String key = told.isPresent() ? "fact.directory-problem" : "fact.directory";
            fact(key, "path", path, "role", d.role(), "problem", told.orElse(Phrase.plain("")));
            return;
        }
        boolean resync = d.role() == DatabaseRole.RESYNCING && d.resyncPercent().isPresent();
        String key = resync ? "fact.database-resync" : "fact.database";
        fact(
                told.isPresent() ? "fact.database-problem" : key,
                "database",
                d.name().replace(DatabaseFacts.DIFFERS_PREFIX, ""),
                "role",
                d.role(),
                "problem",
                told.orElse(Phrase.plain("")),
                "percent",
                d.resyncPercent().orElse(0));
    }

    private void service(ServiceFacts s) {
        Phrase problem = s.problem().orElse(Phrase.plain("-"));
        fact("fact.service", "service", s.name(), "condition", s.condition(), "problem", problem);
    }

    /** Adds what stops an action; {@code key} of its text ends with the obstacle. */
    private void stop(String action, String key, Optional<Duration> left) {
        String obstacle = key.substring(key.indexOf('.') + 1);
        Long millis = left.map(Duration::toMillis).orElse(null);
        Sentence because = said(key, "left", left.map(Sentences::span).orElse("-"));
        whyNot.add(new WhyNot(action, obstacle, Stops.rule(obstacle), millis, because));
    }

    private void takeOver() {
        for (Obstacle obstacle : new TreeSet<>(e.takeOver())) {
            Optional<Duration> left = Optional.ofNullable(e.left().get(obstacle));
            stop("TAKE_OVER", "obstacle." + obstacle, left.filter(d -> !d.isZero()));
        }
    }

    private boolean away() {
        return e.phase() == Phase.ACTIVE && !e.settings().self().equals(e.settings().home());
    }

    private void fallBack() {
        if (!away()) {
            return;
        }
        Optional<Duration> held = Optional.ofNullable(e.left().get(Obstacle.HELD));
        if (held.isPresent()) {
            stop("FALL_BACK", "obstacle.HELD", held);
        }
        if (!e.settings().automaticFallback()) {
            stop("FALL_BACK", "stop.FALLBACK_MANUAL", Optional.empty());
        } else if (e.failsAtHome()) {
            stop("FALL_BACK", "stop.FAILS_AT_HOME", Optional.empty());
        } else if (e.lastCopyFailed()) {
            stop("FALL_BACK", "stop.LAST_COPY_FAILED", Optional.empty());
        } else if (e.standbyBehind()) {
            stop("FALL_BACK", "stop.STANDBY_BEHIND", Optional.empty());
        } else if (e.giveAway().isEmpty()) {
            Duration wanted = e.settings().timers().fallbackHealthy();
            Duration left = wanted.minus(e.homeReadyFor().orElse(Duration.ZERO));
            Duration rest = left.isNegative() ? Duration.ZERO : left;
            stop("FALL_BACK", "stop.FALLBACK_HEALTHY", Optional.of(rest));
        }
    }

    private void giveAway() {
        String action = away() ? "FALL_BACK" : "GIVE_AWAY";
        e.giveAway().ifPresent(r -> stop(action, "refusal." + r, Optional.empty()));
    }

    private void sync() {
        boolean kept = e.settings().data().synchronous();
        if (e.phase() != Phase.ACTIVE || !kept || e.replication() == Replication.TOGETHER) {
            return;
        }
        String state = e.replication().name();
        if (e.replication() == Replication.ALONE) {
            boolean attached =
                    !e.databases().isEmpty()
                            && e.databases().stream().allMatch(DatabaseFacts::standbyAttached);
            state = attached ? "CATCHING_UP" : "NO_STREAM";
        } else if (e.replication() == Replication.DATABASES_ONLY) {
            state = "CATCHING_UP";
        }
        stop("SYNC", "stop." + state, Optional.empty());
    }

    private void services() {
        if (e.services().isEmpty()) {
            return;
        }
        if (e.phase() == Phase.STANDBY) {
            stop("START_SERVICE", "stop.STANDBY_HERE", Optional.empty());
        } else if (e.degraded().isPresent()) {
            stop("START_SERVICE", "stop.DEGRADED", e.retryIn());
        }
    }
}
