package io.understudy.core.explain;

import static io.understudy.core.state.Gravity.ALARM;
import static io.understudy.core.state.Gravity.AWAY;
import static io.understudy.core.state.Gravity.BUSY;
import static io.understudy.core.state.Gravity.GOOD;
import static io.understudy.core.state.Gravity.WARN;

import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The situations of an instance: one table, of which the first row that holds counts. The text of
 * each row is {@code what.NAME}; docs/runbook.md has what to do at length.
 */
public final class Headlines {

    /** A planned move, or a restart of a service, is over by then. */
    private static final long SOON_MILLIS = 5_000;

    private static final List<HeadlineRow> ROWS =
            List.of(
                    new HeadlineRow("two-serve", ALARM, o -> o.advice().equals("both-active"))
                            .since("LEASE_CLAIMED")
                            .why("why.two-serve")
                            .next("advice.both-active"),
                    new HeadlineRow(Headline.CUT_OFF, ALARM, Headlines::isCutOff)
                            .since(Observed.SILENCE)
                            .why("why.cut-off")
                            .next("next.cut-off"),
                    new HeadlineRow("held-down", ALARM, o -> o.maintained() && isDown(o))
                            .since(
                                    Observed.UNSERVED,
                                    "SERVICE_FAILED",
                                    "DATABASE_FAILED",
                                    "FAILED_MODE",
                                    "SERVICE_ENDED")
                            .trouble(WhatFailed::of)
                            .why("why.held")
                            .next("next.held-down")
                            .remedy(o -> Headline.RELEASE),
                    new HeadlineRow("no-majority", ALARM, Headlines::isWithoutMajority)
                            .since(Observed.UNSERVED, "LEASE_LOST", Observed.SILENCE)
                            .why("why.no-majority")
                            .next("next.no-majority"),
                    // It is moved, tried again and given up in turn: that is one situation.
                    new HeadlineRow("service-unsteady", ALARM, Headlines::isUnsteady)
                            .since("SERVICE_ENDED:first")
                            .trouble(o -> o.unsteady().map(s -> WhatFailed.last(o, s)))
                            .next(o -> mendOr(o, "next.service-unsteady")),
                    new HeadlineRow("moving", BUSY, Headlines::isMoving)
                            .since("TAKING_OVER", "FAILOVER_INVOKED", "FALLBACK_INVOKED")
                            .why(Headlines::moved),
                    new HeadlineRow("held", WARN, Observed::maintained)
                            .since("HELD")
                            .why("why.held")
                            .next("next.held")
                            .remedy(o -> Headline.RELEASE),
                    new HeadlineRow("node-stopped", WARN, o -> isParked(o) && !holderIsHeard(o))
                            .since("PARKED", "NODE_STOPPED")
                            .why("why.node-stopped")
                            .next(
                                    o ->
                                            o.waitsFor("NOT_IN_SYNC")
                                                    ? "advice.stopped-with-data"
                                                    : "next.node-stopped")
                            .remedy(o -> offered(o, OperatorAction.FAILOVER)),
                    new HeadlineRow("stopped-on-purpose", WARN, Headlines::isParked)
                            .since("PARKED", "NODE_STOPPED")
                            .why("rule.R9")
                            .next("next.stopped-on-purpose")
                            .remedy(o -> offered(o, OperatorAction.RECOVER)),
                    new HeadlineRow("failed-mode", ALARM, Headlines::isFailedMode)
                            .since(
                                    Observed.UNSERVED,
                                    "FAILED_MODE",
                                    "SERVICE_FAILED",
                                    "DATABASE_FAILED")
                            .trouble(WhatFailed::of)
                            .next(
                                    o ->
                                            mendOr(
                                                    o,
                                                    o.unheard().isPresent()
                                                            ? "next.failed-alone"
                                                            : "next.failed-mode"))
                            .remedy(Headlines::recoverUnlessChanged),
                    new HeadlineRow("stale-copy", ALARM, o -> o.waitsWithoutOne("NOT_IN_SYNC"))
                            .since(Observed.UNSERVED, "UNPROTECTED")
                            .why("why.stale-copy")
                            .next("next.stale-copy"),
                    new HeadlineRow("pinned", ALARM, o -> o.waitsWithoutOne("PINNED"))
                            .since(Observed.UNSERVED, Observed.SILENCE, "PINNED")
                            .why("why.pinned")
                            .next("next.pinned"),
                    new HeadlineRow("waits-for-operator", ALARM, o -> o.waitsWithoutOne("MANUAL"))
                            .since(Observed.UNSERVED, Observed.SILENCE)
                            .why("rule.FAILOVER_MANUAL")
                            .next("next.waits-for-operator")
                            .remedy(o -> offered(o, OperatorAction.FAILOVER)),
                    new HeadlineRow("holder-silent", BUSY, o -> o.waitsWithoutOne("HOLDER_LIVES"))
                            .since(Observed.UNSERVED, Observed.SILENCE)
                            .why("why.holder-silent")
                            .next("next.holder-silent"),
                    new HeadlineRow("waits-for-turn", BUSY, o -> o.waitsFor("PEERS_TURN"))
                            .since(Observed.UNSERVED, "FAILOVER_INVOKED", "FALLBACK_INVOKED")
                            .why("why.waits-for-turn"),
                    new HeadlineRow("nobody-serves", ALARM, o -> !o.served())
                            .since(Observed.UNSERVED, Observed.SILENCE, "LEASE_LOST")
                            .trouble(WhatFailed::of)
                            .why(o -> o.seesNone() ? lost(o) : "why.nobody-serves")
                            .next(o -> o.seesNone() ? bringBack(o) : "next.nobody-serves")
                            .remedy(o -> o.instance().remedy()),
                    new HeadlineRow("degraded", ALARM, Headlines::isDown)
                            .since(
                                    Observed.UNSERVED,
                                    "SERVICE_FAILED",
                                    "DATABASE_FAILED",
                                    "FAILED_MODE")
                            .trouble(WhatFailed::of)
                            .next(o -> mendOr(o, "next.degraded"))
                            .remedy(Headlines::recoverUnlessChanged),
                    new HeadlineRow(
                                    "service-restarting",
                                    BUSY,
                                    o -> o.failing().findAny().isPresent())
                            .since("SERVICE_ENDED")
                            .trouble(WhatFailed::of)
                            .why("why.service-starting")
                            .next(o -> mendOr(o, "next.service-restarting")),
                    new HeadlineRow(
                                    "home-back-soon",
                                    BUSY,
                                    o -> o.away() && !o.heard(o.other()) && isRestarted(o))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next("next.restarted"),
                    new HeadlineRow("home-down", WARN, o -> o.away() && !o.heard(o.other()))
                            .what(o -> o.lastBut("what.home-down", "what.alone-last"))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next(Headlines::bringBack),
                    new HeadlineRow(
                                    "standby-back-soon",
                                    BUSY,
                                    o -> !o.heard(o.other()) && isRestarted(o))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next("next.restarted"),
                    new HeadlineRow("standby-down", WARN, o -> !o.heard(o.other()))
                            .what(o -> o.lastBut("what.standby-down", "what.alone-last"))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next(Headlines::bringBack),
                    new HeadlineRow("standby-unable", WARN, Headlines::isStandbyUnable)
                            .since("SERVICE_FAILED", "DATABASE_FAILED", "FAILED_MODE")
                            .trouble(o -> WhatFailed.on(o, o.other()))
                            .next("advice.standby-unable"),
                    new HeadlineRow("resync", BUSY, Headlines::isResyncing)
                            .since("RESYNC_STARTED", "UNPROTECTED")
                            .trouble(o -> WhatFailed.on(o, o.other()))
                            .why("why.resync")
                            .next("advice.standby-loading"),
                    new HeadlineRow("not-in-sync", WARN, o -> o.otherSays("NOT_IN_SYNC"))
                            .since("UNPROTECTED")
                            .trouble(o -> WhatFailed.on(o, o.other()))
                            .why(Headlines::notInSync)
                            .next("advice.standby-loading"),
                    new HeadlineRow("members-joining", BUSY, Headlines::isJoining)
                            .since("NODE_STARTED")
                            .why("why.members-joining"),
                    new HeadlineRow("voter-back-soon", BUSY, Headlines::isRestarted)
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next("next.restarted"),
                    new HeadlineRow("not-redundant", WARN, o -> !o.view().redundant())
                            .what(o -> o.lastBut("what.not-redundant", "what.not-redundant-last"))
                            .since(Observed.SILENCE, "NOT_REDUNDANT")
                            .why(Headlines::lost)
                            .next(Headlines::bringBack),
                    new HeadlineRow(
                                    "service-stopped",
                                    WARN,
                                    o -> o.instance().stoppedByHand().isPresent())
                            .since("OPERATOR_REQUEST:stop")
                            .why("why.service-stopped")
                            .next("next.service-stopped")
                            .remedy(o -> Headline.START_SERVICE),
                    new HeadlineRow(
                                    "service-failed",
                                    WARN,
                                    o -> o.failedBeside().findAny().isPresent())
                            .since("SERVICE_ENDED")
                            .trouble(
                                    o ->
                                            o.failedBeside()
                                                    .findFirst()
                                                    .map(s -> WhatFailed.now(o, s)))
                            .next(o -> mendOr(o, "next.service-failed")),
                    new HeadlineRow(
                                    "version-skew",
                                    WARN,
                                    o -> HeadlineValues.versions(o).contains(","))
                            .since("NODE_STARTED")
                            .why("why.versions")
                            .next("next.version-skew"),
                    new HeadlineRow("stand-alone", GOOD, Observed::alone)
                            .since("UNPAIRED")
                            .why("why.stand-alone")
                            .next("advice.stand-alone"),
                    new HeadlineRow(
                                    "fallback-soon",
                                    AWAY,
                                    o -> o.away() && o.stopped("FALL_BACK", "FALLBACK_HEALTHY"))
                            .since("FAILOVER_ACTIVE")
                            .why(Headlines::moved)
                            .next("next.fallback-soon"),
                    new HeadlineRow("waits-for-fallback", AWAY, Observed::away)
                            .since("FAILOVER_ACTIVE")
                            .why(Headlines::moved)
                            .next("next.waits-for-fallback")
                            .remedy(o -> offered(o, OperatorAction.FALLBACK)),
                    new HeadlineRow("normal", GOOD, o -> true)
                            .since("FALLBACK_COMPLETE", "IN_SYNC")
                            .why("why.normal")
                            .next("advice.normal"));

