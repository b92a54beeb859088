package io.understudy.core.config.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A service of an instance.
 *
 * @param name unique in its instance
 * @param kind how it is run
 * @param runBy the systemd unit ({@code web.service}) or the agent ({@code ocf:PROVIDER:TYPE});
 *     empty for the other kinds
 * @param parameters of the agent; empty for the other kinds
 * @param start the command, without a shell; only for {@link ServiceKind#PROCESS}
 * @param stop the stop command; if empty, SIGTERM and after the stop timeout SIGKILL
 * @param environment added to the environment of its commands or its container
 * @param probe the health check, in addition to that of its kind
 * @param interval the time between health checks
 * @param critical whether its failure causes a failover
 * @param delay how long it may be down before a failover; may be zero
 * @param restarts restart attempts within the delay before it counts as failed
 * @param after the services that must be healthy before it starts, and stop after it; if absent,
 *     the previous one in the list
 * @param mode when it is started
 * @param manualStop what happens when it is stopped manually
 * @param runs the nodes on which it runs
 * @param container only for {@link ServiceKind#CONTAINER}
 */
public record ServiceConfiguration(
        String name,
        ServiceKind kind,
        Optional<String> runBy,
        Map<String, String> parameters,
        List<String> start,
        List<String> stop,
        Map<String, String> environment,
        Probe probe,
        Optional<Duration> interval,
        boolean critical,
        Duration delay,
        int restarts,
        Optional<List<String>> after,
        StartMode mode,
        ManualStop manualStop,
        RunsOn runs,
        Optional<ContainerConfiguration> container) {

    public ServiceConfiguration {
        parameters = Map.copyOf(parameters);
        start = List.copyOf(start);
        stop = List.copyOf(stop);
        environment = Map.copyOf(environment);
        after = after.map(List::copyOf);
    }

    /**
     * Returns whether a service started with {@code other} can adopt this configuration without a
     * restart. A different stop command needs one.
     */
    public boolean runsLike(ServiceConfiguration other) {
        return ServiceKeys.forStart(this).equals(ServiceKeys.forStart(other));
    }
}
