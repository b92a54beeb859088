package io.understudy.core.recovery;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who holds everything, and when commits wait: joining sets first and records second, leaving
 * records first and relaxes second, so that at every moment a node recorded as in sync is.
 */
final class ReplicationKeeping {

    /** After a setting that did not take: soon, but not in a tight loop. */
    private static final Duration RETRY = Duration.ofMillis(300);

    /** By so much longer at most a stream is waited for that moves to another path. */
    static final Duration SHIFTING = Duration.ofMillis(1500);

    private ReplicationKeeping() {}

    /** Takes in what is observed of the standby's stream. */
    static void observe(Turn t) {
        if (standbyThere(t)) {
            t.s.standbyGoneSince = Optional.empty();
        } else if (t.s.standbyGoneSince.isEmpty() && told(t)) {
            t.s.standbyGoneSince = Optional.of(t.now);
        }
    }

    /** Of a database that cannot be asked nobody knows whether its standby is there. */
    private static boolean told(Turn t) {
        return t.settings.alone()
                || !t.rules.believesOnlyWhatAnswers()
                || t.s.facts.databases().stream()
                        .allMatch(d -> d.role() == DatabaseRole.PRIMARY && d.problem().isEmpty());
    }

    /** While only commits wait for the standby, only its databases count. */
    private static boolean standbyThere(Turn t) {
        return there(
                t,
                t.s.replication == Replication.DATABASES_ONLY
                        ? databases(t)
                        : t.s.facts.databases());
    }

    private static boolean there(Turn t, List<DatabaseFacts> replicas) {
        if (t.settings.alone()) {
            return false;
        }
        boolean attached =
                !replicas.isEmpty() && replicas.stream().allMatch(DatabaseFacts::standbyAttached);
        boolean stalled = t.s.facts.contact() == Contact.SILENT && !caughtUp(replicas);
        return attached && !stalled && t.s.facts.contact() != Contact.GONE;
    }

    private static boolean caughtUp(List<DatabaseFacts> replicas) {
        return !replicas.isEmpty() && replicas.stream().allMatch(DatabaseFacts::standbyCaughtUp);
    }

    private static boolean mayJoin(Turn t, List<DatabaseFacts> replicas) {
        return t.stepIdle() && there(t, replicas) && caughtUp(replicas) && Pinning.mayShare(t);
    }

    /** Returns the replicas without the replicated directories. */
    private static List<DatabaseFacts> databases(Turn t) {
        return t.s.facts.databases().stream().filter(one -> !isDirectory(one)).toList();
    }

    private static boolean isDirectory(DatabaseFacts replica) {
        return replica.name().startsWith(DirectoryConfiguration.STORE_PREFIX)
                || isDifference(replica);
    }

    private static boolean isDifference(DatabaseFacts replica) {
        return replica.name().startsWith(DatabaseFacts.DIFFERS_PREFIX);
    }

    private static boolean differs(Turn t) {
        return t.s.facts.databases().stream().anyMatch(ReplicationKeeping::isDifference);
    }

    /** Returns whether there are databases to protect, and a directory that is not caught up. */
    private static boolean filesLate(Turn t) {
        return !databases(t).isEmpty()
                && t.s.facts.databases().stream()
                        .anyMatch(one -> isDirectory(one) && !one.standbyCaughtUp());
    }

