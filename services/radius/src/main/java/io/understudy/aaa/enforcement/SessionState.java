package io.understudy.aaa.enforcement;

import io.understudy.aaa.policy.LoginTerms;
import java.util.stream.Collectors;

/**
 * The stored state of an open session.
 *
 * @param admitted whether the rules have ever admitted its accounting packet
 * @param quotas the limits at the last check, by which a change is noticed
 * @param requested in force once the device has confirmed the action
 * @param failures requests in a row that had no effect
 */
record SessionState(
        boolean admitted,
        String quotas,
        Grant granted,
        Grant requested,
        Action action,
        int failures) {

    /** The action in progress. Stored by name. */
    enum Action {
        NONE,
        DISCONNECT,
        CHANGE,
        /** The session would be disconnected or changed, but the site has not chosen that. */
        WITHHELD
    }

    SessionState settled(Grant grant) {
        return new SessionState(admitted, quotas, grant, grant, Action.NONE, 0);
    }

    SessionState pending(Action next, Grant wanted, int failed) {
        return new SessionState(admitted, quotas, granted, wanted, next, failed);
    }

    static String quotasOf(LoginTerms terms) {
        return terms.quotas().stream()
                .map(quota -> quota.type().attribute() + " " + quota.limit())
                .collect(Collectors.joining(" "));
    }
}