    private Headlines() {}

    static List<HeadlineRow> rows() {
        return ROWS;
    }

    /** Returns the headline of what is observed. */
    public static Headline of(Observed o) {
        HeadlineRow row = ROWS.stream().filter(r -> r.holds(o)).findFirst().orElseThrow();
        Map<String, String> values = HeadlineValues.of(o);
        return new Headline(
                row.situation(),
                row.gravity().name(),
                o.instance().name(),
                Sentences.of(row.what(o), values),
                row.sinceMillis(o),
                row.trouble(o).orElseGet(() -> Sentences.of(row.why(o), values)),
                Sentences.of(row.next(o), values),
                row.remedy(o));
    }

    private static String offered(Observed o, OperatorAction action) {
        return o.instance().actions().stream()
                .filter(a -> a.kind().equals(action.name()) && a.offered())
                .map(ClusterView.Action::kind)
                .findFirst()
                .orElse(null);
    }

    /** Whether clients find nothing: nobody serves, or what failed is not tried again at once. */
    private static boolean isDown(Observed o) {
        return !isMoving(o)
                && (!o.served()
                        || o.stopped("START_SERVICE", "DEGRADED")
                        || o.serviceFailed(o.instance().active())
                        || o.databaseFailed(o.instance().active()));
    }

    /** Between the end here and the beginning there, no node says that it is at it. */
    private static boolean isMoving(Observed o) {
        return o.phase("CLAIMING", "ACTIVATING", "DEACTIVATING", "KILLING")
                || !o.served()
                        && !o.instance().parked()
                        && o.unserved() != null
                        && o.unserved() < SOON_MILLIS;
    }

