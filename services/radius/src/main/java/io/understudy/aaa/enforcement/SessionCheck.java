package io.understudy.aaa.enforcement;

import io.understudy.aaa.change.ChangeOutcome;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.policy.SessionRights;
import io.understudy.aaa.policy.Throttle;
import io.understudy.aaa.quota.QuotaAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Compares one open session with its user's current rights. It has no side effects.
 *
 * @param enforcesAll whether more than quotas is enforced
 * @param reported whether the device has just reported the session
 * @param outcome of the latest request; empty while there is no answer
 * @param age of the latest request
 */
record SessionCheck(
        SessionRights rights,
        QuotaAccess access,
        boolean enforcesAll,
        boolean reported,
        Optional<ChangeOutcome> outcome,
        Duration age) {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** After so many failures, in about three hours, only the device's reports repeat a request. */
    private static final int MAX_UNPROMPTED = 45;

    /**
     * The next state.
     *
     * @param request the lines of a CoA to send now, or an empty list for a Disconnect
     */
    record Decision(SessionState state, Optional<List<String>> request) {
        Decision(SessionState state) {
            this(state, Optional.empty());
        }
    }

    /**
     * Decides on a session that is seen for the first time. It is taken to have today's reply.
     *
     * @param throttled whether its login, or an earlier release, has throttled it
     */
    Decision first(boolean throttled) {
        Grant grant = Grant.of(throttled, reply(throttled));
        Decision decision =
                next(new SessionState(false, "", grant, grant, SessionState.Action.NONE, 0));
        // The quota may have run out just after the login. A refusal of this CoA ends nothing.
        return throttled && access == QuotaAccess.THROTTLED && decision.request().isEmpty()
                ? new Decision(decision.state(), rights.terms().throttle().map(Throttle::lines))
                : decision;
    }

    Decision next(SessionState stored) {
        boolean admitted = rights.status() == SessionRights.Status.ADMITTED;
        SessionState state =
                new SessionState(
                        stored.admitted() || admitted,
                        SessionState.quotasOf(rights.terms()),
                        stored.granted(),
                        stored.requested(),
                        stored.action(),
                        stored.failures());
        if (state.action() == SessionState.Action.CHANGE && had(ChangeOutcome.DONE)) {
            state = state.settled(state.requested());
        }
        boolean wasThrottled = state.granted().throttled();
        if (admitted && !stored.admitted()) {
            state = state.settled(Grant.of(wasThrottled, reply(wasThrottled)));
        }
        boolean denied =
                rights.status() == SessionRights.Status.DENIED
                        || (rights.status() == SessionRights.Status.UNMATCHED && state.admitted());
        if (access == QuotaAccess.NONE || (denied && enforcesAll)) {
            return request(state, state.granted(), List.of());
        }
        if (access == QuotaAccess.THROTTLED && !wasThrottled) {
            Throttle throttle = rights.terms().throttle().orElseThrow();
            return request(state, state.granted().with(throttle), throttle.lines());
        }
        if (rights.status() == SessionRights.Status.UNKNOWN) {
            return new Decision(state);
        }
        if (access == QuotaAccess.FULL && wasThrottled) {
            return request(state, state.granted(), List.of());
        }
        Grant wanted = admitted ? Grant.of(wasThrottled, reply(wasThrottled)) : state.granted();
        if (!denied && wanted.equals(state.granted())) {
            // An unanswered CoA may still take effect, and must then be undone.
            return new Decision(
                    state.action() == SessionState.Action.CHANGE && outcome.isEmpty()
                            ? state
                            : state.settled(wanted));
        }
        if (!enforcesAll) {
            return new Decision(state.pending(SessionState.Action.WITHHELD, wanted, 0));
        }
        return request(
                state,
                wanted,
                rights.exact() ? state.granted().changeTo(reply(wasThrottled)) : List.of());
    }

    private List<Attribute> reply(boolean throttled) {
        return rights.terms()
                .throttle()
                .filter(any -> throttled)
                .map(throttle -> throttle.applyTo(rights.reply()))
                .orElse(rights.reply());
    }

    /** A device that refuses a CoA gets a Disconnect, so that the next login brings the change. */
    private Decision request(SessionState state, Grant wanted, List<String> change) {
        boolean sameGoal = wanted.equals(state.requested());
        boolean refused =
                sameGoal
                        && (state.action() == SessionState.Action.DISCONNECT
                                || (state.action() == SessionState.Action.CHANGE
                                        && had(
                                                ChangeOutcome.REFUSED,
                                                ChangeOutcome.NOT_UNDERSTOOD)));
        List<String> lines = refused ? List.of() : change;
        SessionState.Action action =
                lines.isEmpty() ? SessionState.Action.DISCONNECT : SessionState.Action.CHANGE;
        if (action != state.action()) {
            return new Decision(state.pending(action, wanted, 0), Optional.of(lines));
        }
        return isDue(state.failures())
                ? new Decision(
                        state.pending(action, wanted, state.failures() + 1), Optional.of(lines))
                : new Decision(state);
    }

    private boolean isDue(int failures) {
        if (outcome.isEmpty()) {
            return false;
        }
        return reported
                ? age.compareTo(PAUSE) >= 0
                : !had(ChangeOutcome.DONE)
                        && failures < MAX_UNPROMPTED
                        && age.compareTo(PAUSE.multipliedBy(failures + 1L)) >= 0;
    }

    private boolean had(ChangeOutcome... outcomes) {
        return outcome.filter(List.of(outcomes)::contains).isPresent();
    }
}
