package io.understudy.core.testing;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.PlainHttp;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.config.node.ProxySettings;
import io.understudy.core.config.service.ManualStop;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.config.service.StartMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Settings.Data;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Configurations for tests, in which all is as usual that a test does not say. */
public final class Configured {

    private Configured() {}

    /** For a member whose plain HTTP takes the token from any host. */
    public static NodeConfiguration node(
            NodeName name,
            Role role,
            String address,
            Optional<String> directAddress,
            String clusterName,
            List<Member> members,
            List<NodeName> voters,
            int clusterPort,
            String secretFile,
            int httpPort,
            int httpsPort,
            String dataDirectory,
            int eventDays,
            Optional<String> postgresqlDirectory) {
        return new NodeConfiguration(
                name,
                role,
                address,
                directAddress,
                clusterName,
                members,
                voters,
                clusterPort,
                secretFile,
                httpPort,
                httpsPort,
                dataDirectory,
                eventDays,
                postgresqlDirectory,
                PlainHttp.TOKEN,
                Optional.empty(),
                ProxySettings.NONE,
                true);
    }

    /**
     * For a cluster whose members all vote, with events kept for {@link
     * NodeConfiguration#EVENT_DAYS}.
     */
    public static NodeConfiguration node(
            NodeName name,
            Role role,
            String address,
            Optional<String> directAddress,
            String clusterName,
            List<Member> members,
            int clusterPort,
            String secretFile,
            int httpPort,
            int httpsPort,
            String dataDirectory) {
        return node(
                name,
                role,
                address,
                directAddress,
                clusterName,
                members,
                members.stream().map(Member::name).toList(),
                clusterPort,
                secretFile,
                httpPort,
                httpsPort,
                dataDirectory,
                NodeConfiguration.EVENT_DAYS,
                Optional.empty());
    }

    /** One whose ports nobody guards, without hooks and cold databases. */
    public static InstanceConfiguration instance(
            InstanceName name,
            NodeName home,
            NodeName backup,
            List<String> addresses,
            List<ServiceConfiguration> services,
            List<DatabaseConfiguration> databases) {
        return new InstanceConfiguration(
                name,
                home,
                backup,
                addresses,
                services,
                databases,
                List.of(),
                List.of(),
                Optional.empty(),
                List.of());
    }

    /** A service of kind process or probe, started with its instance, after the one before. */
    public static ServiceConfiguration service(
            String name,
            ServiceKind kind,
            List<String> start,
            List<String> stop,
            Map<String, String> environment,
            Probe probe,
            boolean critical,
            Duration delay,
            int restarts) {
        return new ServiceConfiguration(
                name,
                kind,
                Optional.empty(),
                Map.of(),
                start,
                stop,
                environment,
                probe,
                Optional.empty(),
                critical,
                delay,
                restarts,
                Optional.empty(),
                StartMode.AUTOMATIC,
                ManualStop.STAY,
                RunsOn.ACTIVE,
                Optional.empty());
    }

    /** The same with the policy to stop where no majority answers. */
    public static Settings settings(
            NodeName self,
            InstanceName instance,
            NodeName home,
            NodeName backup,
            Timers timers,
            boolean automaticFailover,
            boolean automaticFallback,
            Data data) {
        return new Settings(
                self,
                instance,
                home,
                backup,
                timers,
                automaticFailover,
                automaticFallback,
                data,
                false);
    }
}