    /**
     * The asked node sees nobody serve, and it does not see far: without a majority, or without
     * either node of the pair, another one may well be serving.
     */
    private static boolean isCutOff(Observed o) {
        boolean blind = o.isMinority() && o.waitsFor("NO_MAJORITY") || o.seesNone();
        return !o.served() && blind && o.unseen().stream().anyMatch(n -> !o.isDead(n));
    }

    /** Where all are heard again they are about to agree, and none is to be named. */
    private static boolean isWithoutMajority(Observed o) {
        return o.waitsFor("NO_MAJORITY") && !o.voters(false).isEmpty();
    }

    /** A person's stop, a hold or the loss of a node says more than what failed before it. */
    private static boolean isUnsteady(Observed o) {
        return o.unsteady().isPresent()
                && !o.maintained()
                && !isParked(o)
                && (o.served() ? !o.databaseFailed(o.instance().active()) : o.unheard().isEmpty());
    }

    private static boolean isParked(Observed o) {
        return !o.served() && o.instance().parked();
    }

    private static boolean holderIsHeard(Observed o) {
        return o.heard(o.instance().assigned());
    }

    private static boolean isFailedMode(Observed o) {
        boolean nowhereElse =
                o.stopped("START_SERVICE", "DEGRADED")
                        && (!o.heard(o.other()) || o.otherSays("FAILED_HERE"));
        return nowhereElse || o.waitsFor("FAILED_HERE");
    }

