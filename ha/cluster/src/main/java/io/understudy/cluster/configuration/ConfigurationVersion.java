package io.understudy.cluster.configuration;

import java.util.Comparator;

/**
 * Which configuration it is, written {@code epoch.revision}.
 *
 * @param epoch the proposal's, unique in the cluster
 * @param revision counts the configurations, from 1
 */
public record ConfigurationVersion(long epoch, long revision)
        implements Comparable<ConfigurationVersion> {

    private static final Comparator<ConfigurationVersion> ORDER =
            Comparator.comparingLong(ConfigurationVersion::revision)
                    .thenComparingLong(ConfigurationVersion::epoch);

    /** The later configuration is the greater one. */
    @Override
    public int compareTo(ConfigurationVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return epoch + "." + revision;
    }
}
