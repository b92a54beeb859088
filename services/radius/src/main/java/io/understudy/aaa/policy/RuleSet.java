package io.understudy.aaa.policy;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * All rows of one user or one group.
 *
 * @param passwords any of them opens
 * @param open whether no password is asked for ({@code Auth-Type := Accept}), with its row
 * @param closed the row that refuses everybody ({@code Auth-Type := Reject}, or one that cannot be
 *     applied), and why
 * @param end when it ceases to hold
 * @param times when logins are allowed
 * @param limit how many sessions at once
 * @param commands what an administrator may type on devices; the first that fits counts
 * @param fallThrough whether the groups behind count too; empty if no row says
 */
record RuleSet(
        String name,
        List<KnownPassword> passwords,
        Optional<String> open,
        Optional<Closed> closed,
        Optional<End> end,
        Optional<Times> times,
        List<Check> checks,
        List<Told> told,
        Optional<SessionLimit> limit,
        List<CommandRule> commands,
        Optional<Boolean> fallThrough) {

    /** Why nobody is let in. */
    record Closed(String rule, String why) {}

    /** When logins are allowed. */
    record Times(String rule, LoginTimes when, ZoneId zone) {}

    /** When a right ends. */
    record End(String rule, Instant at) {}
}