    private static boolean isStandbyUnable(Observed o) {
        return !o.alone()
                && (o.otherSays("FAILED_HERE")
                        || o.otherSays("STOPPING")
                        || o.serviceFailed(o.other()));
    }

    private static boolean isResyncing(Observed o) {
        return o.instance().databases().stream()
                .anyMatch(d -> d.node().equals(o.other()) && "RESYNCING".equals(d.role()));
    }

    private static boolean isRestarted(Observed o) {
        return LostMember.in(o).filter(LostMember::isRestarted).isPresent();
    }

    /** All are there, and not every one votes yet. */
    private static boolean isJoining(Observed o) {
        return !o.view().redundant() && o.voters(false).isEmpty();
    }

    private static String lost(Observed o) {
        return LostMember.in(o).map(LostMember::how).orElse("why.problem");
    }

    private static String bringBack(Observed o) {
        return LostMember.in(o).map(LostMember::wayBack).orElse("next.wait");
    }

    private static String moved(Observed o) {
        String key = "moved." + o.instance().reason();
        return Sentences.has(key) ? key : "why.unknown";
    }

    private static String notInSync(Observed o) {
        return Stream.of("NO_STREAM", "CATCHING_UP", "JOINING")
                .filter(state -> o.stopped("SYNC", state))
                .map(state -> "stop." + state)
                .findFirst()
                .orElse("why.resync");
    }

    /** Where somebody changed the configuration shortly before, that is looked at first. */
    private static String mendOr(Observed o, String key) {
        return o.changed().isEmpty() ? key : "next.changed";
    }

    /** A start with the same configuration would fail again. */
    private static String recoverUnlessChanged(Observed o) {
        return o.changed().isEmpty() ? offered(o, OperatorAction.RECOVER) : null;
    }
}
