package io.understudy.testsupport;

import java.util.List;

/**
 * What a test class costs, with all the processes that it starts.
 *
 * @param waitingMillis the time in which they used less than a quarter of a core
 * @param servers app server starts
 * @param commands JVMs of the {@code understudy} command, without launchers and daemons
 * @param packages .deb and .rpm files that were built
 */
public record Cost(
        long millis,
        long cpuMillis,
        long waitingMillis,
        long servers,
        long commands,
        long packages) {

    public static final Cost NONE = new Cost(0, 0, 0, 0, 0, 0);

    /** Reads the six figures, whose times are in units of {@code unitMillis}. */
    public static Cost parse(List<String> figures, long unitMillis) {
        long[] n = figures.stream().mapToLong(Long::parseLong).toArray();
        return new Cost(n[0] * unitMillis, n[1] * unitMillis, n[2] * unitMillis, n[3], n[4], n[5]);
    }

    /** Returns the six figures, with the times rounded to units of {@code unitMillis}. */
    public List<Long> figures(double unitMillis) {
        return List.of(
                Math.round(millis / unitMillis),
                Math.round(cpuMillis / unitMillis),
                Math.round(waitingMillis / unitMillis),
                servers,
                commands,
                packages);
    }

    public Cost plus(Cost other) {
        return add(other, 1);
    }

    Cost minus(Cost other) {
        return add(other, -1);
    }

    private Cost add(Cost other, int sign) {
        return new Cost(
                millis + sign * other.millis,
                cpuMillis + sign * other.cpuMillis,
                waitingMillis + sign * other.waitingMillis,
                servers + sign * other.servers,
                commands + sign * other.commands,
                packages + sign * other.packages);
    }
}
