package io.understudy.core.lease;

/**
 * Orders all lists that a node ever sends.
 *
 * @param life the run of its process: later ones have higher numbers
 * @param number rises by one with each list of a life
 */
public record ListNumber(long life, long number) implements Comparable<ListNumber> {

    /** Before the first list. */
    public static final ListNumber NONE = new ListNumber(0, 0);

    /** Returns whether this list was made after {@code other}. */
    public boolean isAfter(ListNumber other) {
        return compareTo(other) > 0;
    }

    /** Returns the later of two numbers. */
    public static ListNumber later(ListNumber a, ListNumber b) {
        return a.isAfter(b) ? a : b;
    }

    @Override
    public int compareTo(ListNumber other) {
        int lives = Long.compare(life, other.life);
        return lives != 0 ? lives : Long.compare(number, other.number);
    }
}
