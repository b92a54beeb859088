package io.understudy.aaa.view;

/**
 * What the current rules say of a logged login, before any password or quota is checked.
 *
 * @param reason null if no rule rejects it
 * @param rule the row that rejects it; empty if none does
 */
public record ReplayOutcome(RuleEvaluation evaluation, LoginReason reason, String rule) {}
