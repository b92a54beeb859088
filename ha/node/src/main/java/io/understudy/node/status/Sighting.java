package io.understudy.node.status;

import io.understudy.cluster.votes.VoterState;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.explain.Causes;
import io.understudy.core.explain.InstanceTraits;
import io.understudy.core.explain.NodeWord;
import io.understudy.core.explain.Takeovers;
import io.understudy.core.hold.Hold;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Obstacle;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Situation;
import io.understudy.core.state.Buttons;
import io.understudy.core.state.NodeFacts;
import io.understudy.core.state.NodeStatus;
import io.understudy.core.state.PairSituation;
import io.understudy.core.state.PairStates;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Redundancy;
import io.understudy.node.history.Moves;
import io.understudy.node.instance.Instances;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One instance as this node sees it in one moment. Each node's report is taken once, so that the
 * states, buttons and headline of a view rest on the same facts.
 */
final class Sighting {

    private final NodeName self;
    private final InstanceConfiguration instance;
    private final Optional<InstanceLoop> loop;
    private final Optional<Situation> own;
    private final Optional<NodeReport.OfInstance> home;
    private final Optional<NodeReport.OfInstance> backup;
    private final Optional<Hold> hold;
    private final VoterState voters;
    private final CastingView casting;
    private final Predicate<NodeName> stale;
    private final Predicate<NodeName> overdue;
    private final Known known;
    private final Optional<NodeName> holder;
    private final PairSituation pair;
    private final PairStates states;

    /**
     * @param loop this node's, where it has a part in the instance
     * @param told what a node said last of the instance
     * @param heard whether that still counts for how it is now
     * @param stale whether a node has stopped renewing its report
     * @param overdue whether a node has a newer report that does not arrive
     * @param casting null with a witness
     */
    Sighting(
            NodeName self,
            InstanceConfiguration instance,
            Optional<InstanceLoop> loop,
            Function<NodeName, Optional<NodeReport.OfInstance>> told,
            Predicate<NodeName> heard,
            Predicate<NodeName> stale,
            Predicate<NodeName> overdue,
            Optional<Hold> hold,
            VoterState voters,
            CastingView casting) {
        this.casting = casting;
        this.stale = stale;
        this.overdue = overdue;
        this.self = self;
        this.instance = instance;
        this.loop = loop;
        this.hold = hold;
        this.voters = voters;
        Optional<NodeReport.OfInstance> byHome = told.apply(instance.home());
        Optional<NodeReport.OfInstance> byBackup =
                instance.alone() ? byHome : told.apply(instance.backup());
        this.home = byHome.filter(report -> heard.test(instance.home()));
        this.backup = byBackup.filter(report -> heard.test(instance.backup()));
        this.own = loop.map(InstanceLoop::situation);
        this.known = Known.of(own, byHome, byBackup);
        this.holder = own.filter(Situation::held).map(held -> self).or(known::holder);
        // "none" spreads users by hand; the instances are looked after all the same.
        this.pair =
                PairSituation.of(
                        instance.home(),
                        instance.backup(),
                        known.ledger(),
                        holder,
                        home.map(Sighting::facts).orElse(NodeFacts.unseen()),
                        backup.map(Sighting::facts).orElse(NodeFacts.unseen()),
                        true,
                        voters.majority(),
                        hold.isPresent(),
                        instance.hasReplicatedData());
        this.states = PairStates.derive(pair);
    }

    private static NodeFacts facts(NodeReport.OfInstance of) {
        return new NodeFacts(
                Optional.of(of.nodePhase()),
                of.able() || of.phase() != Phase.STANDBY && !of.failed(),
                of.databaseFailed(),
                of.restarted());
    }

    static boolean serves(Optional<NodeReport.OfInstance> of) {
        return of.filter(o -> o.phase() == Phase.ACTIVE).isPresent();
    }

    /** Returns a node's state for this instance; empty for a node that has no part in it. */
    Optional<NodeStatus> status(NodeName node) {
        return Optional.of(node).filter(instance::concerns).map(n -> states.of(pair, n));
    }

    String name() {
        return instance.name().value();
    }

    InstanceTraits traits() {
        return InstanceTraits.of(instance);
    }

    String advice() {
        return states.home().advice();
    }

    /** Returns what each of its nodes says of itself. */
    List<NodeWord> words() {
        return nodes().map(this::word).toList();
    }

    private NodeWord word(NodeName n) {
        return seen(n).map(o -> new NodeWord(n.value(), o.phase().name(), stops(n, o), o.trouble()))
                .orElseGet(() -> new NodeWord(n.value(), null, List.of(), null));
    }

    private List<String> stops(NodeName node, NodeReport.OfInstance report) {
        return stale.test(node)
                ? Stream.concat(report.stops().stream(), Stream.of(NodeWord.STALE)).toList()
                : report.stops();
    }

    private Stream<NodeName> nodes() {
        return Stream.of(instance.home(), instance.backup()).distinct();
    }

    private Optional<NodeReport.OfInstance> seen(NodeName node) {
        return node.equals(instance.home()) ? home : backup;
    }

