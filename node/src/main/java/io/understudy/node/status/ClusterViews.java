package io.understudy.node.status;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.cluster.votes.VoterState;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.CopyPlan;
import io.understudy.core.config.GroupConfiguration;
import io.understudy.core.config.InstanceConfiguration;
import io.understudy.core.config.NodeConfiguration;
import io.understudy.core.explain.Causes;
import io.understudy.core.explain.LossPreview;
import io.understudy.core.explain.NodeWord;
import io.understudy.core.explain.Takeovers;
import io.understudy.core.hold.Hold;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.recovery.Obstacle;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Situation;
import io.understudy.core.state.Buttons;
import io.understudy.core.state.Gravity;
import io.understudy.core.state.NodeFacts;
import io.understudy.core.state.NodeStatus;
import io.understudy.core.state.PairSituation;
import io.understudy.core.state.PairStates;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import io.understudy.core.view.Redundancy;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.Readiness;
import io.understudy.node.face.Status;
import io.understudy.node.history.Moves;
import io.understudy.node.instance.Instances;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Maintenance;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.report.NodeReport;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Puts together what faces show: configuration, situation, and what the peers told. */
public record ClusterViews(
        NodeConfiguration node,
        Recoveries recoveries,
        Configurations configurations,
        LeaseVotes leases,
        Peering peering,
        Maintenance maintenance,
        Moves moves,
        HeadlineFacts remembered,
        LongSupplier nanos,
        Clock wall)
        implements Status {

    public VoterState voters() {
        return leases.state();
    }

    @Override
    public ClusterView view() {
        return view(configurations.groups());
    }

    @Override
    public ClusterView view(InstanceName instance) {
        return view(
                configurations.groups().stream()
                        .flatMap(
                                g ->
                                        g.instances().stream()
                                                .filter(i -> i.name().equals(instance))
                                                .map(i -> g.on(g.nodes(), List.of(i))))
                        .toList());
    }

    /** The configuration is read once: an instance may be taken out of it meanwhile. */
    private ClusterView view(List<GroupConfiguration> groups) {
        VoterState voters = voters();
        ClusterView view =
                new ClusterView(
                        node.clusterName(),
                        node.name().value(),
                        ProductVersion.current(),
                        OffsetDateTime.now(wall).truncatedTo(ChronoUnit.MILLIS).toString(),
                        configurations.version(),
                        voters.redundant(),
                        voters.problem().orElse(null),
                        node.members().stream().map(m -> member(m, voters)).toList(),
                        groups.stream().map(this::group).toList(),
                        null);
        return view.with(
                (group, instance) ->
                        instance.with(
                                headline(view, groups, group, instance),
                                LossPreview.shownIn(view, group, instance)));
    }

    private Headline headline(
            ClusterView view,
            List<GroupConfiguration> groups,
            ClusterView.Group group,
            ClusterView.Instance instance) {
        InstanceConfiguration i =
                groups.stream()
                        .flatMap(g -> g.instances().stream())
                        .filter(one -> one.name().value().equals(instance.name()))
                        .findFirst()
                        .orElseThrow();
        List<NodeWord> words =
                Stream.of(i.home(), i.backup()).distinct().map(n -> word(n, i)).toList();
        String advice = PairStates.derive(pair(i)).home().advice();
        return remembered.headline(view, group, instance, advice, words);
    }

    private NodeWord word(NodeName n, InstanceConfiguration i) {
        return seen(n, i)
                .map(o -> new NodeWord(n.value(), o.phase().name(), o.stops(), o.trouble()))
                .orElseGet(() -> new NodeWord(n.value(), null, List.of(), null));
    }

    /** Returns for how long the standby has lacked something; null where nobody can tell. */
    Long unprotected(InstanceName instance) {
        return remembered.ages(instance.value()).get("UNPROTECTED");
    }

    @Override
    public boolean active(InstanceName instance) {
        return recoveries.loop(instance).map(InstanceLoop::active).orElse(false);
    }

    @Override
    public boolean standby(InstanceName instance) {
        return recoveries.loop(instance).map(l -> l.situation().able()).orElse(false);
    }

    @Override
    public Readiness readiness() {
        VoterState voters = voters();
        Readiness.Check started = new Readiness.Check(Readiness.NODE, true, "runs");
        Readiness.Check store =
                new Readiness.Check(
                        "lease-store",
                        voters.majority(),
                        voters.problem().orElse("all voters are in place"));
        Readiness.Check staying =
                new Readiness.Check(
                        "not-stopping",
                        !recoveries.stopping(),
                        recoveries.stopping() ? "the node is stopping" : "stays");
        return new Readiness(List.of(started), List.of(store, staying), List.of(started));
    }

    private ClusterView.Member member(NodeConfiguration.Member m, VoterState voters) {
        boolean votes = voters.voting().contains(m.name());
        boolean seat = node.voters().contains(m.name());
        if (m.name().equals(node.name())) {
            return new ClusterView.Member(
                    m.name().value(),
                    node.role().name(),
                    m.address(),
                    "SELF",
                    null,
                    null,
                    null,
                    votes,
                    ProductVersion.current(),
                    seat,
                    false,
                    List.of(),
                    null);
        }
        PeerFacts facts = peering.heartbeat().facts(m.name());
        return new ClusterView.Member(
                m.name().value(),
                roleOf(m.name()),
                m.address(),
                facts.contact().name(),
                (nanos.getAsLong() - facts.since().nanos()) / 1_000_000,
                facts.meanResponse().map(PathViews::millis).orElse(null),
                facts.jitter().map(PathViews::millis).orElse(null),
                votes,
                peering.heartbeat().version(m.name()).orElse(null),
                seat,
                peering.removals().of(m.name()).isPresent(),
                PathViews.of(facts, nanos.getAsLong()),
                facts.contact() == Contact.HEARD
                        ? null
                        : peering.proof().loss(m.name()).map(Enum::name).orElse(null));
    }

    /** By its own word; of one that was never heard: who serves in no group votes only. */
    private String roleOf(NodeName name) {
        boolean serves = configurations.groups().stream().anyMatch(g -> g.nodes().contains(name));
        return report(name)
                .map(NodeReport::role)
                .or(() -> peering.heartbeat().role(name).map(Enum::name))
                .orElse(serves ? "SECONDARY" : "WITNESS");
    }

    /** A report is read once, however often it is asked for: it is as large as what it tells. */
    private Optional<NodeReport> report(NodeName name) {
        return peering.reports().of(name).flatMap(recoveries.read()::of);
    }

    /** Returns who serves {@code i}, as this node sees it. Cheap; never blocks. */
    public Optional<NodeName> active(InstanceConfiguration i) {
        return serves(i.home(), i)
                ? Optional.of(i.home())
                : serves(i.backup(), i) ? Optional.of(i.backup()) : Optional.empty();
    }

    /** Without a report of this node's own: this is asked for all instances, all the time. */
    private boolean serves(NodeName n, InstanceConfiguration i) {
        return n.equals(node.name())
                ? recoveries
                        .loop(i.name())
                        .filter(loop -> loop.situation().phase() == Phase.ACTIVE)
                        .isPresent()
                : serves(seen(n, i));
    }

    /** Returns whether {@code n} serves {@code i} with a part that has failed. Cheap as well. */
    boolean degraded(NodeName n, InstanceConfiguration i) {
        return n.equals(node.name())
                ? recoveries.loop(i.name()).flatMap(loop -> loop.situation().degraded()).isPresent()
                : seen(n, i)
                        .filter(of -> of.stops().contains("START_SERVICE DEGRADED"))
                        .isPresent();
    }

    /** Returns the epoch of the tenure that this node has, or had last. Cheap as well. */
    long epoch(InstanceConfiguration i) {
        return recoveries.loop(i.name()).map(l -> l.situation().epoch().value()).orElse(0L);
    }

    /** Returns what keeps this node from serving {@code i}. */
    Set<Obstacle> obstacles(InstanceConfiguration i) {
        return recoveries.loop(i.name()).map(InstanceLoop::obstacles).orElse(Set.of());
    }

    private ClusterView.Group group(GroupConfiguration g) {
        List<ClusterView.NodeState> states = new ArrayList<>();
        for (NodeName n : g.nodes()) {
            Optional<NodeStatus> worst = Optional.empty();
            for (InstanceConfiguration i : g.instances()) {
                if (i.concerns(n)) {
                    PairSituation pair = pair(i);
                    NodeStatus one = PairStates.derive(pair).of(pair, n);
                    worst = Optional.of(worst.map(w -> PairStates.graver(w, one)).orElse(one));
                }
            }
            worst.ifPresent(
                    s ->
                            states.add(
                                    new ClusterView.NodeState(
                                            n.value(),
                                            s.state().name(),
                                            s.pairState().name(),
                                            s.reason().name(),
                                            s.advice(),
                                            Gravity.of(s.state()).name(),
                                            Gravity.ofAdvice(s.advice()).name())));
        }
        return new ClusterView.Group(
                g.name(),
                g.description(),
                g.assignment().name(),
                g.failover().name(),
                g.fallback().name(),
                g.onQuorumLoss().name(),
                g.nodes().stream().map(NodeName::value).toList(),
                states,
                g.instances().stream().map(i -> instance(g, i)).toList(),
                g.timers().byKey());
    }

    private static List<ClusterView.Action> actions(List<Buttons.Offer> offers) {
        return offers.stream()
                .map(o -> new ClusterView.Action(o.action().name(), o.offered(), o.why()))
                .toList();
    }

    private PairSituation pair(InstanceConfiguration i) {
        // "none" spreads users by hand; the instances are looked after all the same.
        return PairSituation.of(
                i.home(),
                i.backup(),
                known(i).ledger(),
                holder(i),
                facts(i.home(), i),
                facts(i.backup(), i),
                true,
                voters().majority(),
                maintenance.of(i.name()).isPresent(),
                !i.databases().isEmpty());
    }

    private NodeFacts facts(NodeName n, InstanceConfiguration i) {
        if (!n.equals(node.name()) && peering.heartbeat().facts(n).contact() != Contact.HEARD) {
            return NodeFacts.unseen();
        }
        return ofInstance(n, i)
                .map(
                        of ->
                                new NodeFacts(
                                        Optional.of(of.nodePhase()),
                                        of.able() || of.phase() != Phase.STANDBY && !of.failed(),
                                        of.databaseFailed(),
                                        of.restarted()))
                .orElse(NodeFacts.unseen());
    }

    private Optional<NodeReport.OfInstance> ofInstance(NodeName n, InstanceConfiguration i) {
        if (n.equals(node.name())) {
            return recoveries.report(i.name());
        }
        return report(n).map(r -> r.instances().get(i.name().value()));
    }

    private Optional<NodeName> holder(InstanceConfiguration i) {
        Optional<InstanceLoop> loop = recoveries.loop(i.name());
        if (loop.filter(l -> l.situation().held()).isPresent()) {
            return Optional.of(node.name());
        }
        return known(i).holder();
    }

    private ClusterView.Instance instance(GroupConfiguration g, InstanceConfiguration i) {
        Optional<InstanceLoop> loop = recoveries.loop(i.name());
        Optional<Situation> s = loop.map(InstanceLoop::situation);
        Optional<LedgerEntry> ledger = known(i).ledger();
        boolean held = s.filter(Situation::held).isPresent();
        Optional<NodeReport.OfInstance> home = seen(i.home(), i);
        Optional<NodeReport.OfInstance> backup = i.alone() ? Optional.empty() : seen(i.backup(), i);
        Optional<NodeName> active =
                serves(home)
                        ? Optional.of(i.home())
                        : serves(backup) ? Optional.of(i.backup()) : Optional.empty();
        boolean homeAlone = backup.isEmpty() && home.isPresent();
        // Where nobody serves: of whom there is something to tell.
        NodeName standby = active.map(i::peerOf).orElse(homeAlone ? i.home() : i.backup());
        Set<String> obstacles = i.alone() ? Set.of() : obstacles(i, standby, active, ledger, loop);
        List<Buttons.Offer> offers = Buttons.offers(pair(i));
        boolean automatic = g.failover() == GroupConfiguration.Mode.AUTOMATIC;
        List<ClusterView.Service> services = new ArrayList<>();
        List<ClusterView.Database> databases = new ArrayList<>();
        List<NodeReport.OfInstance> told = Stream.concat(home.stream(), backup.stream()).toList();
        told.forEach(o -> services.addAll(o.services()));
        told.forEach(o -> databases.addAll(o.databases()));
        return new ClusterView.Instance(
                i.name().value(),
                i.home().value(),
                i.backup().value(),
                ledger.map(e -> e.assigned().value()).orElse(i.home().value()),
                holder(i).map(NodeName::value).orElse(null),
                active.map(NodeName::value).orElse(null),
                known(i).epoch().value(),
                false,
                held ? (s.get().validUntil().nanos() - nanos.getAsLong()) / 1_000_000 : null,
                s.map(x -> x.phase().name()).orElse(null),
                ledger.map(LedgerEntry::reason).orElse(Reason.NORMAL).name(),
                ledger.map(LedgerEntry::parked).orElse(false),
                maintenance.of(i.name()).map(this::hold).orElse(null),
                Instances.protection(i, ledger),
                ledger.map(e -> e.inSyncSorted().stream().map(NodeName::value).sorted().toList())
                        .orElse(List.of()),
                i.alone() ? null : standby.value(),
                !i.alone() && obstacles.isEmpty(),
                Causes.first(obstacles),
                i.addresses(),
                told.stream().flatMap(o -> o.addresses().stream()).toList(),
                told.stream().flatMap(o -> Stream.ofNullable(o.ports())).toList(),
                actions(offers),
                services,
                databases,
                Takeovers.of(
                        g.timers(),
                        Instances.mayServe(i, standby, ledger),
                        active.map(NodeName::value).orElse(null),
                        databases),
                moves.last(i.name()).orElse(null),
                Instances.withoutStandby(i),
                List.of(),
                Buttons.remedy(offers, active.isPresent(), automatic).map(Enum::name).orElse(null),
                i.copies().isPresent(),
                i.copies().filter(CopyPlan::cold).isPresent(),
                told.stream().flatMap(o -> o.waiting().stream()).toList(),
                null);
    }

    private Known known(InstanceConfiguration i) {
        return Known.of(
                recoveries.loop(i.name()), ofInstance(i.home(), i), ofInstance(i.backup(), i));
    }

    private ClusterView.Hold hold(Hold hold) {
        return new ClusterView.Hold(
                hold.by(),
                hold.reason(),
                hold.since().toString(),
                hold.until().toString(),
                Duration.between(wall.instant(), hold.until()).toMillis());
    }

    private Optional<NodeReport.OfInstance> seen(NodeName n, InstanceConfiguration i) {
        return n.equals(node.name()) || peering.heartbeat().facts(n).contact() == Contact.HEARD
                ? ofInstance(n, i)
                : Optional.empty();
    }

    private static boolean serves(Optional<NodeReport.OfInstance> of) {
        return of.filter(o -> o.phase() == Phase.ACTIVE).isPresent();
    }

    /** What would keep the standby from taking over if the active one failed now. */
    private Set<String> obstacles(
            InstanceConfiguration i,
            NodeName standby,
            Optional<NodeName> active,
            Optional<LedgerEntry> ledger,
            Optional<InstanceLoop> loop) {
        Set<String> found = new TreeSet<>();
        if (active.filter(a -> !survivesWithout(a)).isPresent()) {
            found.add("NOT_REDUNDANT");
        }
        if (standby.equals(node.name()) && loop.isPresent()) {
            for (Obstacle o : loop.get().obstacles()) {
                found.add(o.name());
            }
            if (active.isPresent()) {
                // The holder's living is what failover waits for, not what hinders it.
                found.remove(Obstacle.HOLDER_LIVES.name());
            }
            if (!voters().majority()) {
                // A standby that hears the holder renew has asked no voter.
                found.add(Obstacle.NO_MAJORITY.name());
            }
            return found;
        }
        if (maintenance.of(i.name()).isPresent()) {
            found.add(Obstacle.HELD.name());
        }
        Optional<NodeReport.OfInstance> of = seen(standby, i);
        if (of.isEmpty()) {
            found.add("PEER_NOT_HEARD");
        } else if (!of.get().able()) {
            found.add("PEER_NOT_ABLE");
            of.get().services().stream()
                    .filter(s -> s.critical() && s.condition().equals("FAILED"))
                    .map(s -> Obstacle.ofFailed(s.name()).name())
                    .distinct()
                    .forEach(found::add);
        }
        if (!Instances.mayServe(i, standby, ledger)) {
            boolean data = !i.databases().isEmpty();
            found.add((data ? Obstacle.NOT_IN_SYNC : Obstacle.PINNED).name());
        }
        return found;
    }

    private boolean survivesWithout(NodeName active) {
        return Redundancy.survives(
                voters().voting().stream().map(NodeName::value).toList(), active.value());
    }
}
