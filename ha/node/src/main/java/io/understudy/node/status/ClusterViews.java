package io.understudy.node.status;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.cluster.votes.VoterState;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.explain.LossPreview;
import io.understudy.core.explain.Protections;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.recovery.Obstacle;
import io.understudy.core.recovery.Phase;
import io.understudy.core.service.ClientView;
import io.understudy.core.state.Gravity;
import io.understudy.core.state.NodeStatus;
import io.understudy.core.state.PairStates;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import io.understudy.node.alarm.AlarmRegistry;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.Readiness;
import io.understudy.node.face.Status;
import io.understudy.node.history.Moves;
import io.understudy.node.paths.PathMonitor;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Maintenance;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.report.NodeReport;
import io.understudy.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Puts together what faces show: members and groups, and of each instance one {@link Sighting}. */
public record ClusterViews(
        NodeConfiguration node,
        Recoveries recoveries,
        Configurations configurations,
        LeaseVotes leases,
        CastingViews casting,
        Supplier<List<String>> splits,
        Peering peering,
        Maintenance maintenance,
        Moves moves,
        HeadlineFacts remembered,
        AlarmRegistry alarms,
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
        CastingView vote = casting.view().orElse(null);
        Map<String, Sighting> sightings = new HashMap<>();
        for (GroupConfiguration group : groups) {
            group.instances().forEach(i -> sightings.put(i.name().value(), sight(i, voters, vote)));
        }
        boolean peerRemoved =
                vote != null && peering.removals().of(NodeName.of(vote.peer())).isPresent();
        ClusterView view =
                new ClusterView(
                        node.clusterName(),
                        node.name().value(),
                        ProductVersion.current(),
                        OffsetDateTime.now(wall).truncatedTo(ChronoUnit.MILLIS).toString(),
                        configurations.version(),
                        voters.redundant(),
                        voters.problem().orElse(null),
                        peering.node().members().stream().map(m -> member(m, voters)).toList(),
                        groups.stream().map(g -> group(g, sightings)).toList(),
                        null,
                        vote,
                        Protections.of(node.name().value(), vote, splits.get(), peerRemoved),
                        List.of());
        List<Headline> situations = new ArrayList<>();
        ClusterView explained =
                view.with(
                        (group, instance) -> {
                            List<Headline> own =
                                    remembered.situations(
                                            view, group, instance, sightings.get(instance.name()));
                            situations.addAll(own);
                            return instance.with(
                                    own.get(0), LossPreview.shownIn(view, group, instance));
                        });
        return alarms.addTo(explained, situations);
    }

    private Sighting sight(InstanceConfiguration i, VoterState voters, CastingView vote) {
        return new Sighting(
                node.name(),
                i,
                recoveries.loop(i.name()),
                n -> ofInstance(n, i),
                this::isHeard,
                recoveries::isReportStale,
                peering.reports()::isOverdue,
                maintenance.of(i.name()),
                voters,
                vote);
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
    public Optional<Duration> leastLease() {
        return casting.leastLease();
    }

    @Override
    public Readiness readiness() {
        VoterState voters = voters();
        Readiness.Check started = new Readiness.Check(Readiness.NODE, true, "runs");
        Readiness.Check store =
                new Readiness.Check(
                        "lease-store",
                        voters.majority(),
                        voters.problem()
                                .map(Phrase::toString)
                                .orElse("all voting members are online"));
        Readiness.Check staying =
                new Readiness.Check(
                        "not-stopping",
                        !recoveries.stopping(),
                        recoveries.stopping() ? "the node is stopping" : "stays");
        return new Readiness(List.of(started), List.of(store, staying), List.of(started));
    }

    private ClusterView.Member member(NodeConfiguration.Member m, VoterState voters) {
        boolean votes = voters.voting().contains(m.name());
        boolean seat = peering.node().voters().contains(m.name());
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
                    null,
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
                        : peering.proof().loss(m.name()).map(Enum::name).orElse(null),
                null);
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
                : Sighting.serves(seen(n, i));
    }

    /** Returns whether {@code n} serves {@code i} with a part that has failed. Cheap as well. */
    boolean degraded(NodeName n, InstanceConfiguration i) {
        return n.equals(node.name())
                ? recoveries.loop(i.name()).flatMap(loop -> loop.situation().degraded()).isPresent()
                : seen(n, i)
                        .filter(of -> of.stops().contains("START_SERVICE DEGRADED"))
                        .isPresent();
    }

    /**
     * Returns whether clients in other subnets do not get to {@code i} on {@code n}, or not yet.
     */
    boolean unreachable(NodeName n, InstanceConfiguration i) {
        return !i.publish().isEmpty()
                && seen(n, i)
                        .filter(
                                of ->
                                        of.cannotPublish()
                                                || of.addresses().stream()
                                                        .anyMatch(
                                                                ClusterView.Address
                                                                        ::awaitsConfirmation))
                        .isPresent();
    }

    /** Returns how the services of {@code i} on {@code n} appear to clients. Cheap as well. */
    Map<String, ClientView> services(NodeName n, InstanceConfiguration i) {
        Map<String, ClientView> byName = new HashMap<>();
        if (n.equals(node.name())) {
            for (var s : recoveries.services(i.name())) {
                byName.put(s.name(), ClientView.of(s.condition().name(), s.problem().isPresent()));
            }
        } else {
            for (var s : seen(n, i).map(NodeReport.OfInstance::services).orElse(List.of())) {
                byName.put(s.name(), ClientView.of(s.condition(), s.problem() != null));
            }
        }
        return byName;
    }

    /** Returns the epoch of the tenure that this node has, or had last. Cheap as well. */
    long epoch(InstanceConfiguration i) {
        return recoveries.loop(i.name()).map(l -> l.situation().epoch().value()).orElse(0L);
    }

    /** Returns what keeps this node from serving {@code i}. */
    Set<Obstacle> obstacles(InstanceConfiguration i) {
        return recoveries.loop(i.name()).map(InstanceLoop::obstacles).orElse(Set.of());
    }

    private ClusterView.Group group(GroupConfiguration g, Map<String, Sighting> sightings) {
        List<Sighting> own =
                g.instances().stream().map(i -> sightings.get(i.name().value())).toList();
        Timers timers = casting.inForce(g.timers());
        Map<String, List<String>> unreplicated =
                new HashMap<>(alarms.objectsByInstance(PathMonitor.NOT_REPLICATED));
        alarms.objectsByInstance(HostFaults.UNPROTECTED)
                .forEach(
                        (instance, objects) ->
                                unreplicated.merge(
                                        instance,
                                        objects,
                                        (paths, tables) ->
                                                Stream.concat(paths.stream(), tables.stream())
                                                        .toList()));
        List<ClusterView.NodeState> states = new ArrayList<>();
        for (NodeName n : g.nodes()) {
            Optional<NodeStatus> worst =
                    own.stream().flatMap(s -> s.status(n).stream()).reduce(PairStates::graver);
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
                own.stream()
                        .map(
                                s ->
                                        s.view(
                                                g,
                                                timers,
                                                moves,
                                                unreplicated.getOrDefault(s.name(), List.of()),
                                                nanos.getAsLong(),
                                                wall.instant()))
                        .toList(),
                timers.byKey());
    }

    private Optional<NodeReport.OfInstance> ofInstance(NodeName n, InstanceConfiguration i) {
        if (n.equals(node.name())) {
            return recoveries.report(i.name());
        }
        return report(n).map(r -> r.instances().get(i.name().value()));
    }

    private Optional<NodeReport.OfInstance> seen(NodeName n, InstanceConfiguration i) {
        return isHeard(n) ? ofInstance(n, i) : Optional.empty();
    }

    private boolean isHeard(NodeName n) {
        return n.equals(node.name()) || peering.heartbeat().facts(n).contact() == Contact.HEARD;
    }
}
