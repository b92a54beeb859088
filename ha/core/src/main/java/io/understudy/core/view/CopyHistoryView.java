package io.understudy.core.view;

import java.util.List;

/**
 * The history of an instance's copies, as both nodes know it: the body of {@code GET
 * /api/v1/instances/NAME/copies/history}.
 *
 * @param instance of which instance
 * @param node who answers
 * @param silent the other node, if it was asked and did not answer: its part is missing
 * @param sets what is kept, newest first; a set that both nodes keep is there twice. Without the
 *     rows of their tables
 * @param runs that each node began, newest first
 */
public record CopyHistoryView(
        String instance,
        String node,
        List<String> silent,
        List<CopySetView> sets,
        List<CopyRunView> runs) {}
