package io.understudy.aaa.quota;

import io.understudy.aaa.change.ChangeOutcome;
import java.util.List;
import java.util.Optional;

/** The action that a quota triggers on a running session. Stored by name. */
enum QuotaAction {
    DISCONNECT,
    THROTTLE,
    /** The login was throttled already, so a device that refuses CoA need not end the session. */
    CONFIRM_THROTTLE,
    /** Ends a throttled session whose user has quota again; the next login gets the usual reply. */
    RESTORE;

    /** The level of access that the user's quotas allow. */
    enum Access {
        FULL,
        THROTTLED,
        NONE;

        static Access of(List<Balance> balances, boolean throttles) {
            if (Balance.denying(balances, throttles).isPresent()) {
                return NONE;
            }
            return balances.stream().anyMatch(Balance::isUsedUp) ? THROTTLED : FULL;
        }
    }

    /**
     * The latest action on a session.
     *
     * @param outcome empty while the device has not answered
     * @param recent whether it is too early to repeat it
     */
    record Previous(QuotaAction action, Optional<ChangeOutcome> outcome, boolean recent) {
        boolean had(ChangeOutcome... outcomes) {
            return outcome.filter(List.of(outcomes)::contains).isPresent();
        }
    }

    /**
     * Decides on a session that has just reported.
     *
     * @param starts whether the report was its Start
     */
    static Optional<QuotaAction> decide(
            Access access, boolean starts, Optional<Previous> previous) {
        Optional<QuotaAction> wanted =
                switch (access) {
                    case NONE -> Optional.of(DISCONNECT);
                    case FULL ->
                            previous.filter(last -> last.action() != DISCONNECT)
                                    .map(last -> RESTORE);
                    case THROTTLED ->
                            previous.map(QuotaAction::afterThrottling)
                                    .orElse(Optional.of(starts ? CONFIRM_THROTTLE : THROTTLE));
                };
        return wanted.filter(
                action ->
                        previous.filter(last -> last.action() == action && last.recent())
                                .isEmpty());
    }

    private static Optional<QuotaAction> afterThrottling(Previous last) {
        return switch (last.action()) {
            case CONFIRM_THROTTLE -> Optional.empty();
            case RESTORE, DISCONNECT -> Optional.of(THROTTLE);
            case THROTTLE -> {
                if (last.had(ChangeOutcome.DONE)) {
                    yield Optional.empty();
                }
                yield Optional.of(
                        last.had(ChangeOutcome.REFUSED, ChangeOutcome.NOT_UNDERSTOOD)
                                ? DISCONNECT
                                : THROTTLE);
            }
        };
    }
}
