package io.understudy.os.process;

import io.understudy.text.Phrase;
import java.io.IOException;

/**
 * Something outside failed, and a person is told why in their language; the message is in English.
 */
public final class PhrasedException extends IOException {

    private static final long serialVersionUID = 1L;

    private final transient Phrase phrase;

    public PhrasedException(Phrase phrase) {
        super(phrase.toString());
        this.phrase = phrase;
    }

    /** Returns why something failed: in its own phrase if it has one, else as its message says. */
    public static Phrase of(IOException failed) {
        return failed instanceof PhrasedException phrased && phrased.phrase != null
                ? phrased.phrase
                : Phrase.plain(String.valueOf(failed.getMessage()));
    }
}
