package io.understudy.node.publish;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.publish.Publication;
import io.understudy.node.hook.HookRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Creates the publishers that an instance's configuration asks for on this node.
 *
 * @param threads run their calls, so that a server that hangs delays no failover
 */
public record Publishers(NodeConfiguration node, HookRunner hooks, Executor threads) {

    List<Publisher> of(InstanceConfiguration instance) {
        Publication publish = instance.publish();
        List<Publisher> all = new ArrayList<>();
        publish.routed()
                .filter(Publication.Routed::checkBgp)
                .ifPresent(routed -> all.add(new RoutePublisher(routed.addresses())));
        publish.dns().ifPresent(dns -> all.addAll(of(instance, dns)));
        publish.hook().ifPresent(hook -> all.add(new HookPublisher(instance, hook, hooks)));
        return all;
    }

    /** One for each server, so that a server that is away does not delay the others. */
    private List<DnsPublisher> of(InstanceConfiguration instance, Publication.Dns dns) {
        List<IpAddress> own = List.of(IpAddress.parse(node.address()).orElseThrow());
        List<IpAddress> targets = dns.targets().getOrDefault(node.name(), own);
        return dns.servers().stream()
                .map(
                        server ->
                                new DnsPublisher(
                                        new NameServer(dns, server),
                                        node.clusterName(),
                                        instance.name(),
                                        targets))
                .toList();
    }
}