    static void duties(Turn t) {
        if (!t.settings.data().synchronous()) {
            leaveSynchronous(t);
            return;
        }
        observe(t);
        switch (t.s.replication) {
            case ALONE -> {
                if (!t.s.ledger.entry().orElseThrow().inSync().equals(Set.of(t.self()))) {
                    // Of the time when it had no database.
                    t.s.replication = Replication.RECORDING_ALONE;
                    record(t, Set.of(t.self()));
                } else if (mayJoin(t, filesLate(t) ? databases(t) : t.s.facts.databases())) {
                    if (t.rules.joinsBeforeRecording()) {
                        join(t);
                    } else {
                        t.s.replication = Replication.RECORDING_TOGETHER;
                    }
                }
            }
            case DATABASES_ONLY -> {
                if ((gone(t) && mayGoAlone(t)) || Pinning.wanted(t) || t.s.lease.beyond()) {
                    relax(t);
                } else if (mayJoin(t, t.s.facts.databases())) {
                    join(t);
                }
            }
            case RECORDING_TOGETHER -> together(t);
            case TOGETHER -> {
                if (gone(t) && (mayGoAlone(t) || differs(t))
                        || Pinning.toBeRecorded(t) && told(t)) {
                    if (t.rules.recordsBeforeRelaxing()) {
                        t.s.replication = Replication.RECORDING_ALONE;
                        record(t, Set.of(t.self()));
                    } else {
                        relax(t);
                    }
                }
            }
            case RECORDING_ALONE -> record(t, Set.of(t.self()));
            case JOINING, RELAXING -> {
                if (t.stepIdle() && t.reached(t.s.replicateDue)) {
                    relax(t);
                }
            }
        }
    }

    /** Services that write as they stop must not wait for a standby that is gone. */
    static void whileServicesStop(Turn t, LedgerEntry alone) {
        observe(t);
        if (!t.settings.data().synchronous()
                || t.s.replication == Replication.ALONE
                || !gone(t)
                || !mayGoAlone(t)
                || !t.ledgerIdle()) {
            return;
        }
        if (t.s.replication != Replication.RELAXING && t.reached(t.s.ledger.due())) {
            t.s.replication = Replication.RECORDING_ALONE;
            t.s.aloneWhileStopping = true;
            t.writeLedger(alone);
        } else if (t.s.replication == Replication.RELAXING && t.reached(t.s.replicateDue)) {
            t.s.replicateDue = t.now.plus(RETRY);
            t.add(new Effect.Relax(alone.epoch()));
        }
    }

    private static void join(Turn t) {
        t.s.replication = Replication.JOINING;
        t.execute(Step.REPLICATE_SYNC);
    }

    /**
     * A database that was synchronous need not be so any more: commits go on waiting until it is on
     * record that the other copy does not have everything.
     */
    private static void leaveSynchronous(Turn t) {
        switch (t.s.replication) {
            case ALONE -> {}
            case TOGETHER, RECORDING_TOGETHER, RECORDING_ALONE -> {
                t.s.replication = Replication.RECORDING_ALONE;
                record(t, Set.of(t.self()));
            }
            case JOINING, RELAXING, DATABASES_ONLY -> {
                if (t.stepIdle() && t.reached(t.s.replicateDue)) {
                    t.s.replication = Replication.RELAXING;
                    t.execute(Step.REPLICATE_ASYNC);
                }
            }
        }
    }

    /** The other node, or a voter, may have been taken away meanwhile. */
    private static void together(Turn t) {
        if (t.settings.alone() || Pinning.toBeRecorded(t) || t.s.lease.beyond()) {
            t.s.replication = Replication.RECORDING_ALONE;
            record(t, Set.of(t.self()));
        } else {
            record(t, Set.of(t.self(), t.peer()));
        }
    }

    private static boolean mayGoAlone(Turn t) {
        return t.settings.data() == Settings.Data.CONTINUE || t.settings.alone();
    }

    private static boolean gone(Turn t) {
        if (t.s.standbyGoneSince.isEmpty() || !told(t)) {
            return false;
        }
        Moment since = t.s.standbyGoneSince.get();
        // A stream that moves to the other path is waited for from then on, but not for ever.
        Moment from = t.s.facts.shiftedAt().filter(at -> at.isAfter(since)).orElse(since);
        Moment due =
                Moment.earlier(
                        from.plus(t.timers().relaxAfter()),
                        since.plus(t.timers().relaxAfter()).plus(SHIFTING));
        return t.s.facts.contact() == Contact.GONE
                || t.settings.alone()
                || t.reached(due) && renewedSince(t, since);
    }

