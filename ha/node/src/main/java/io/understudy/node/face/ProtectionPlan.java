package io.understudy.node.face;

import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;

/**
 * What protecting an application would do.
 *
 * @param home the node whose data is kept
 * @param obstacles why it cannot be done; each {@code kind} names a field of the request, or is
 *     {@code protected} if nothing is left to do
 * @param document the resulting group file
 * @param profile the plan as a file, which can be edited and sent back
 * @param digest identifies this plan
 */
public record ProtectionPlan(
        String name,
        String home,
        String backup,
        List<PlanEntry> entries,
        List<PlanEntry> warnings,
        List<PlanEntry> obstacles,
        List<Sentence> notices,
        String document,
        String profile,
        String digest) {

    /**
     * A line of a plan.
     *
     * @param kind service, probe, database, files, compare, local, jobs or address
     */
    public record PlanEntry(String kind, String value, @EnglishInJson Phrase reason) {}
}
