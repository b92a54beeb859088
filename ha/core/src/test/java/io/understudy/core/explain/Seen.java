package io.understudy.core.explain;

import io.understudy.core.service.ServiceEnd;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.Headline;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The cluster around a pair, as a node sees it; everything is well unless said otherwise. */
final class Seen {

    private String active;
    private boolean parked;
    private String backup = "beta";
    private ClusterView.Hold hold;
    private String alpha = "SELF";
    private String beta = "HEARD";
    private String witness = "HEARD";
    private String problem;
    private int others;
    private String witnessVersion = "1.0";
    private final List<ClusterView.Database> databases = new ArrayList<>();
    private final List<ClusterView.Service> services = new ArrayList<>();
    private final List<ClusterView.NodeState> states = new ArrayList<>();
    private final List<ClusterView.Action> actions = new ArrayList<>();
    private final Map<String, String> losses = new HashMap<>();
    private String advice = "normal";
    private Long unserved;
    private long silence = 1000;
    private String reason;
    private final List<PartChange> changed = new ArrayList<>();
    private Map<String, String> stoppedBy = Map.of();
    private Optional<PauseAdvice> pause = Optional.empty();
    private String protection = "SYNCHRONOUS";

    private List<String> inSync = List.of("alpha", "beta");
    private final List<ClusterView.Waiting> waiting = new ArrayList<>();
    private final Set<String> onBoth = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private boolean asynchronous;
    private boolean cold;
    private String withoutStandby;
    private String assigned;
    private String stale;
    private CastingView casting;
    private List<String> splits = List.of();

    static Seen serving(String node) {
        Seen seen = new Seen();
        seen.active = node;
        return seen;
    }

    static Seen nobody() {
        return new Seen();
    }

    Seen from(String node) {
        alpha = node.equals("alpha") ? "SELF" : alpha.equals("SELF") ? "HEARD" : alpha;
        beta = node.equals("beta") ? "SELF" : beta.equals("SELF") ? "HEARD" : beta;
        return this;
    }

    Seen lost(String node, String contact) {
        switch (node) {
            case "alpha" -> alpha = contact;
            case "beta" -> beta = contact;
            default -> witness = contact;
        }
        problem = node + " is missing";
        return this;
    }

    /** Without a second node, by choice. */
    Seen alone() {
        backup = "alpha";
        return this;
    }

    /** How a member was lost: a {@link io.understudy.core.peer.Loss}. */
    Seen how(String node, String loss) {
        losses.put(node, loss);
        return this;
    }

    Seen silentFor(long millis) {
        silence = millis;
        return this;
    }

    Seen removed(String node) {
        removed.add(node);
        return lost(node, "GONE");
    }

    /** Adds one of a node's own checks. */
    Seen hostCheck(String name, String node, String condition, Object problem) {
        services.add(service(name, node, condition.equals("FAILED"), null, condition, problem));
        return this;
    }

    Seen database(String name) {
        databases.add(
                new ClusterView.Database(
                        name,
                        "postgresql",
                        active,
                        "PRIMARY",
                        "SYNCHRONOUS",
                        true,
                        null,
                        null,
                        null,
                        "",
                        null,
                        null));
        return this;
    }

    Seen withoutWitness(CastingView vote) {
        casting = vote;
        return this;
    }

    Seen afterPause(Optional<PauseAdvice> told) {
        pause = told;
        return this;
    }

    Seen staleReportOf(String node) {
        stale = node;
        return this;
    }

    Seen split(String id) {
        splits = List.of(id);
        return this;
    }

    Seen advising(String key) {
        advice = key;
        return this;
    }

    Seen offering(String action) {
        actions.add(new ClusterView.Action(action, true, "yes"));
        return this;
    }

    Seen offeringWithLoss(String action) {
        actions.add(new ClusterView.Action(action, true, "yes-failover-accept-loss"));
        return this;
    }

    /** By the ledger, only this node has all committed data. */
    Seen onlyInSync(String node) {
        inSync = List.of(node);
        return this;
    }

    Seen assignedTo(String node) {
        assigned = node;
        return this;
    }

    Seen asynchronous() {
        asynchronous = true;
        return onlyInSync(active);
    }

    Seen cold() {
        cold = true;
        return this;
    }

    /** Adds a critical service. */
    Seen web(String node, String condition, Object problem) {
        services.add(service("web", node, condition, problem, false));
        return this;
    }

    /** Adds a service with {@code runs: both}. */
    Seen radius(String node, String condition, Object problem) {
        onBoth.add("radius");
        services.add(service("radius", node, false, null, condition, problem));
        return this;
    }

