package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** A rule broken on purpose. The simulator must notice every one but {@link #NONE}. */
public enum Mutant {
    /** The rules as they are. */
    NONE(Rules::new),
    /** R1: counts a renewal from its answer. */
    COUNTS_FROM_ANSWER(
            () ->
                    new Rules() {
                        @Override
                        Moment validFrom(Moment asked, Moment answered) {
                            return answered.plus(Duration.ofMillis(2000));
                        }
                    }),
    /** R2: serves past its lease. */
    SERVES_PAST_THE_LEASE(
            () ->
                    new Rules() {
                        @Override
                        boolean leaseOver(Moment now, Moment until) {
                            return now.isAfter(until.plus(Duration.ofSeconds(4)));
                        }
                    }),
    /** R5: promotes a copy that lacks acknowledged writes. */
    PROMOTES_ANY_COPY(
            () ->
                    new Rules() {
                        @Override
                        boolean holdsEverything(LedgerEntry entry, NodeName node) {
                            return true;
                        }
                    }),
    /** R6: goes on although the ledger refused the epoch. */
    SKIPS_THE_EPOCH_CHECK(
            () ->
                    new Rules() {
                        @Override
                        boolean mustBeGranted() {
                            return false;
                        }

                        @Override
                        Epoch nextEpoch(Epoch latest) {
                            return new Epoch(Math.max(1, latest.value()));
                        }
                    }),
    /** R7: relaxes replication before recording it. */
    RELAXES_BEFORE_RECORDING(
            () ->
                    new Rules() {
                        @Override
                        boolean recordsBeforeRelaxing() {
                            return false;
                        }
                    }),
    /** R8: records the standby as in sync before it is. */
    RECORDS_BEFORE_JOINING(
            () ->
                    new Rules() {
                        @Override
                        boolean joinsBeforeRecording() {
                            return false;
                        }
                    }),
    /** R9: takes over what was stopped on purpose. */
    IGNORES_PARKING(
            () ->
                    new Rules() {
                        @Override
                        boolean parkedStays(LedgerEntry entry) {
                            return false;
                        }
                    }),
    /** R10: a new holder keeps the old epoch. */
    KEEPS_THE_EPOCH(
            () ->
                    new Rules() {
                        @Override
                        Epoch nextEpoch(Epoch latest) {
                            return new Epoch(Math.max(1, latest.value()));
                        }
                    }),
    /** R12: gives the lease back before it has stopped. */
    RELEASES_BEFORE_STOPPING(
            () ->
                    new Rules() {
                        @Override
                        boolean stopsBeforeReleasing() {
                            return false;
                        }
                    }),
    /** R14: falls back by itself before the home node has caught up. */
    FALLS_BACK_BEFORE_CAUGHT_UP(
            () ->
                    new Rules() {
                        @Override
                        boolean goesHomeOnlyInSync() {
                            return false;
                        }
                    }),
    /** R15: moves what failed to a copy that is not in sync. */
    RELIEVED_BY_ANY_COPY(
            () ->
                    new Rules() {
                        @Override
                        boolean relievedOnlyInSync() {
                            return false;
                        }
                    }),
    /** R16: acts although the instance is held for maintenance. */
    ACTS_WHILE_HELD(
            () ->
                    new Rules() {
                        @Override
                        boolean handsOffWhileHeld() {
                            return false;
                        }
                    }),
    /** R18: takes over where a volume has failed. */
    TAKES_OVER_ON_A_BAD_VOLUME(
            () ->
                    new Rules() {
                        @Override
                        boolean standsAsideOnBadVolume() {
                            return false;
                        }
                    }),
    /** R19: takes a database that does not answer for one without a standby. */
    GOES_ALONE_WITHOUT_AN_ANSWER(
            () ->
                    new Rules() {
                        @Override
                        boolean believesOnlyWhatAnswers() {
                            return false;
                        }
                    }),
    /** R21: goes on without a majority though another may serve. */
    GOES_ON_WITHOUT_A_PIN(
            () ->
                    new Rules() {
                        @Override
                        boolean goesOn(boolean pinned) {
                            return true;
                        }
                    }),
    /** R22: goes on by its pin after a pause in which its time ran out. */
    GOES_ON_PAST_ITS_DEADLINE(
            () ->
                    new Rules() {
                        @Override
                        boolean goesOnAfterItsEnd() {
                            return true;
                        }
                    }),
    /** R23: goes on by a pin that is just being taken back. */
    GOES_ON_WHILE_SHARING(
            () ->
                    new Rules() {
                        @Override
                        boolean pinnedBy(LedgerEntry stored, Optional<LedgerEntry> shared) {
                            return true;
                        }
                    }),
    /** R24: takes an instance without a database over though another alone may serve it. */
    IGNORES_A_PIN(
            () ->
                    new Rules() {
                        @Override
                        boolean pinCountsWithoutData() {
                            return false;
                        }
                    }),
    /** Calls an instance recovered whose addresses have not come back. */
    RECOVERS_WITHOUT_ADDRESSES(
            () ->
                    new Rules() {
                        @Override
                        boolean restoresAllAfterKill() {
                            return false;
                        }
                    }),
    /** Gives a planned move's lease to a standby that is still applying. */
    MOVES_BEHIND_A_BACKLOG(
            () ->
                    new Rules() {
                        @Override
                        boolean turnsBack() {
                            return false;
                        }
                    }),
    /** Moves back and forth for a service that fails wherever it is active. */
    MOVES_BACK_AND_FORTH(
            () ->
                    new Rules() {
                        @Override
                        boolean movesOnlyOnce() {
                            return false;
                        }
                    }),
    /** FROZEN_FIRST: releases the lease while the processes may still run. */
    RELEASES_BEFORE_FROZEN(
            () ->
                    new Rules() {
                        @Override
                        boolean freezesBeforeReleasing() {
                            return false;
                        }
                    }),
    /** NEXT_TENURE: thaws whoever has served meanwhile. */
    THAWS_AFTER_ANY_TENURE(
            () ->
                    new Rules() {
                        @Override
                        boolean isFrozenTenure(
                                Optional<LedgerEntry> newest, NodeName self, Epoch frozen) {
                            return true;
                        }
                    }),
    /** RECORD_FIRST: thaws as soon as it has the votes. */
    THAWS_ON_VOTES(
            () ->
                    new Rules() {
                        @Override
                        boolean recordsBeforeThawing() {
                            return false;
                        }
                    }),
    /** WHOLE_HISTORY: trusts a ledger that has lost a tenure. */
    IGNORES_LOST_HISTORY(
            () ->
                    new Rules() {
                        @Override
                        boolean needsWholeHistory() {
                            return false;
                        }
                    }),
    /** EXPLICIT_THAW: the simulated guard thaws when a renewal arrives. */
    THAWS_ON_RENEWAL(Rules::new),
    /** KILL_FIRST: follows the peer beside frozen processes. */
    FOLLOWS_WHILE_FROZEN(
            () ->
                    new Rules() {
                        @Override
                        boolean killsBeforeFollowing() {
                            return false;
                        }
                    }),
    /** BOUNDED: has no freeze limit, like its simulated guard. */
    STAYS_FROZEN(
            () ->
                    new Rules() {
                        @Override
                        Duration freezeLimit(Timers timers) {
                            return Duration.ofDays(1);
                        }
                    }),
    /** BOUNDED: leaves the lease to a frozen peer that never claims it. */
    WAITS_FOR_EVER(
            () ->
                    new Rules() {
                        @Override
                        Duration headStart() {
                            return Duration.ofDays(1);
                        }
                    }),
    /** BOUNDED: the guard renews for a manager that never returns. */
    DELEGATES_FOR_EVER(
            () ->
                    new Rules() {
                        @Override
                        Duration delegation(Timers timers) {
                            return Duration.ofDays(1);
                        }
                    }),
    /** Does not record that a tenure began with an accepted loss. */
    FORGETS_AN_ACCEPTED_LOSS(
            () ->
                    new Rules() {
                        @Override
                        boolean recordsAcceptedLoss() {
                            return false;
                        }
                    });

    private final Supplier<Rules> rules;

    Mutant(Supplier<Rules> rules) {
        this.rules = rules;
    }

    /** Returns a recovery that decides by this mutant's rules. */
    public Recovery recovery(Settings settings) {
        return new Recovery(settings, rules.get());
    }
}
