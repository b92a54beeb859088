package io.understudy.node;

import io.understudy.cluster.casting.CastingHost;
import io.understudy.cluster.ledger.QuorumLedger;
import io.understudy.cluster.membership.MembershipHost;
import io.understudy.cluster.membership.MembershipService;
import io.understudy.cluster.membership.QuorumSwitch;
import io.understudy.cluster.membership.WitnessChanges;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.membership.MembershipRecord;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Obstacle;
import io.understudy.core.recovery.Settings;
import io.understudy.core.timing.Timers;
import io.understudy.host.arbiter.ArbiterCheck;
import io.understudy.host.arbiter.Share;
import io.understudy.node.arbiter.Arbiters;
import io.understudy.node.face.Witnesses;
import io.understudy.node.history.Happenings;
import io.understudy.node.operate.WitnessRequests;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Connects the casting vote of a pair without a witness to the arbiter and the instances. */
record CastingSubsystem(
        NodeName self,
        Arbiters arbiters,
        Recoveries recoveries,
        QuorumLedger ledger,
        Happenings events)
        implements MembershipHost {

    /** These obstacles may pass by themselves, or as soon as there is a majority. */
    private static final Set<Obstacle> TEMPORARY =
            EnumSet.of(
                    Obstacle.NO_MAJORITY,
                    Obstacle.WATCHING,
                    Obstacle.LEDGER_UNKNOWN,
                    Obstacle.NOT_IN_SYNC,
                    Obstacle.NEVER_RAN,
                    Obstacle.HOLDER_LIVES,
                    Obstacle.PEERS_TURN,
                    Obstacle.COPY_BUSY);

    /**
     * Applies the stored membership, and starts the casting vote if the pair has no witness.
     *
     * @param nodeFile as it is written
     */
    static Witnesses start(
            NodeConfiguration nodeFile,
            NodeContext context,
            ClusterSubsystem cluster,
            Recoveries recoveries,
            Happenings events)
            throws IOException {
        Arbiters arbiters = new Arbiters(context.data(), cluster.peering());
        CastingSubsystem host =
                new CastingSubsystem(
                        nodeFile.name(), arbiters, recoveries, cluster.peering().ledger(), events);
        cluster.casting().listen(transition -> host.wakeInstances());
        QuorumSwitch quorums =
                new QuorumSwitch(
                        context.data(),
                        cluster.peering(),
                        cluster.leases(),
                        cluster.casting(),
                        host);
        MembershipService membership =
                context.resources().add(new MembershipService(nodeFile, quorums));
        membership.start();
        return new WitnessRequests(
                membership,
                new WitnessChanges(nodeFile, membership, quorums),
                cluster.configurations());
    }

    @Override
    public CastingHost openArbiter(NodeConfiguration node, long generation) {
        ArbiterSettings settings = node.arbiter().orElseThrow();
        return new CastingHost(
                settings,
                arbiters.open(node, generation),
                this::couldServe,
                this::shortestLease,
                name ->
                        recoveries
                                .loop(name)
                                .filter(InstanceLoop::awaitsRecordOfFailover)
                                .isPresent(),
                this::postToAll);
    }

    @Override
    public Optional<Phrase> testArbiter(NodeConfiguration node, boolean first) {
        try {
            // The second node finds the marker only if it has the same share.
            if (first && node.arbiter().orElseThrow().kind() == Arbiter.SHARE) {
                Share.of(node, 0).orElseThrow().prepare();
            }
            ArbiterCheck.run(node);
            return Optional.empty();
        } catch (PhrasedIOException e) {
            return Optional.of(Phrase.cause(e));
        }
    }

    @Override
    public void changed(MembershipPhase before, MembershipRecord record) {
        recoveries.reconfigure();
        postToAll(new Event.CastingVote(false));
        wakeInstances();
        boolean votes = record.phase().witnessVotes();
        if (votes != before.witnessVotes() && record.coordinator().equals(self)) {
            events.witnessChanged(record.witness().name(), votes);
        }
    }

    private void wakeInstances() {
        postToAll(new Event.Wake(true));
    }

    private void postToAll(Event event) {
        recoveries.loops().values().forEach(loop -> loop.post(event));
    }

    private boolean couldServe() {
        return recoveries.loops().values().stream()
                .anyMatch(
                        loop ->
                                TEMPORARY.containsAll(loop.obstacles())
                                        && isInSync(loop.settings()));
    }

    /** The entry that a standby last read may be seconds old; its own voter has the latest. */
    private boolean isInSync(Settings settings) {
        return ledger.peek(settings.instance())
                .map(entry -> entry.mayServe(self, settings.data().present()))
                .orElse(true);
    }

    private Duration shortestLease() {
        return recoveries.loops().values().stream()
                .map(loop -> loop.settings().timers().lease())
                .min(Comparator.naturalOrder())
                .orElse(Timers.USUAL_PAIR_LEASE);
    }
}
