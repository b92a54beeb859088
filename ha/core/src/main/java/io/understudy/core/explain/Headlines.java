package io.understudy.core.explain;

import static io.understudy.core.explain.HeadlineRow.ofServices;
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
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The situations of an instance: one table, of which the first row that holds counts. The text of
 * each row is {@code what.NAME}; docs/operate/troubleshooting.md has what to do at length.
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
                    new HeadlineRow("report-stale", ALARM, o -> o.stale().isPresent())
                            .why(o -> isOwnStale(o) ? "why.report-stale" : "why.report-missing")
                            .next(o -> isOwnStale(o) ? "next.report-stale" : "next.report-missing"),
                    new HeadlineRow("move-blocked", ALARM, CastingSituations::diskBlocksMove)
                            .since("VOLUME_FAILED")
                            .why("casting.problem")
                            .next(CastingSituations::whileMoveBlocked),
                    new HeadlineRow("asks-arbiter", BUSY, CastingSituations::asksArbiter)
                            .interruption()
                            .since(Observed.UNSERVED, Observed.SILENCE)
                            .why(Headlines::lost),
                    new HeadlineRow(Headline.WAITS_FOR_PEER, ALARM, CastingSituations::waitsForPeer)
                            .since(Observed.UNSERVED, Observed.SILENCE)
                            .why(CastingSituations::whyWaiting)
                            .next(CastingSituations::whileWaiting),
                    new HeadlineRow(Headline.CUT_OFF, ALARM, Headlines::isCutOff)
                            .since(Observed.SILENCE)
                            .why("why.cut-off")
                            .next("next.cut-off"),
                    new HeadlineRow("held-down", ALARM, Headlines::isHeldDown)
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
                            .next(Headlines::restoreMajority),
                    // It is moved, tried again and given up in turn: that is one situation.
                    new HeadlineRow("service-unsteady", ALARM, Headlines::isUnsteady)
                            .since(Observed.FAILING)
                            .trouble(o -> o.unsteady().map(WhatFailed::last))
                            .blamesChanges()
                            .next("next.crash-loop"),
                    new HeadlineRow("moving", BUSY, Headlines::isMoving)
                            .interruption()
                            .what(o -> coldOr(o, "what.moving"))
                            .blamesChanges(WhatFailed::latest)
                            .since(Observed.UNSERVED)
                            .why(Headlines::moving),
                    new HeadlineRow("node-stopped", ALARM, o -> isParked(o) && !holderIsHeard(o))
                            .since("PARKED", "NODE_STOPPED")
                            .why("why.node-stopped")
                            .next(Headlines::afterShutdown)
                            .remedy(Headlines::serveElsewhere),
                    new HeadlineRow("stopped-on-purpose", ALARM, Headlines::isParked)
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
                            .blamesChanges()
                            .next(
                                    o ->
                                            o.unheard().isPresent()
                                                    ? restartOr(o, "next.failed-alone")
                                                    : "next.failed-mode")
                            .remedy(o -> offered(o, OperatorAction.RECOVER)),
                    new HeadlineRow("holder-unreachable", ALARM, Headlines::isHolderUnreachable)
                            .since(Observed.SILENCE)
                            .why("why.holder-unreachable")
                            .next("next.holder-unreachable"),
                    new HeadlineRow("stale-copy", ALARM, o -> o.waitsWithoutOne("NOT_IN_SYNC"))
                            .since(Observed.UNSERVED, "UNPROTECTED")
                            .why(o -> serverLossOr(o, "why.stale-copy"))
                            .next(o -> restartOr(o, "next.stale-copy")),
                    new HeadlineRow("pinned", ALARM, o -> o.waitsWithoutOne("PINNED"))
                            .since(Observed.UNSERVED, Observed.SILENCE, "PINNED")
                            .why(o -> serverLossOr(o, "why.pinned"))
                            .next(o -> restartOr(o, "next.pinned")),
                    new HeadlineRow("waits-for-operator", ALARM, o -> o.waitsWithoutOne("MANUAL"))
                            .since(Observed.UNSERVED, Observed.SILENCE)
                            .why(o -> serverLossOr(o, "rule.FAILOVER_MANUAL"))
                            .next("next.waits-for-operator")
                            .remedy(o -> offered(o, OperatorAction.FAILOVER)),
                    new HeadlineRow("holder-silent", BUSY, o -> o.waitsWithoutOne("HOLDER_LIVES"))
                            .interruption()
                            .since(Observed.UNSERVED, Observed.SILENCE)
                            .why(o -> serverLossOr(o, "why.holder-silent"))
                            .next("next.holder-silent"),
                    new HeadlineRow("waits-for-turn", BUSY, o -> o.waitsFor("PEERS_TURN"))
                            .interruption()
                            .since(Observed.UNSERVED)
                            .why("why.waits-for-turn"),
                    new HeadlineRow("nobody-serves", ALARM, o -> !o.served())
                            .since(Observed.UNSERVED, Observed.SILENCE, "LEASE_LOST")
                            .trouble(WhatFailed::of)
                            .why(o -> o.seesNone() ? lost(o) : serverLossOr(o, "why.nobody-serves"))
                            .blamesChanges(WhatFailed::latest)
                            .next(Headlines::whileNobodyServes)
                            .remedy(o -> o.instance().remedy()),
                    new HeadlineRow("degraded", ALARM, Headlines::isDown)
                            .since(
                                    Observed.UNSERVED,
                                    "SERVICE_FAILED",
                                    "DATABASE_FAILED",
                                    "FAILED_MODE")
                            .trouble(WhatFailed::of)
                            .blamesChanges()
                            .next("next.degraded")
                            .remedy(o -> offered(o, OperatorAction.RECOVER)),
                    ofServices("service-restarting", ALARM, ServiceHealth::restarting)
                            .since("SERVICE_ENDED")
                            .blamesChanges()
                            .next(Headlines::whileRestarting),
                    ofServices("service-down", ALARM, ServiceHealth::down)
                            .what(ServiceHealth::describeDown)
                            .since("SERVICE_ENDED")
                            .blamesChanges()
                            .nextByCause(
                                    o ->
                                            switchover(o) == null
                                                    ? "next.fix-service"
                                                    : "next.service-down-switch")
                            .remedy(Headlines::switchover),
                    ofServices("check-failing", ALARM, ServiceHealth::failingChecks)
                            .next("next.check-failing"),
                    ofServices("service-starting", ALARM, ServiceHealth::starting)
                            .why("why.service-starting")
                            .next("next.await-start"),
                    new HeadlineRow("writes-blocked", ALARM, StandbyReadiness::blocksWrites)
                            .why("why.writes-blocked")
                            .next(
                                    o ->
                                            o.maintained()
                                                    ? "next.writes-blocked-held"
                                                    : "next.writes-blocked"),
                    new HeadlineRow("held", WARN, Observed::maintained)
                            .what(o -> isStoppedByHand(o) ? "what.held-stopped" : "what.held")
                            .since("HELD")
                            .why("why.held")
                            .next("next.held")
                            .remedy(o -> Headline.RELEASE),
                    ofServices("service-stopped", ALARM, ServiceHealth::stopped)
                            .what(Headlines::stoppedService)
                            .since("OPERATOR_REQUEST:stop")
                            .why("why.service-stopped")
                            .next("next.start-service")
                            .remedy(o -> Headline.START_SERVICE),
                    // From here on clients are served. Faults come before what passes by itself.
                    new HeadlineRow("home-down", WARN, o -> o.away() && isStandbyDown(o))
                            .what(o -> withoutStandby(o, "what.home-down"))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next(Headlines::bringBackOrReplace),
                    new HeadlineRow("standby-down", WARN, Headlines::isStandbyDown)
                            .what(o -> withoutStandby(o, "what.standby-down"))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next(Headlines::bringBackOrReplace),
                    new HeadlineRow("not-rejoined", WARN, CastingSituations::cannotRejoin)
                            .why(o -> CastingSituations.problemOr(o, "why.not-rejoined"))
                            .next("next.not-rejoined"),
                    new HeadlineRow("arbiter-lost", WARN, CastingSituations::arbiterLost)
                            .since("ARBITER_LOST")
                            .why("casting.problem")
                            .next("next.arbiter-lost"),
                    new HeadlineRow("standby-unable", WARN, StandbyReadiness::isUnable)
                            .since("SERVICE_FAILED", "DATABASE_FAILED", "FAILED_MODE")
                            .trouble(WhatFailed::ofStandby)
                            .next(
                                    o ->
                                            WhatFailed.ofStandby(o)
                                                            .filter(WhatFailed::isOfService)
                                                            .isPresent()
                                                    ? "next.fix-standby-service"
                                                    : "next.fix-standby"),
                    ofServices("service-failed", WARN, ServiceHealth::failed)
                            .what(ServiceHealth::describeFailed)
                            .since("SERVICE_ENDED")
                            .blamesChanges()
                            .nextByCause(o -> "next.fix-retried-service"),
                    ofServices("service-impaired", WARN, ServiceHealth::impaired)
                            .nextByCause(o -> "next.service-impaired"),
                    new HeadlineRow("not-redundant", WARN, Headlines::isVoterDown)
                            .what(o -> o.lastBut("what.not-redundant", "what.not-redundant-last"))
                            .since(Observed.SILENCE, "NOT_REDUNDANT")
                            .why(Headlines::lost)
                            .next(Headlines::bringBack),
                    new HeadlineRow("not-in-sync", WARN, Headlines::isNotInSync)
                            .since("UNPROTECTED")
                            .trouble(o -> WhatFailed.ofReplica(o).or(() -> WhatFailed.ofFiles(o)))
                            .why(Headlines::notInSync)
                            .next(Headlines::whileNotInSync),
                    ofServices("service-not-ready", WARN, ServiceHealth::notReady)
                            .why(
                                    o ->
                                            ServiceHealth.waitsForStart(o)
                                                    ? "why.stopped-on-standby"
                                                    : "why.service-starting")
                            .next(
                                    o ->
                                            ServiceHealth.waitsForStart(o)
                                                    ? "next.start-service"
                                                    : "next.await-start")
                            .remedy(
                                    o ->
                                            ServiceHealth.waitsForStart(o)
                                                    ? Headline.START_SERVICE
                                                    : null),
                    // A move would apply the change untried, so no row below may advise one.
                    new HeadlineRow(
                                    "change-waiting",
                                    WARN,
                                    o -> ChangeAdvice.waiting(o).isPresent())
                            .why(ChangeAdvice::whyWaiting)
                            .next(ChangeAdvice::whileWaiting),
                    new HeadlineRow("home-back-soon", BUSY, o -> o.away() && !o.heard(o.other()))
                            .what(o -> restarting(o, "what.home-back-soon"))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next("next.restarted"),
                    new HeadlineRow("standby-back-soon", BUSY, o -> !o.heard(o.other()))
                            .what(o -> restarting(o, "what.standby-back-soon"))
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next("next.restarted"),
                    new HeadlineRow("resync", BUSY, StandbyReadiness::isResyncing)
                            .since("RESYNC_STARTED", "UNPROTECTED")
                            .trouble(WhatFailed::ofReplica)
                            .why(o -> Aftermath.rebuildsFailedDatabase(o) ? moved(o) : "why.resync")
                            .next("advice.standby-loading"),
                    new HeadlineRow("members-joining", BUSY, Headlines::isJoining)
                            .since("NODE_STARTED")
                            .why("why.members-joining"),
                    new HeadlineRow("voter-back-soon", BUSY, Headlines::isRestarted)
                            .since(Observed.SILENCE)
                            .why(Headlines::lost)
                            .next("next.restarted"),
                    new HeadlineRow("standby-preparing", BUSY, StandbyReadiness::isPreparing)
                            .why("why.standby-preparing")
                            .next("next.nobody-serves"),
                    new HeadlineRow(
                                    "split-settled",
                                    WARN,
                                    o -> CastingSituations.split(o).isPresent())
                            .since("SPLIT_SETTLED", "DATA_SET_BACK")
                            .why("casting.split")
                            .next("next.split-settled"),
                    new HeadlineRow("arbiters-differ", WARN, CastingSituations::arbitersDiffer)
                            .why("casting.differ")
                            .next("next.arbiters-differ"),
                    new HeadlineRow(
                                    "version-skew",
                                    WARN,
                                    o -> HeadlineValues.versions(o).contains(","))
                            .since("NODE_STARTED")
                            .why("why.versions")
                            .next("next.version-skew"),
                    ofServices("java-updated", WARN, HostSituations::javaUpdated)
                            .next(o -> o.alone() ? "next.java-updated-alone" : "next.java-updated"),
                    new HeadlineRow(
                                    "service-disabled",
                                    GOOD,
                                    o -> HostSituations.disabledService(o).isPresent())
                            .why("why.service-disabled")
                            .next("next.service-disabled"),
                    new HeadlineRow("stand-alone", GOOD, Observed::alone)
                            .since("UNPAIRED")
                            .why("why.stand-alone")
                            .next(
                                    o ->
                                            HostSituations.isPeerRemoved(o)
                                                    ? "next.add-node"
                                                    : "advice.stand-alone"),
                    new HeadlineRow(
                                    "fallback-soon",
                                    AWAY,
                                    o -> o.away() && o.stopped("FALL_BACK", "FALLBACK_HEALTHY"))
                            .since("FAILOVER_ACTIVE")
                            .why(Headlines::moved)
                            .next(o -> Aftermath.orLongerLease(o, "next.fallback-soon")),
                    new HeadlineRow("waits-for-fallback", AWAY, Observed::away)
                            .what(o -> coldOr(o, "what.waits-for-fallback"))
                            .since("FAILOVER_ACTIVE")
                            .why(Headlines::moved)
                            .next(o -> Aftermath.orLongerLease(o, "next.waits-for-fallback"))
                            .remedy(o -> offered(o, OperatorAction.FALLBACK)),
                    new HeadlineRow("normal", GOOD, o -> true)
                            .what(
                                    o ->
                                            Aftermath.minutesSinceOutage(o).isPresent()
                                                    ? "what.normal-after-outage"
                                                    : "what.normal")
                            .since("FALLBACK_COMPLETE", "IN_SYNC")
                            .why(
                                    o ->
                                            CastingSituations.needsOperator(o)
                                                    ? "risk.OPERATOR"
                                                    : whyNormal(o))
                            .next(o -> Aftermath.orLongerLease(o, "advice.normal")));

    private Headlines() {}

    static List<HeadlineRow> rows() {
        return ROWS;
    }

    /** Returns the headline of what is observed. */
    public static Headline of(Observed o) {
        return of(ROWS.stream().filter(r -> r.holds(o)).findFirst().orElseThrow(), o);
    }

    static Headline of(HeadlineRow row, Observed o) {
        Map<String, Object> values = HeadlineValues.of(o);
        values.putAll(row.values(o));
        return new Headline(
                row.situation(),
                row.gravity(o).name(),
                o.instance().name(),
                Sentences.of(row.what(o), values),
                row.sinceMillis(o),
                row.trouble(o).orElseGet(() -> Sentences.of(row.why(o), values)),
                Sentences.of(row.next(o), values),
                row.remedy(o));
    }

    /** Returns the action if it is offered and loses no data: a headline never invites a loss. */
    private static String offered(Observed o, OperatorAction action) {
        return o.instance().actions().stream()
                .filter(a -> a.kind().equals(action.name()) && a.offered())
                .filter(a -> !a.why().endsWith("-accept-loss"))
                .map(ClusterView.Action::kind)
                .findFirst()
                .orElse(null);
    }

    /**
     * Only a node itself knows that its checks hang: for any other, the network may be at fault.
     */
    private static boolean isOwnStale(Observed o) {
        return o.stale().orElseThrow().equals(o.view().node());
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
                        && o.unserved() < SOON_MILLIS
                        && Stream.of("NOT_IN_SYNC", "PINNED", "MANUAL", "HOLDER_LIVES")
                                .noneMatch(o::waitsWithoutOne);
    }

    private static boolean isHeldDown(Observed o) {
        return o.maintained() && (isDown(o) || !isMoving(o) && ServiceHealth.failsClients(o));
    }

    private static boolean isStoppedByHand(Observed o) {
        return !ServiceHealth.stopped(o).isEmpty();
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
        return o.waitsFor("NO_MAJORITY")
                && !o.voters(false).isEmpty()
                && !CastingSituations.isAlone(o);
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

    private static boolean isStandbyDown(Observed o) {
        return !o.heard(o.other()) && !isRestarted(o);
    }

    private static boolean isVoterDown(Observed o) {
        return !o.view().redundant()
                && !isJoining(o)
                && !isRestarted(o)
                && !HostSituations.isPeerRemoved(o);
    }

    /** A standby that restarts or is being rebuilt lacks data too, but has its own row. */
    private static boolean isNotInSync(Observed o) {
        return StandbyReadiness.lacksData(o)
                && o.heard(o.other())
                && !StandbyReadiness.isResyncing(o);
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

    private static String bringBackOrReplace(Observed o) {
        String key = bringBack(o);
        return switch (key) {
            case "next.start-member" -> "next.start-or-replace";
            case "next.look-at-host" -> "next.check-or-replace";
            default -> key;
        };
    }

    private static String restarting(Observed o, String key) {
        return StandbyReadiness.hasData(o) ? key + "-one-copy" : key;
    }

    /** Without its standby, an instance that stores data writes it to one node only. */
    private static String withoutStandby(Observed o, String key) {
        String what = o.lastBut(key, "what.alone-last");
        return StandbyReadiness.hasData(o) ? what + "-one-copy" : what;
    }

    /** Of two missing voters, says how to start each if a start is known to be enough. */
    private static String restoreMajority(Observed o) {
        List<String> missing = o.voters(false);
        boolean either =
                missing.size() == 2
                        && LostMember.in(o)
                                .filter(lost -> missing.contains(lost.member().name()))
                                .filter(lost -> lost.wayBack().equals("next.start-member"))
                                .isPresent();
        return either ? "next.start-either" : "next.no-majority";
    }

    private static String stoppedService(Observed o) {
        return ServiceHealth.stoppedBy(o).isPresent()
                ? "what.service-stopped-by"
                : "what.service-stopped";
    }

    private static String moved(Observed o) {
        String key = "moved." + o.instance().reason();
        if (key.equals("moved.NORMAL") && !isMoving(o)) {
            return "why.stayed-on-backup";
        }
        return Aftermath.cause(o).orElse(Sentences.has(key) ? key : "why.unknown");
    }

    /** The ledger gives the reason of the previous move until this one is recorded in it. */
    private static String moving(Observed o) {
        String assigned = o.instance().assigned();
        if (!o.heard(assigned)) {
            return lost(o);
        }
        boolean recorded =
                o.words().stream()
                        .anyMatch(w -> w.node().equals(assigned) && "ACTIVATING".equals(w.phase()));
        return recorded && Sentences.has("moved." + o.instance().reason())
                ? moved(o)
                : "moved.NORMAL";
    }

    /** Names how the missing node was lost if its host is up: its server hangs or restarts. */
    private static String serverLossOr(Observed o, String key) {
        return missingNode(o)
                .filter(node -> node.isStuck() || node.isRestarted())
                .map(LostMember::how)
                .orElse(key);
    }

    /** Replaces the advice to start a node whose server is running or restarting already. */
    private static String restartOr(Observed o, String key) {
        return missingNode(o)
                .filter(node -> node.isStuck() || node.isRestarted())
                .map(node -> node.isStuck() ? node.wayBack() : "next.back-after-restart")
                .orElse(key);
    }

    private static Optional<LostMember> missingNode(Observed o) {
        return o.unheard().flatMap(o::member).map(LostMember::new);
    }

    private static boolean onlyStoppedNodeMayServe(Observed o) {
        return o.waitsFor("NOT_IN_SYNC")
                || o.waitsFor("PINNED")
                || o.instance().inSync().equals(List.of(o.instance().assigned()));
    }

    private static String afterShutdown(Observed o) {
        if (onlyStoppedNodeMayServe(o)) {
            return "next.node-stopped-with-data";
        }
        return OperatorAction.RECOVER.name().equals(serveElsewhere(o))
                ? "next.node-stopped-recover"
                : "next.node-stopped";
    }

    /** Recovery works in both directions; failover only towards the backup. */
    private static String serveElsewhere(Observed o) {
        if (onlyStoppedNodeMayServe(o)) {
            return null;
        }
        String recover = offered(o, OperatorAction.RECOVER);
        return recover != null ? recover : offered(o, OperatorAction.FAILOVER);
    }

    private static String whileNobodyServes(Observed o) {
        if (o.instance().remedy() != null) {
            return "next.nobody-serves-act";
        }
        return o.seesNone() ? bringBack(o) : "next.nobody-serves";
    }

    /** Promises a takeover only if the standby could take over. */
    private static String whileRestarting(Observed o) {
        if (ServiceHealth.failsWithNewSettings(o)) {
            return "next.new-settings";
        }
        boolean ready = o.instance().promotable() && !StandbyReadiness.lacksData(o);
        return ready ? "next.service-restarting" : "next.fix-service";
    }

    /** Offers a switchover once restarts have not helped, if the service works on the standby. */
    private static String switchover(Observed o) {
        boolean helps =
                ServiceHealth.down(o).stream()
                        .allMatch(
                                s ->
                                        "FAILED".equals(s.condition())
                                                && ServiceHealth.worksOnStandby(o, s));
        boolean safe = o.instance().waiting().isEmpty();
        return helps && safe ? offered(o, OperatorAction.SWITCHOVER) : null;
    }

    /** A cold standby has only the last backup, so its texts promise less. */
    private static String coldOr(Observed o, String key) {
        return o.instance().cold() ? key + "-cold" : key;
    }

    private static String whyNormal(Observed o) {
        return o.instance().files().isEmpty() || o.instance().cold()
                ? coldOr(o, "why.normal")
                : "why.normal-files";
    }

    /** While the holder may be serving, nobody is advised to take over by force. */
    private static boolean isHolderUnreachable(Observed o) {
        return o.waitsFor("HOLDER_LIVES")
                && Stream.of("NOT_IN_SYNC", "PINNED").anyMatch(o::waitsFor)
                && o.unheard()
                        .flatMap(o::member)
                        .filter(holder -> new LostMember(holder).how().equals("loss.SILENT"))
                        .isPresent();
    }

    private static String whileNotInSync(Observed o) {
        if (WhatFailed.ofFiles(o).isPresent()) {
            return "next.files-failed";
        }
        return o.traits().asynchronous() ? "next.asynchronous" : "advice.standby-loading";
    }

    private static String notInSync(Observed o) {
        if (o.traits().asynchronous()) {
            return "why.asynchronous";
        }
        if (Aftermath.rebuildsFailedDatabase(o)) {
            return moved(o);
        }
        if (o.instance().files().stream().anyMatch(d -> d.sends() && !d.current())) {
            return "why.files-behind";
        }
        return Stream.of("NO_STREAM", "CATCHING_UP", "JOINING")
                .filter(state -> o.stopped("SYNC", state))
                .map(state -> "stop." + state)
                .findFirst()
                .orElse("why.resync");
    }
}
