package io.understudy.testsupport;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** One figure of a benchmark, measured in turns with a peer. */
public final class BenchmarkComparison {

    /** How often each side is measured. */
    public static final int RUNS = 5;

    private final String figure;
    private final String peer;
    private final List<Double> ours = new ArrayList<>();
    private final List<Double> theirs = new ArrayList<>();

    /** Takes the name of the figure, with its unit, and the name of the peer. */
    public BenchmarkComparison(String figure, String peer) {
        this.figure = figure;
        this.peer = peer;
    }

    /** Adds one run of each side. */
    public void add(double ourValue, double peerValue) {
        ours.add(ourValue);
        theirs.add(peerValue);
    }

    /** Returns both medians and their ratio. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s, median of %d: Understudy %.1f; %s %.1f; ratio %.2f",
                figure,
                ours.size(),
                median(ours),
                peer,
                median(theirs),
                median(ours) / median(theirs));
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
