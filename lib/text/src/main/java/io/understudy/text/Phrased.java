package io.understudy.text;

/**
 * Something that describes itself by a coded message. As an argument of a phrase, it stays
 * translatable.
 */
public interface Phrased {
    Phrase phrase();
}
