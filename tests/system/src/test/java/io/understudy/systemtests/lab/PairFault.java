package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.CastingView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The faults of two servers, and what each arbiter must make of them. Those without a restart come
 * first.
 */
enum PairFault {
    CUT_BETWEEN(PairFault::cutBetween),
    CABLE_PULLED(PairFault::cablePulled),
    HICCUPS(PairFault::hiccups),
    ARBITER_LOST(PairFault::arbiterLost),
    ARBITER_AND_NODE_LOST(PairFault::arbiterAndNodeLost),
    SERVER_KILLED(PairFault::serverKilled),
    ACTIVE_HOST_LOST(PairFault::activeHostLost),
    SURVIVOR_PAUSES(PairFault::survivorPauses),
    STANDBY_AWAY(PairFault::standbyAway),
    BOTH_CRASH(PairFault::bothCrash),
    BOTH_REBOOT(PairFault::bothReboot);

    private static final Duration TAKEOVER = Duration.ofSeconds(4);
    private static final Duration PAUSE = Duration.ofMillis(2500);

    @SuppressWarnings("ImmutableEnumChecker") // References to static methods have no state.
    private final PairTrial.Steps steps;

    PairFault(PairTrial.Steps steps) {
        this.steps = steps;
    }

    boolean appliesTo(LabArbiter arbiter) {
        return switch (arbiter) {
            case GATEWAY, GATEWAY_IPV4 -> true;
            case SHARE -> this != SURVIVOR_PAUSES;
            case OPERATOR ->
                    this != ARBITER_LOST
                            && this != ARBITER_AND_NODE_LOST
                            && this != SURVIVOR_PAUSES;
            case FENCE -> this == ACTIVE_HOST_LOST;
        };
    }

    void run(LabPair pair) throws IOException {
        PairTrial.run(pair, name(), steps);
    }

    private static void cutBetween(PairTrial trial) {
        trial.lab().separateMain();
        trial.assertWaits(trial.standby());
        trial.recordOutage(trial.active(), PAUSE);
        trial.lab().pass();
    }

    private static void cablePulled(PairTrial trial) {
        trial.lab().unplug(trial.active());
        if (trial.uses(LabArbiter.OPERATOR)) {
            trial.assertWaits(trial.standby());
        } else {
            trial.recordOutage(trial.standby(), TAKEOVER);
        }
        trial.lab().plug(trial.active());
    }

    /** Each fault checks that the same processes serve afterwards. */
    private static void hiccups(PairTrial trial) {
        for (LabFault fault : List.of(LabFault.PAUSE_SERVER, LabFault.SWITCH_OUTAGE)) {
            Runnable check = fault.strike(trial.lab(), trial.active());
            trial.awaitServedBy(trial.active());
            check.run();
            trial.pair().awaitReady();
        }
    }

    private static void arbiterLost(PairTrial trial) throws IOException {
        LabPair pair = trial.pair();
        pair.loseArbiter();
        pair.await(
                "the arbiter is reported lost",
                () -> pair.reports(trial.active(), CastingView::arbiterLost));
        trial.recordOutage(trial.active(), Duration.ofMillis(500));
        pair.restoreArbiter();
    }

    private static void arbiterAndNodeLost(PairTrial trial) throws IOException {
        LabPair pair = trial.pair();
        pair.loseArbiter();
        trial.lab().unplug(trial.standby());
        Await.pass(pair.lease().plusSeconds(1));
        trial.assertWaits(trial.active());
        pair.restoreArbiter();
        if (trial.uses(LabArbiter.GATEWAY)) {
            trial.assertWaits(trial.active());
            pair.declarePeerOff(trial.active());
        }
        trial.awaitServedBy(trial.active());
        trial.lab().plug(trial.standby());
    }

    private static void serverKilled(PairTrial trial) {
        Host.signal("KILL", trial.pair().cluster().server(trial.active()));
        trial.recordOutage(trial.standby(), Duration.ofSeconds(1));
    }

    private static void activeHostLost(PairTrial trial) throws IOException {
        LabPair pair = trial.pair();
        if (trial.uses(LabArbiter.FENCE)) {
            // The host still has power, so only the agent can end it.
            trial.lab().unplug(trial.active());
            trial.recordOutage(trial.standby(), pair.lease().plusSeconds(2));
            assertFalse(
                    pair.cluster().member(trial.active()).isRunning(), "the host is powered off");
        } else if (trial.uses(LabArbiter.OPERATOR)) {
            trial.lab().cutPower(trial.active());
            trial.assertWaits(trial.standby());
            pair.declarePeerOff(trial.standby());
            trial.awaitServedBy(trial.standby());
        } else {
            trial.lab().cutPower(trial.active());
            trial.recordOutage(trial.standby(), TAKEOVER);
        }
        pair.boot(trial.active());
    }

    /** The pause begins before the standby would ask. */
    private static void survivorPauses(PairTrial trial) {
        trial.lab().unplug(trial.active());
        trial.lab().freeze(trial.standby());
        trial.lab().killAll(trial.active());
        Await.pass(Duration.ofSeconds(3));
        trial.lab().thaw(trial.standby());
        trial.awaitServedBy(trial.standby());
        trial.pair().boot(trial.active());
    }

    /**
     * The standby dies; the other is reconfigured and goes off; each then starts without the other.
     */
    private static void standbyAway(PairTrial trial) throws IOException {
        LabPair pair = trial.pair();
        trial.lab().cutPower(trial.standby());
        trial.recordOutage(trial.active(), PAUSE);
        assertTrue(
                pair.cluster()
                        .node(trial.active())
                        .takes(trial.lab().group("delay: 5s, restarts: 4")));
        pair.shutDown(List.of(trial.active()));

        pair.boot(trial.standby());
        trial.assertWaits(trial.standby());
        trial.lab().unplug(trial.standby());

        pair.boot(trial.active());
        trial.awaitServedBy(trial.active());
        trial.lab().plug(trial.standby());
        pair.awaitReady();
        String configuration =
                pair.cluster().node(trial.standby()).part("GET", "configuration", null).body();
        assertTrue(configuration.contains("restarts: 4"), configuration);
    }

    /** The standby returns alone, then the keeper does. */
    private static void bothCrash(PairTrial trial) {
        LabPair pair = trial.pair();
        Layout.NODES.forEach(trial.lab()::freeze);
        Layout.NODES.forEach(trial.lab()::cutPower);
        pair.boot(trial.standby());
        if (trial.uses(LabArbiter.SHARE)) {
            trial.awaitServedBy(trial.standby());
        } else {
            trial.assertWaits(trial.standby());
        }
        trial.lab().separateMain();
        pair.boot(trial.active());
        if (trial.uses(LabArbiter.OPERATOR)) {
            trial.awaitServedBy(trial.active());
        } else {
            trial.assertWaits(trial.active());
        }
        trial.lab().pass();
    }

    private static void bothReboot(PairTrial trial) {
        trial.pair().shutDown(Layout.NODES);
        trial.pair().cluster().startAll(Layout.NODES);
    }
}
