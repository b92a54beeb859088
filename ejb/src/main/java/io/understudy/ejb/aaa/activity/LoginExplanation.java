package io.understudy.ejb.aaa.activity;

import io.understudy.aaa.view.LoginReason;
import io.understudy.aaa.view.RuleEvaluation;

/**
 * The rules that an entry of the authentication log reached, and the one that decided.
 *
 * @param recorded whether the log has the request and the rules of that time
 * @param reason as logged; with {@code CURRENT}, why today's rules reject it, or null if they do
 *     not
 * @param rule the row that decided; empty if none did
 */
public record LoginExplanation(
        LoginEntry login,
        Basis basis,
        boolean recorded,
        RuleEvaluation evaluation,
        LoginReason reason,
        String rule) {

    /** Where the evaluation comes from. */
    public enum Basis {
        /** The server recorded it when it decided. */
        RECORDED,
        /** The login was evaluated again with today's rules, without passwords and quotas. */
        CURRENT,
        /** There is none: a home server decided, which cannot be asked again. */
        PROXIED
    }
}
