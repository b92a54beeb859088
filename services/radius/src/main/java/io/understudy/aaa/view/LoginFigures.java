package io.understudy.aaa.view;

import java.util.List;

/**
 * How logins went in the last 24 hours, and what there is.
 *
 * @param online sessions that last
 * @param users with rows of their own
 * @param refusals by reason, the most frequent first
 * @param nodes by the server that answered
 * @param readOnly whether no copy of the database takes changes now
 */
public record LoginFigures(
        long online,
        long users,
        long devices,
        long accepted,
        long refused,
        List<Refusals> refusals,
        List<Answered> nodes,
        boolean readOnly) {

    /**
     * Refusals for one reason.
     *
     * @param users how many different ones
     */
    public record Refusals(LoginReason reason, long times, long users) {}

    /** Answers of one server. */
    public record Answered(String node, long accepted, long refused) {}
}
