package io.understudy.core.peer;

/** How a member was lost that is not heard, as far as that is known. */
public enum Loss {
    /** Its server hung, was ended by the guard beside it, and is being started again. */
    HUNG,
    /** Its server ended and is being started again, by the guard beside it or by a person. */
    RESTARTING,
    /** The same for so long that it does not come back by itself. */
    LATE,
    /** Its host answers, and nothing of Understudy runs there. */
    ENDED,
    /** Its host answers, and its server runs there and says nothing. */
    HANGING,
    /** Its host does not answer: it is off, or the network to it is cut. */
    SILENT;

    /** Returns whether the member is not about to be heard by itself. */
    public boolean isAway() {
        return this == LATE || this == ENDED || this == SILENT;
    }
}
