package io.understudy.core.casting;

import io.understudy.core.casting.TokenStep.Kind;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * One node's side of a vote that is kept in two entries of a device's neighbour table; see
 * docs/internals/decisions/0067-token-vote.md. Each node takes the other's token before it checks
 * its own, so both cannot win. Time only schedules retries: no rule depends on a clock. Not
 * thread-safe.
 */
final class TokenVote {

    static final Duration READ_INTERVAL = Duration.ofMillis(200);
    private static final Duration RESEND = Duration.ofMillis(45);

    /** Switches shut a port down that sends many ARP frames, so repeated failures slow down. */
    private static final Duration SLOW_WRITES = Duration.ofSeconds(1);

    private static final int QUICK_WRITES = 3;

    /** A longer time between two observations is a pause of this node, not of the device. */
    private static final Duration LONGEST_TICK = CastingMember.TICK.multipliedBy(2);

    private enum Phase {
        IDLE,
        /** It has written its token, and reads it. */
        WROTE,
        /** It waits for the reply to the other node's ping. */
        ASKED,
        ARMED,
        /** It reads its token, so that a node that has lost does not disturb the winner. */
        LOOKING,
        TAKING,
        CHECKING,
        /** Lasts until the record changes: a write that failed may still be on disk. */
        WON
    }

    private final CastingRules rules;
    private final LongSupplier random;
    private final List<TokenStep> steps = new ArrayList<>();

    private CastingRecord record;
    private Optional<String> device = Optional.empty();
    private Phase phase = Phase.IDLE;
    private long number;
    private Moment now;
    private Moment sentAt;
    private Moment nextWrite;
    private Optional<Duration> unanswered = Optional.empty();
    private int writes;
    private boolean queried;

    TokenVote(CastingRecord record, Moment now, LongSupplier random, CastingRules rules) {
        this.record = record;
        this.now = now;
        this.sentAt = now;
        this.nextWrite = now;
        this.random = random;
        this.rules = rules;
    }

    /** Takes the time and the device. An arming holds only for the device on which it was made. */
    void observe(Moment present, Optional<String> presentDevice) {
        Duration passed = Collections.min(List.of(present.since(now), LONGEST_TICK));
        now = present;
        unanswered = unanswered.map(passed::plus);
        if (!presentDevice.equals(device)) {
            device = presentDevice;
            steps.clear();
            giveUp();
        } else if (isUnansweredFor(AnswerStreak.GAP) && !rules.mayAsk(false)) {
            giveUp();
        }
    }

    private void giveUp() {
        if (phase != Phase.WON) {
            begin(Phase.IDLE);
        }
    }

    private boolean isUnansweredFor(Duration time) {
        return unanswered.filter(waited -> waited.compareTo(time) >= 0).isPresent();
    }

    /** Begins the vote if this node is armed. It can be called off until the node is taking. */
    void vote(boolean due) {
        if (due && phase == Phase.ARMED) {
            begin(Phase.LOOKING);
        } else if (!due && phase == Phase.LOOKING) {
            begin(Phase.ARMED);
        }
    }

    /** Returns whether it waits for an answer of the other node in order to write its token. */
    boolean wantsToWrite() {
        boolean doubtful = queried || isUnansweredFor(READ_INTERVAL);
        boolean needed = phase == Phase.IDLE || (phase.compareTo(Phase.ARMED) <= 0 && doubtful);
        return needed
                && device.isPresent()
                && record.role() != CastingRole.OUT
                && !now.isBefore(nextWrite);
    }

    /** Writes the own token if needed. Call it just after hearing the node that has to confirm. */
    void arm() {
        if (!wantsToWrite()) {
            return;
        }
        queried = false;
        writes = Math.min(writes + 1, QUICK_WRITES);
        nextWrite = writes < QUICK_WRITES ? now : now.plus(SLOW_WRITES);
        if (isAlone()) {
            // After an operator's order, the other node may still be armed.
            steps.add(new TokenStep(Kind.WRITE_OTHER, 0));
        }
        steps.add(new TokenStep(Kind.WRITE_OWN, 0));
        if (phase != Phase.ARMED || rules.disarmsOnWrite()) {
            begin(rules.seesBeforeAsking() ? Phase.WROTE : afterWrite());
        }
    }

