package io.understudy.cli.keepalived;

import io.understudy.cli.keepalived.Addresses.Subnets;
import io.understudy.cli.keepalived.Probes.Probe;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A {@link Unit} as one node configures it, converted to the parts of an instance. */
record VrrpService(
        Unit unit,
        List<ConfiguredAddress> addresses,
        List<Probe> probes,
        Map<String, Object> hooks) {

    /** Converts one node's configuration, and reports every statement that it does not use. */
    static List<VrrpService> all(Statement root, Subnets subnets, Report report) {
        List<String> user =
                root.takeAll("global_defs").stream()
                        .flatMap(global -> global.take("script_user").stream())
                        .flatMap(line -> line.words().stream().skip(1))
                        .toList();
        Addresses addresses = new Addresses(subnets, report);
        Probes probes = new Probes(root, user, report);
        Hooks hooks = new Hooks(user, report);
        List<VrrpService> services = new ArrayList<>();
        for (Unit unit : Unit.all(root, report)) {
            List<ConfiguredAddress> converted = addresses.of(unit);
            unit.members().forEach(VrrpService::markElectionSettings);
            if (converted.isEmpty()) {
                report.add(Reason.NO_ADDRESS, unit.head());
            } else {
                services.add(new VrrpService(unit, converted, probes.of(unit), hooks.of(unit)));
            }
        }
        root.unused().forEach(unused -> report.add(Reason.ofUnused(unused.keyword()), unused));
        return services;
    }

    /** {@link GroupBuilder} reads these, once it has both nodes' configurations. */
    private static void markElectionSettings(Statement instance) {
        instance.takeAll(
                "state", "priority", "preempt", "nopreempt", "preempt_delay", "virtual_router_id");
    }

    Set<IpAddress> ips() {
        return addresses.stream().map(ConfiguredAddress::address).collect(Collectors.toSet());
    }

    Optional<String> device(IpAddress ip) {
        return addresses.stream()
                .filter(address -> address.address().equals(ip))
                .findFirst()
                .flatMap(ConfiguredAddress::device);
    }
}
