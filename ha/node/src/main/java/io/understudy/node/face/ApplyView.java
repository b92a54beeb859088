package io.understudy.node.face;

import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Messages;
import java.util.ArrayList;
import java.util.List;

/**
 * What an apply did, or would do.
 *
 * @param version the version in force after it (of a dry run: still in force)
 * @param applied false for a dry run and where nothing differed
 * @param differences one line each, for people; empty: nothing differed
 * @param notices what an operator should know though nothing is wrong
 * @param interrupts of a dry run: whether something that runs would be stopped by it
 * @param commands of a dry run: whether it changes more than timers, modes and descriptions
 */
public record ApplyView(
        String version,
        boolean applied,
        List<String> differences,
        List<Sentence> notices,
        boolean interrupts,
        boolean commands) {

    /** Copies the lists. */
    public ApplyView {
        differences = List.copyOf(differences);
        notices = List.copyOf(notices);
    }

    /** One that stops nothing. */
    public ApplyView(
            String version, boolean applied, List<String> differences, List<Sentence> notices) {
        this(version, applied, differences, notices, false, false);
    }

    /** Returns the same whose differences end with the notices, each after an exclamation mark. */
    public ApplyView told(Messages words) {
        List<String> lines = new ArrayList<>(differences);
        notices.forEach(n -> lines.add("! " + words.text(n.key(), n.values())));
        return new ApplyView(version, applied, lines, notices, interrupts, commands);
    }
}