    private Phase afterWrite() {
        return isAlone() ? Phase.ARMED : Phase.ASKED;
    }

    /** Notes that the device asks who has the own token; unanswered, it would drop the entry. */
    void queried() {
        queried = true;
    }

    /** Pings for the other node, unless this one may win or has left that term. */
    void requested(TokenRequest request) {
        boolean sameTerm =
                record.role() == CastingRole.TOGETHER
                        && rules.isInSameTerm(request.term(), record.term());
        if (sameTerm
                && rules.isReady(isTaking())
                && device.filter(own -> own.equals(request.device())).isPresent()) {
            steps.add(new TokenStep(Kind.READ_OTHER, request.number()));
        }
    }

    void received(TokenReply reply) {
        if (!rules.isFresh(reply.number(), number) || !rules.isForThisHost(reply)) {
            return;
        }
        unanswered = Optional.empty();
        switch (phase) {
            case WROTE -> begin(afterWrite());
            case ASKED -> begin(Phase.ARMED);
            case LOOKING -> begin(Phase.TAKING);
            case TAKING -> begin(rules.checksOwnLast() ? Phase.CHECKING : Phase.WON);
            case CHECKING -> begin(Phase.WON);
            case IDLE, ARMED, WON -> {}
        }
        if (phase == Phase.TAKING && !rules.seesTaken()) {
            begin(Phase.CHECKING);
        }
    }

    /**
     * Takes a record that is on disk.
     *
     * @param cause an order leaves the other node's token with it, so that is taken now
     */
    void recordChanged(CastingRecord next, Transition.Cause cause) {
        boolean wasAlone = isAlone();
        record = next;
        writes = 0;
        nextWrite = now;
        if (isAlone() && isArmed() && cause != Transition.Cause.ORDERED) {
            begin(Phase.ARMED);
        } else if (!wasAlone || next.role() != CastingRole.TOGETHER) {
            begin(Phase.IDLE);
        }
    }

    private void begin(Phase next) {
        phase = next;
        number = random.getAsLong();
        unanswered = Optional.empty();
        if (next == Phase.ARMED) {
            writes = 0;
            nextWrite = now;
        } else {
            send();
        }
    }

    private void send() {
        List<Kind> kinds =
                switch (phase) {
                    case IDLE, WON -> List.of();
                    case WROTE, ARMED, LOOKING, CHECKING -> List.of(Kind.READ_OWN);
                    case ASKED -> List.of(Kind.ASK_PEER);
                    case TAKING -> List.of(Kind.WRITE_OTHER, Kind.READ_OTHER);
                };
        if (!kinds.isEmpty()) {
            kinds.forEach(kind -> steps.add(new TokenStep(kind, number)));
            sentAt = now;
            unanswered = unanswered.or(() -> Optional.of(Duration.ZERO));
        }
    }

    /** Returns what is to be sent now, in order. */
    List<TokenStep> nextSteps() {
        if (isAlone()) {
            arm();
        }
        if (!now.isBefore(sentAt.plus(unanswered.isPresent() ? RESEND : READ_INTERVAL))) {
            send();
        }
        List<TokenStep> due = List.copyOf(steps);
        steps.clear();
        return due;
    }

    private boolean isAlone() {
        return record.role() == CastingRole.ALONE;
    }

    /** Returns whether it may vote, or is doing so. */
    boolean isArmed() {
        return phase.compareTo(Phase.ARMED) >= 0;
    }

    /** Returns whether it may have taken the other node's token in order to win. */
    boolean isTaking() {
        return phase.compareTo(Phase.TAKING) >= 0;
    }

    boolean hasWon() {
        return phase == Phase.WON;
    }
}
