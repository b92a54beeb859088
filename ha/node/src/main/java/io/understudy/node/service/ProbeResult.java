package io.understudy.node.service;

import io.understudy.text.Phrase;

/**
 * What a probe found.
 *
 * @param problem one sentence; empty if there is nothing to report
 */
public record ProbeResult(Outcome outcome, Phrase problem) {

    private static final Phrase NONE = Phrase.plain("");

    /** The service works. */
    public static final ProbeResult GOOD = new ProbeResult(Outcome.GOOD, NONE);

    /** Whether the service works, and whether a restart may help if it does not. */
    public enum Outcome {
        /** It works. A problem, if there is one, is a warning. */
        GOOD,
        /** It says that it is not ready yet. A restart would only delay it. */
        NOT_READY,
        /** It says that it cannot work, for a reason that a restart does not remove. */
        BLOCKED,
        /** An operator or a package update has stopped it, without asking this node. */
        STOPPED,
        /** It does not work. */
        BAD
    }

    /** Returns whether there is something to report. */
    public boolean hasProblem() {
        return !problem.equals(NONE);
    }

    /** Returns whether the service works. */
    public boolean good() {
        return outcome == Outcome.GOOD;
    }

    /** The service does not work, because of {@code problem}. */
    public static ProbeResult bad(Phrase problem) {
        return new ProbeResult(Outcome.BAD, problem);
    }

    static ProbeResult of(Outcome outcome, Phrase problem) {
        return new ProbeResult(outcome, problem);
    }
}
