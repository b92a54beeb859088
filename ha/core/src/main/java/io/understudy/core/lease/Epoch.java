package io.understudy.core.lease;

/**
 * The number of a tenure: each change of holder raises it, and nothing that keeps state obeys an
 * older one.
 *
 * @param value 0 before the first tenure, then rising
 */
public record Epoch(long value) implements Comparable<Epoch> {

    /** Before anybody served. */
    public static final Epoch NONE = new Epoch(0);

    /** Refuses negative numbers. */
    public Epoch {
        if (value < 0) {
            throw new IllegalArgumentException("epoch " + value + " is negative");
        }
    }

    /** Returns the epoch of the claim that follows this tenure. */
    public Epoch next() {
        return new Epoch(value + 1);
    }

    /** Returns the later of two epochs. */
    public static Epoch later(Epoch a, Epoch b) {
        return a.value >= b.value ? a : b;
    }

    /** Returns whether this epoch is older than {@code other}. */
    public boolean isBefore(Epoch other) {
        return value < other.value;
    }

    /** Written out for the reason given at {@link io.understudy.core.node.NodeName}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Epoch epoch && value == epoch.value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public int compareTo(Epoch other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