    Seen radiusKilled(String node, String condition, int times) {
        onBoth.add("radius");
        Phrase killed = ServiceEnd.said(137);
        services.add(
                new ClusterView.Service(
                        "radius",
                        node,
                        false,
                        condition,
                        times,
                        null,
                        condition.equals("RUNNING") ? null : killed,
                        "AUTOMATIC",
                        false,
                        null,
                        times,
                        killed,
                        null));
        return this;
    }

    /** Adds a service that is not critical and runs on the active node only. */
    Seen reports(String condition, Object problem) {
        services.add(service("reports", active, false, "AUTOMATIC", condition, problem));
        return this;
    }

    Seen volume(String condition, Object problem) {
        services.add(service("volume:databases", active, true, null, condition, problem));
        return this;
    }

    Seen changeWaiting(String service) {
        String command = "understudy service restart nms " + service + " --node " + active;
        waiting.add(new ClusterView.Waiting(active, "SERVICE", service, command));
        return this;
    }

    /** The primary commits synchronously and has lost its replica. */
    Seen replicaDetached(String policy) {
        withoutStandby = policy;
        databases.add(
                new ClusterView.Database(
                        "db",
                        "postgresql",
                        active,
                        "PRIMARY",
                        "SYNCHRONOUS",
                        false,
                        null,
                        null,
                        null,
                        "",
                        null,
                        null));
        return this;
    }

    /** Why it is where it is: a {@link io.understudy.core.ledger.Reason}. */
    Seen because(String why) {
        reason = why;
        return this;
    }

    Seen unservedFor(long millis) {
        unserved = millis;
        return this;
    }

    /** Adds a change of a service, older than those added before. */
    Seen changedBy(String who, String service, int seconds) {
        changed.add(
                new PartChange("services[" + service + "]", who, seconds * 1000L, "4.4", false));
        return this;
    }

    Seen rolledBack(String service, int seconds) {
        changed.add(
                new PartChange("services[" + service + "]", "ann", seconds * 1000L, "5.5", true));
        return this;
    }

    /** Adds members that do not vote. */
    Seen others(int count) {
        others = count;
        return this;
    }

    Seen parked() {
        parked = true;
        return this;
    }

    Seen heldBy(String who, String why) {
        hold = new ClusterView.Hold(who, why, "09:00", "11:00", 3_600_000);
        return this;
    }

    Seen witnessRuns(String version) {
        witnessVersion = version;
        return this;
    }

    Seen failing(String node, Object problem) {
        services.add(service("disk", node, "FAILED", problem, false));
        return this;
    }

    /** Adds a service that is not critical, and has ended so often that it is given up for now. */
    Seen failingBeside(String node, int status) {
        services.add(
                new ClusterView.Service(
                        "radius",
                        node,
                        false,
                        "FAILED",
                        3,
                        null,
                        ServiceEnd.said(status),
                        "AUTOMATIC",
                        false,
                        null,
                        0,
                        Phrase.plain(""),
                        null));
        return this;
    }

    Seen stoppedByHand(String node) {
        services.add(service("web", node, "STOPPED", "it was stopped by hand", true));
        services.add(service("web", "beta", "STOPPED", null, false));
        return this;
    }

    Seen stopRequested(String service, String who) {
        stoppedBy = Map.of(service, who);
        return this;
    }

    Seen withoutData() {
        protection = "NONE";
        return this;
    }

    Seen endingAgain(String service, String node, int times, int status) {
        services.add(
                new ClusterView.Service(
                        service,
                        node,
                        true,
                        "RUNNING",
                        2,
                        7L,
                        null,
                        "AUTOMATIC",
                        false,
                        null,
                        times,
                        ServiceEnd.said(status),
                        null));
        return this;
    }

    private static ClusterView.Service service(
            String name, String node, String condition, Object problem, boolean byHand) {
        return new ClusterView.Service(
                name,
                node,
                true,
                condition,
                0,
                null,
                message(problem),
                "AUTOMATIC",
                byHand,
                null,
                0,
                Phrase.plain(""),
                null);
    }

    private static ClusterView.Service service(
            String name,
            String node,
            boolean critical,
            String mode,
            String condition,
            Object problem) {
        return new ClusterView.Service(
                name,
                node,
                critical,
                condition,
                0,
                null,
                message(problem),
                mode,
                false,
                null,
                0,
                null,
                null);
    }

    Seen resyncing(String node, int percent) {
        databases.add(
                new ClusterView.Database(
                        "db",
                        "postgresql",
                        node,
                        "RESYNCING",
                        "ASYNCHRONOUS",
                        false,
                        null,
                        percent,
                        null,
                        "",
                        null,
                        null));
        return this;
    }

