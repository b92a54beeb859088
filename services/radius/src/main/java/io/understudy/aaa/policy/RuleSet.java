package io.understudy.aaa.policy;

import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * The compiled rows of one user or group.
 *
 * @param position its place in an imported {@code users} file, if it is an entry of one
 * @param checks all must hold for the set to apply
 * @param profiles the values of {@code User-Profile}
 * @param actions what the other rows do then
 * @param fallThrough whether later groups or entries apply too; empty if no row says
 * @param rejects whether it has {@code Auth-Type := Reject}
 * @param exactName the row {@code Exact-User-Name}
 * @param totp the row {@code TOTP-Required}
 * @param checkRows the source rows, for explanations
 */
record RuleSet(
        Kind kind,
        OptionalInt position,
        List<Check> checks,
        List<KnownPassword> passwords,
        List<String> profiles,
        List<Quota> quotas,
        List<Consumer<Evaluation>> actions,
        Optional<Boolean> fallThrough,
        boolean rejects,
        Optional<RuleSource> exactName,
        Optional<RuleSource> totp,
        List<AttributeRow> checkRows,
        List<AttributeRow> replyRows) {

    /** Whose rows they are. */
    enum Kind {
        USER,
        GROUP,
        /** A group that holds a user's entry of a {@code users} file. */
        NAMED_ENTRY,
        /** A group that holds a {@code DEFAULT} entry, and applies to every name. */
        DEFAULT_ENTRY,
        /** A {@code DEFAULT} entry that was imported without its position: an ordinary group. */
        UNORDERED_DEFAULT
    }

    /** Returns whether it is an entry of a {@code users} file. Those apply before all else. */
    boolean isEntry() {
        return position.isPresent();
    }

    Optional<Check> failedCheck(RuleRequest request) {
        for (Check check : checks) {
            if (!check.condition().test().test(request)) {
                request.trace().skipped(this, check);
                return Optional.of(check);
            }
        }
        return Optional.empty();
    }
}
