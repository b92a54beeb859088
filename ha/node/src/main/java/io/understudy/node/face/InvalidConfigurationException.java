package io.understudy.node.face;

import io.understudy.core.config.parse.Problem;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Phrase;
import java.util.List;

/**
 * A document breaks rules; nothing was changed. Checked, so that an EJB container passes it on as
 * it is.
 */
public final class InvalidConfigurationException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient List<Problem> problems;
    private final transient List<Sentence> notices;

    /**
     * @param problems everything that is wrong, at least one
     */
    public InvalidConfigurationException(List<Problem> problems) {
        this(problems, List.of());
    }

    public InvalidConfigurationException(List<Problem> problems, List<Sentence> notices) {
        super(summary(problems).toString());
        this.problems = List.copyOf(problems);
        this.notices = List.copyOf(notices);
    }

    /** Returns what the checks have found besides the problems. */
    public List<Sentence> notices() {
        return notices;
    }

    /** Returns everything that is wrong, in the order of the document. */
    public List<Problem> problems() {
        return problems;
    }

    /** Returns the first problem, and how many more there are. */
    public Phrase summary() {
        return summary(problems);
    }

    private static Phrase summary(List<Problem> problems) {
        Problem first = problems.get(0);
        Object where = first.field().isEmpty() ? Phrase.of("the-document") : first.field();
        return problems.size() == 1
                ? Phrase.of("invalid", where, first.problem())
                : Phrase.of("invalid-and-more", where, first.problem(), problems.size() - 1);
    }
}