    Seen lag(String node, long bytes) {
        databases.add(
                new ClusterView.Database(
                        "db",
                        "postgresql",
                        node,
                        "PRIMARY",
                        "ASYNCHRONOUS",
                        true,
                        bytes,
                        null,
                        null,
                        "",
                        null,
                        null));
        return this;
    }

    Headline headline(Map<String, Long> ages, NodePart... parts) {
        return explain(ages, parts).headline();
    }

    ExplanationView explain(Map<String, Long> ages, NodePart... parts) {
        Observed o = observed(ages, parts);
        return Explainer.explain(
                o.view(),
                o.group(),
                o.instance().with(Headlines.of(o), List.of()),
                List.of(parts),
                ages.get("UNPROTECTED"));
    }

    Observed observed(Map<String, Long> ages, NodePart... parts) {
        ClusterView.Instance instance =
                new ClusterView.Instance(
                        "nms",
                        "alpha",
                        backup,
                        assigned != null ? assigned : active == null ? "alpha" : active,
                        active,
                        active,
                        2,
                        null,
                        null,
                        reason != null ? reason : "beta".equals(active) ? "PEER_DOWN" : "NORMAL",
                        parked,
                        hold,
                        protection,
                        inSync,
                        "beta",
                        true,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        actions,
                        services,
                        databases,
                        null,
                        null,
                        withoutStandby,
                        List.of(),
                        null,
                        cold,
                        cold,
                        waiting,
                        null,
                        List.of());
        ClusterView.Group group =
                new ClusterView.Group(
                        "campus",
                        "",
                        "ACTIVE_STANDBY",
                        "AUTOMATIC",
                        "MANUAL",
                        "STOP",
                        List.of("alpha", "beta"),
                        states,
                        List.of(instance),
                        Timers.FAST.byKey());
        List<ClusterView.Member> members = new ArrayList<>();
        members.add(member("alpha", alpha, "1.0"));
        members.add(member("beta", beta, "1.0"));
        if (casting == null) {
            members.add(member("witness", witness, witnessVersion));
        }
        for (int i = 1; i <= others; i++) {
            members.add(
                    new ClusterView.Member(
                            "other" + i,
                            "PRIMARY",
                            "127.0.0.1",
                            "HEARD",
                            1000L,
                            null,
                            null,
                            false,
                            "1.0",
                            false,
                            false,
                            List.of(),
                            null,
                            null));
        }
        ClusterView view =
                new ClusterView(
                        "campus",
                        alpha.equals("SELF") ? "alpha" : "beta",
                        "1.0",
                        "2026-11-20T09:00:00Z",
                        "1.1",
                        problem == null,
                        message(problem),
                        members,
                        List.of(group),
                        null,
                        casting,
                        Protections.of(
                                alpha.equals("SELF") ? "alpha" : "beta",
                                casting,
                                splits,
                                removed.contains("beta")),
                        List.of());
        List<NodeWord> words = Stream.of(parts).map(this::word).toList();
        return new Observed(
                view,
                group,
                instance,
                advice,
                words,
                ages,
                unserved,
                changed,
                stoppedBy,
                pause,
                new InstanceTraits(onBoth, asynchronous));
    }

    /** A node that is driven by hand never gets a replica: that counts only where it is said. */
    private NodeWord word(NodePart part) {
        return new NodeWord(
                part.node(),
                part.phase(),
                part.node().equals(stale)
                        ? List.of(NodeWord.STALE)
                        : part.whyNot().stream()
                                .filter(w -> inSync.size() == 1 || !w.action().equals("SYNC"))
                                .map(w -> w.action() + " " + w.obstacle())
                                .toList(),
                message(
                        part.facts().stream()
                                .map(f -> f.arguments().get("problem"))
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElse(null)));
    }

    private ClusterView.Member member(String name, String contact, String version) {
        boolean votes = contact.equals("SELF") || contact.equals("HEARD");
        return new ClusterView.Member(
                name,
                name.equals("witness") ? "WITNESS" : "PRIMARY",
                "127.0.0.1",
                contact,
                silence,
                null,
                null,
                votes,
                votes ? version : null,
                true,
                removed.contains(name),
                List.of(),
                losses.get(name),
                null);
    }

    /** Returns a phrase as it is, a text as a plain one, and null for null. */
    static Phrase message(Object problem) {
        return problem instanceof String text ? Phrase.plain(text) : (Phrase) problem;
    }
}