    /**
     * Returns it as faces show it, still without its headline.
     *
     * @param unreplicated the paths with data that only one node has
     * @param nanos now, on the monotonic clock
     */
    ClusterView.Instance view(
            GroupConfiguration group,
            Timers timers,
            Moves moves,
            List<String> unreplicated,
            long nanos,
            Instant now) {
        InstanceConfiguration i = instance;
        Optional<LedgerEntry> ledger = known.ledger();
        Optional<NodeName> active = nodes().filter(n -> serves(seen(n))).findFirst();
        Optional<LedgerEntry> current =
                ledger.filter(any -> active.filter(this::mayBeAlone).isEmpty());
        boolean homeAlone = backup.isEmpty() && home.isPresent();
        // Where nobody serves: of whom there is something to tell.
        NodeName standby = active.map(i::peerOf).orElse(homeAlone ? i.home() : i.backup());
        Set<String> obstacles = i.alone() ? Set.of() : obstacles(standby, active);
        List<Buttons.Offer> offers = Buttons.offers(pair);
        boolean automatic = group.failover() == GroupConfiguration.Mode.AUTOMATIC;
        List<NodeReport.OfInstance> told = nodes().flatMap(n -> seen(n).stream()).toList();
        List<ClusterView.Database> databases =
                told.stream().flatMap(FrozenViews::databases).toList();
        return new ClusterView.Instance(
                i.name().value(),
                i.home().value(),
                i.backup().value(),
                ledger.map(e -> e.assigned().value()).orElse(i.home().value()),
                holder.map(NodeName::value).orElse(null),
                active.map(NodeName::value).orElse(null),
                known.epoch().value(),
                own.filter(Situation::held)
                        .map(s -> (s.validUntil().nanos() - nanos) / 1_000_000)
                        .orElse(null),
                own.map(s -> s.phase().name()).orElse(null),
                ledger.map(LedgerEntry::reason).orElse(Reason.NORMAL).name(),
                ledger.map(LedgerEntry::parked).orElse(false),
                hold.map(h -> shown(h, now)).orElse(null),
                Instances.protection(i, current),
                ledger.stream()
                        .flatMap(e -> e.inSyncSorted().stream())
                        .filter(n -> current.isPresent() || active.equals(Optional.of(n)))
                        .map(NodeName::value)
                        .sorted()
                        .toList(),
                i.alone() ? null : standby.value(),
                !i.alone() && obstacles.isEmpty(),
                Causes.first(obstacles),
                i.addresses(),
                told.stream().flatMap(o -> o.addresses().stream()).toList(),
                told.stream().flatMap(o -> Stream.ofNullable(o.ports())).toList(),
                offers.stream()
                        .map(o -> new ClusterView.Action(o.action().name(), o.offered(), o.why()))
                        .toList(),
                told.stream().flatMap(o -> FrozenViews.services(o, i)).toList(),
                databases,
                Takeovers.of(
                        timers,
                        Instances.mayServe(i, standby, ledger),
                        active.map(NodeName::value).orElse(null),
                        databases,
                        moves.moves(i.name()),
                        unreplicated),
                moves.last(i.name()).orElse(null),
                Instances.withoutStandby(i),
                List.of(),
                Buttons.remedy(offers, active.isPresent(), automatic).map(Enum::name).orElse(null),
                i.copies().isPresent(),
                i.copies().filter(CopyPlan::cold).isPresent(),
                told.stream().flatMap(o -> o.waiting().stream()).toList(),
                null,
                told.stream().flatMap(o -> o.files().stream()).toList());
    }

    private static ClusterView.Hold shown(Hold hold, Instant now) {
        return new ClusterView.Hold(
                hold.by(),
                hold.reason(),
                hold.since().toString(),
                hold.until().toString(),
                Duration.between(now, hold.until()).toMillis());
    }

    /** Returns what would keep the standby from taking over if the active node failed now. */
    private Set<String> obstacles(NodeName standby, Optional<NodeName> active) {
        Set<String> found = new TreeSet<>();
        active.flatMap(this::byVoters).ifPresent(found::add);
        if (active.isPresent()
                && seen(standby).filter(NodeReport.OfInstance::cannotPublish).isPresent()) {
            found.add("CANNOT_PUBLISH");
        }
        if (instance.hasReplicatedData() && active.filter(this::mayBeAlone).isPresent()) {
            found.add("REPORT_STALE");
        }
        if (standby.equals(self) && loop.isPresent()) {
            loop.get().obstacles().forEach(obstacle -> found.add(obstacle.name()));
            if (active.isPresent()) {
                // The holder's living is what failover waits for, not what hinders it.
                found.remove(Obstacle.HOLDER_LIVES.name());
            }
            if (!voters.majority()) {
                // A standby that hears the holder renew has asked no voter.
                found.add(Obstacle.NO_MAJORITY.name());
            }
            if (known.ledger().isPresent()) {
                // The peer may have reported a newer entry than the loop has read.
                byLedger(standby).ifPresent(found::add);
            }
            return found;
        }
        if (hold.isPresent()) {
            found.add(Obstacle.HELD.name());
        }
        Optional<NodeReport.OfInstance> of = seen(standby);
        if (of.isEmpty()) {
            found.add("PEER_NOT_HEARD");
        } else if (!of.get().able()) {
            found.add("PEER_NOT_ABLE");
            of.get().services().stream()
                    .filter(s -> s.critical() && s.condition().equals("FAILED"))
                    .forEach(s -> found.add(Obstacle.ofFailed(s.name()).name()));
        }
        byLedger(standby).ifPresent(found::add);
        return found;
    }

    /** Returns whether the other node may have continued alone since its last report. */
    private boolean mayBeAlone(NodeName active) {
        return !active.equals(self) && (stale.test(active) || overdue.test(active));
    }

    private Optional<String> byLedger(NodeName standby) {
        Obstacle obstacle = instance.hasReplicatedData() ? Obstacle.NOT_IN_SYNC : Obstacle.PINNED;
        return Instances.mayServe(instance, standby, known.ledger())
                ? Optional.empty()
                : Optional.of(obstacle.name());
    }

    private Optional<String> byVoters(NodeName active) {
        return Redundancy.obstacle(
                voters.voting().stream().map(NodeName::value).toList(), active.value(), casting);
    }
}
