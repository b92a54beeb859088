package io.understudy.aaa.view;

import java.util.List;

/**
 * How the rules were applied to a request. The login log stores it as JSON.
 *
 * @param request its attributes, such as {@code NAS-Port = 4}, without credentials and secrets
 * @param shortened whether steps or rows were left out because there are too many
 */
public record RuleEvaluation(List<String> request, List<RuleStep> steps, boolean shortened) {}
