package io.understudy.core.simulation;

import io.understudy.core.explain.Headlines;
import io.understudy.core.explain.Observed;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Situation;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.Headline;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * I10: the headline never promises more than the ledger does. If a node's headline says that
 * nothing is wrong, a majority of the voters' disks lists the standby as in sync, or did so at some
 * time since the report of the other node was sent: no node can know of a later change.
 */
final class HeadlineCheck {

    private final Simulation sim;
    private final Map<SimNode, SimulatedView.Report> reports = new HashMap<>();
    private final Map<SimNode, Long> inSyncUntil = new HashMap<>();
    private final Map<SimNode, List<Object>> checked = new HashMap<>();

    /** Changes what the headline is told; a test uses it to show that the check can fail. */
    UnaryOperator<Observed> distortion = UnaryOperator.identity();

    HeadlineCheck(Simulation sim) {
        this.sim = sim;
    }

    /** {@code viewer} has received a report of its peer. */
    void received(SimNode viewer, SimulatedView.Report report) {
        reports.put(viewer, report);
    }

    /** Called after a voter's disk has changed. */
    void ledgerWritten() {
        for (SimNode node : List.of(sim.alpha, sim.beta)) {
            if (isInSync(node)) {
                inSyncUntil.put(node, Long.MAX_VALUE);
            } else {
                inSyncUntil.computeIfPresent(node, (n, until) -> Math.min(until, sim.world.now()));
            }
        }
    }

    /** Checks the headline that {@code viewer} shows now. */
    void check(SimNode viewer) {
        SimulatedView.Report peer = reports.get(viewer);
        if (peer == null || viewer.contact != Contact.HEARD || !sim.data.present()) {
            return;
        }
        boolean serves = viewer.situation.phase() == Phase.ACTIVE;
        if (serves == (peer.situation().phase() == Phase.ACTIVE)) {
            return;
        }
        SimNode standby = serves ? viewer.peerNode() : viewer;
        if (inSyncUntil.getOrDefault(standby, -1L) >= peer.sentAt()) {
            return;
        }
        // A headline costs many decisions' time, so it is made once for each state of the pair.
        List<Object> state = List.of(state(viewer.situation), state(peer.situation()));
        if (state.equals(checked.put(viewer, state))) {
            return;
        }
        Observed seen = SimulatedView.of(viewer, peer);
        Headline headline = Headlines.of(distortion.apply(seen));
        if (Gravity.valueOf(headline.gravity()).compareTo(Gravity.BUSY) < 0) {
            throw new Checks.Violation(
                    "the headline on %s promises more than the ledger (%s): %s"
                            .formatted(viewer.name, stored(), headline.what().text()));
        }
    }

    private static List<Object> state(Situation s) {
        return List.of(
                s.phase(),
                s.ledger(),
                s.replication(),
                s.runningStep(),
                s.able(),
                s.initializing(),
                s.lease().epoch());
    }

    private boolean isInSync(SimNode node) {
        NodeName name = NodeName.of(node.name);
        return stored().filter(entry -> entry.inSync().contains(name)).isPresent();
    }

    /** The newest entry that every majority of the three voters will find, or a newer one. */
    private Optional<LedgerEntry> stored() {
        return sim.leases.voting.stream()
                .flatMap(voter -> voter.entry.stream())
                .sorted(Comparator.reverseOrder())
                .skip(1)
                .findFirst();
    }
}