    /**
     * A node that hears nobody may still be heard: what it wrote would count, keep the standby from
     * taking over, and help nobody, as this node loses its lease. So it must have had an answer
     * since then.
     */
    static boolean renewedSince(Turn t, Moment since) {
        return !t.s.lease.beyond()
                && !t.s.lease.validUntil().isBefore(since.plus(t.s.lease.right()));
    }

    private static void record(Turn t, Set<NodeName> inSync) {
        if (t.ledgerIdle() && t.reached(t.s.ledger.due())) {
            t.writeLedger(t.s.ledger.entry().orElseThrow().withInSync(inSync));
        }
    }

    /**
     * A database that is started again takes writes without waiting: that it is alone must be on
     * record first. Returns whether it is; if not, sees to it.
     */
    static boolean recordedAlone(Turn t) {
        boolean alone = t.s.ledger.entry().orElseThrow().inSync().equals(Set.of(t.self()));
        if (alone && t.ledgerIdle()) {
            t.s.replication = Replication.ALONE;
            return true;
        }
        t.s.replication = Replication.RECORDING_ALONE;
        record(t, Set.of(t.self()));
        return false;
    }

    /** An operator lets a database that waits for its standby go on alone. */
    static boolean goAlone(Turn t) {
        observe(t);
        if (!t.settings.data().synchronous()
                || t.settings.alone()
                || t.s.standbyGoneSince.isEmpty()
                || t.s.degraded.isPresent()) {
            return false;
        }
        if (t.s.replication == Replication.TOGETHER) {
            t.s.replication = Replication.RECORDING_ALONE;
            return true;
        }
        boolean recordedAlone =
                t.s.replication == Replication.ALONE
                        || t.s.replication == Replication.DATABASES_ONLY;
        if (recordedAlone && t.stepIdle()) {
            t.s.replication = Replication.RELAXING;
            t.execute(Step.REPLICATE_ASYNC);
            return true;
        }
        return false;
    }

    private static void relax(Turn t) {
        if (t.s.replication == Replication.JOINING && !mayGoAlone(t)) {
            t.s.replication = Replication.ALONE;
            return;
        }
        t.s.replication = Replication.RELAXING;
        if (t.stepIdle()) {
            t.execute(Step.REPLICATE_ASYNC);
        }
    }

    static void recorded(Turn t, LedgerEntry entry) {
        t.s.ledger.learn(Optional.of(entry));
        boolean together = !entry.inSync().equals(Set.of(t.self()));
        if (t.s.replication == Replication.RECORDING_TOGETHER && together) {
            t.s.replication = Replication.TOGETHER;
            t.tell(EventCode.IN_SYNC, Map.of("node", t.peer().value()));
        } else if (t.s.replication == Replication.RECORDING_ALONE && !together) {
            boolean chosen = t.settings.alone() || !t.settings.data().synchronous();
            if (Pinning.wanted(t) && !chosen) {
                Pinning.tell(t);
            } else if (!chosen) {
                t.tell(EventCode.UNPROTECTED, Map.of("node", t.peer().value()));
            }
            if (t.s.degraded.isPresent()) {
                t.s.replication = Replication.ALONE;
            } else if (!chosen && filesLate(t) && (differs(t) || there(t, databases(t)))) {
                keepDatabases(t);
            } else {
                relax(t);
            }
        }
    }

    private static void keepDatabases(Turn t) {
        t.s.replication = Replication.DATABASES_ONLY;
        t.s.standbyGoneSince = Optional.empty();
    }

    static void stepEnded(Turn t, Step step, StepOutcome outcome) {
        if (step == Step.REPLICATE_SYNC && t.s.replication == Replication.JOINING) {
            if (outcome == StepOutcome.DONE && filesLate(t)) {
                keepDatabases(t);
            } else if (outcome == StepOutcome.DONE) {
                t.s.replication = Replication.RECORDING_TOGETHER;
            } else {
                relax(t);
            }
        } else if (step == Step.REPLICATE_ASYNC && t.s.replication == Replication.RELAXING) {
            if (outcome == StepOutcome.DONE) {
                t.s.replication = Replication.ALONE;
            } else {
                t.s.replicateDue = t.now.plus(RETRY);
            }
        }
    }
}
