package io.understudy.node.instance;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.node.NodeName;
import io.understudy.node.service.PresenceDomain;
import io.understudy.storage.replica.DatabaseAccess;
import io.understudy.storage.replica.DatabaseReplica;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The content of the file that tells services on both nodes who serves, and where the databases
 * are.
 */
record StateVariables(
        Instances made,
        InstanceConfiguration configured,
        Optional<Member> partner,
        Collection<DatabaseReplica> engines,
        PresenceDomain domain) {

    Map<String, String> of(
            Optional<NodeName> active,
            Function<InstanceConfiguration, Optional<NodeName>> holderOf) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("UNDERSTUDY_ACTIVE", active.map(NodeName::value).orElse(""));
        lines.put("UNDERSTUDY_OTHER_NODE", partner.map(one -> one.name().value()).orElse(""));
        lines.put("UNDERSTUDY_OTHER_ADDRESS", partner.map(Member::address).orElse(""));
        lines.put(
                "UNDERSTUDY_OWN_ADDRESS",
                made.member(made.node().name()).map(Member::address).orElse(""));
        lines.put(
                "UNDERSTUDY_ADDRESSES",
                configured.virtualAddresses().stream()
                        .map(one -> one.address().toString())
                        .collect(Collectors.joining(",")));
        String server = active.flatMap(made::member).map(Member::address).orElse("");
        int number = 1;
        for (DatabaseReplica engine : engines) {
            DatabaseAccess own = engine.access();
            String prefix = "UNDERSTUDY_DATABASE_" + number++;
            lines.put(prefix + "_OWN", place(own.host(), own.port()));
            lines.put(prefix + "_WRITABLE", server.isEmpty() ? "" : place(server, own.port()));
        }
        lines.putAll(domain.lines(made::address));
        Optional<InstanceConfiguration> owner = domain.databaseFor(configured.name());
        owner.flatMap(holderOf)
                .ifPresent(
                        holder -> {
                            int port = owner.get().databases().get(0).port();
                            lines.put("UNDERSTUDY_PRESENCE_ACTIVE", holder.value());
                            lines.put(
                                    "UNDERSTUDY_DATABASE_1_WRITABLE",
                                    place(made.address(holder), port));
                        });
        return lines;
    }

    private static String place(String host, int port) {
        return IpAddress.beforePort(host) + ":" + port;
    }
}
