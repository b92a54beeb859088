package io.understudy.aaa.view;

import java.util.List;

/**
 * A logged login, to be evaluated with the current rules. What the log lacks is empty.
 *
 * @param at in ISO 8601
 * @param attributes as in {@link RuleEvaluation#request}; empty if they were not recorded
 */
public record ReplayRequest(
        String at,
        String user,
        String method,
        String station,
        String address,
        String port,
        List<String> attributes) {}
