package io.understudy.backup.archive;

import io.understudy.core.config.parse.Problem;
import io.understudy.text.Phrase;
import java.text.Normalizer;
import java.util.Optional;

/** A passphrase in normal form, so that a file and a form on any system give the same key. */
public final class Passphrase {

    private static final int MIN_CHARACTERS = 12;
    private static final int MAX_CHARACTERS = 1024;

    private final String text;

    private Passphrase(String text) {
        this.text = text;
    }

    /** Takes the first line without byte order mark and trailing blanks, in Unicode NFC. */
    public static Passphrase of(String typed) {
        String line = typed.replace("\uFEFF", "").lines().findFirst().orElse("").stripTrailing();
        return new Passphrase(Normalizer.normalize(line, Normalizer.Form.NFC));
    }

    /** Returns why it must not be used for a new archive; empty if it may. */
    public Optional<Problem> problem() {
        int length = text.codePointCount(0, text.length());
        return length >= MIN_CHARACTERS && length <= MAX_CHARACTERS
                ? Optional.empty()
                : Optional.of(
                        new Problem(
                                "passphrase",
                                Phrase.of("backup.passphrase-length", length),
                                Phrase.of(
                                        "backup.passphrase-limits",
                                        MIN_CHARACTERS,
                                        MAX_CHARACTERS)));
    }

    /** Returns the secret text. */
    public String reveal() {
        return text;
    }

    @Override
    public String toString() {
        return "Passphrase[hidden]";
    }
}
