package io.understudy.devices.intent;

/**
 * A password, a key or a community: in commands and packets as it is, in everything that people or
 * logs see as dots.
 *
 * @param word never null; empty for none
 */
public record HiddenWord(String word) {

    /** Dots, to be shown in its place. */
    public static final String SHOWN = "••••••";

    /** No secret. */
    public static final HiddenWord NONE = new HiddenWord("");

    /** Returns whether there is one. */
    public boolean isThere() {
        return !word.isEmpty();
    }

    /** Returns a text without this word. */
    public String hideIn(String text) {
        return isThere() ? text.replace(word, SHOWN) : text;
    }

    @Override
    public String toString() {
        return isThere() ? SHOWN : "";
    }
}
