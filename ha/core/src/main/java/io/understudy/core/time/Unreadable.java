package io.understudy.core.time;

import io.understudy.text.Phrase;

/** A text is no schedule; never leaves this package. */
final class Unreadable extends Exception {

    private static final long serialVersionUID = 1L;

    private final Schedule.Fault fault;

    /**
     * @param problem what is wrong, to be read after the text
     * @param mend what to write instead
     */
    Unreadable(Phrase problem, Phrase mend) {
        super(problem + ": " + mend);
        this.fault = new Schedule.Fault(problem, mend);
    }

    Schedule.Fault fault() {
        return fault;
    }
}
