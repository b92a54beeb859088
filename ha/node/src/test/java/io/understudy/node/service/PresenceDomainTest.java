package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.instance.InstanceName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PresenceDomainTest {

    private static final String SERVICE =
            "{name: presence, kind: process, runs: both, start: "
                    + BundledCommand.of("presence")
                    + "}, ";
    private static final String DATABASE = ", databases: [{name: chat, engine: postgresql}]";

    private final GroupConfiguration first = group("campus", "alpha, beta", SERVICE, DATABASE);
    private final GroupConfiguration further = group("branch", "gamma", SERVICE, "");
    private final GroupConfiguration separate = group("lab", "delta, zeta", SERVICE, DATABASE);
    private final GroupConfiguration withoutService = group("store", "eta, theta", "", "");
    private final List<GroupConfiguration> cluster =
            List.of(further, first, separate, withoutService);

    private static GroupConfiguration group(
            String name, String nodes, String service, String database) {
        String text =
                """
                group: %s
                nodes: [%s]
                failover: %s
                instances: [{name: %1$s-chat, services: [%s{name: users, kind: users}]%s}]
                """
                        .formatted(
                                name,
                                nodes,
                                database.isEmpty() ? "manual" : "automatic",
                                service,
                                database);
        return YamlDocument.groups(text, ValidationContext.unknown()).orThrow().get(0);
    }

    @Test
    void aServiceWithoutADatabaseJoinsTheFirstWithOne() {
        PresenceDomain domain = PresenceDomain.of(cluster, further);

        assertEquals(List.of(first, further), domain.groups());
        assertEquals(domain, PresenceDomain.of(cluster, first));
        assertEquals(
                Optional.of(first.instances().get(0)),
                domain.databaseFor(InstanceName.of("branch-chat")));
        assertEquals(Optional.empty(), domain.databaseFor(InstanceName.of("campus-chat")));
        assertEquals(
                Map.of(
                        "UNDERSTUDY_PRESENCE_1_GROUP", "campus",
                        "UNDERSTUDY_PRESENCE_1_FAILOVER", "automatic",
                        "UNDERSTUDY_PRESENCE_1_NODES", "alpha@alpha.test,beta@beta.test",
                        "UNDERSTUDY_PRESENCE_2_GROUP", "branch",
                        "UNDERSTUDY_PRESENCE_2_FAILOVER", "manual",
                        "UNDERSTUDY_PRESENCE_2_NODES", "gamma@gamma.test"),
                domain.lines(node -> node + ".test"));
    }

    @Test
    void aGroupWithItsOwnDatabaseOrWithoutTheServiceStaysApart() {
        assertEquals(List.of(separate), PresenceDomain.of(cluster, separate).groups());
        assertEquals(List.of(withoutService), PresenceDomain.of(cluster, withoutService).groups());
    }
}
