package io.understudy.cli.keepalived;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Converts the virtual addresses of one node's configuration. */
final class Addresses {

    /**
     * The subnets that supply missing prefix lengths.
     *
     * @param given the nodes' subnets from the command line; addresses outside them are left out
     * @param local those of this host
     */
    record Subnets(List<ConfiguredAddress> given, List<ConfiguredAddress> local) {}

    private static final Set<String> OPTIONS_WITH_VALUE =
            Set.of("dev", "brd", "broadcast", "scope", "label", "peer", "preferred_lft");

    private final Subnets subnets;
    private final Report report;
    private final Set<IpAddress> seen = new HashSet<>();
    private final Map<Boolean, ConfiguredAddress> firstOfFamily = new HashMap<>();

    Addresses(Subnets subnets, Report report) {
        this.subnets = subnets;
        this.report = report;
    }

    List<ConfiguredAddress> of(Unit unit) {
        List<ConfiguredAddress> addresses = new ArrayList<>();
        for (Statement instance : unit.members()) {
            Optional<String> device = instance.take("interface").map(Statement::value);
            for (Statement entry :
                    instance.takeEntries("virtual_ipaddress", "virtual_ipaddress_excluded")) {
                convert(entry, entry.option("dev").or(() -> device)).ifPresent(addresses::add);
            }
        }
        return addresses;
    }

    private Optional<ConfiguredAddress> convert(Statement entry, Optional<String> device) {
        String[] parts = entry.keyword().split("/", 2);
        Optional<IpAddress> ip = IpAddress.parse(parts[0]);
        if (ip.isEmpty()) {
            return refuse(Reason.ADDRESS, entry);
        } else if (!subnets.given().isEmpty() && subnetOf(ip.get(), subnets.given()).isEmpty()) {
            return refuse(Reason.OUTSIDE, entry);
        }
        boolean hostOnly = parts.length == 1 || parts[1].equals(String.valueOf(ip.get().bits()));
        String prefix = hostOnly ? String.valueOf(prefix(ip.get(), entry)) : parts[1];
        Optional<ConfiguredAddress> address =
                ConfiguredAddress.parse(
                                parts[0] + "/" + prefix + device.map(d -> " dev " + d).orElse(""))
                        .filter(parsed -> parsed.whyNoHost().isEmpty());
        if (address.isEmpty()) {
            return refuse(Reason.ADDRESS, entry);
        } else if (!seen.add(ip.get())) {
            return refuse(Reason.DUPLICATE, entry);
        }
        ConfiguredAddress first =
                firstOfFamily.computeIfAbsent(ip.get().isV6(), v -> address.get());
        if (subnetOf(ip.get(), List.of(first)).isEmpty()) {
            report.add(Reason.SUBNETS, entry);
        }
        reportOptions(entry);
        return address;
    }

    /** keepalived needs no prefix length, but a group file needs that of the subnet. */
    private int prefix(IpAddress ip, Statement entry) {
        Optional<ConfiguredAddress> subnet =
                subnetOf(
                        ip,
                        Stream.concat(subnets.given().stream(), subnets.local().stream()).toList());
        int prefix = subnet.map(ConfiguredAddress::prefix).orElse(ip.isV6() ? 64 : 24);
        Reason reason = subnet.isPresent() ? Reason.PREFIX_FOUND : Reason.PREFIX_GUESSED;
        report.add(reason, entry.source(), ip + "/" + prefix);
        return prefix;
    }

    private static Optional<ConfiguredAddress> subnetOf(IpAddress ip, List<ConfiguredAddress> all) {
        return all.stream()
                .filter(subnet -> subnet.address().isV6() == ip.isV6())
                .filter(subnet -> subnet.address().sharesPrefix(ip, subnet.prefix()))
                .findFirst();
    }

    private void reportOptions(Statement entry) {
        List<String> words = entry.words();
        for (int i = 1; i < words.size(); i++) {
            String option = words.get(i);
            if (!option.equals("dev")) {
                boolean address = IpAddress.parse(option.split("/", 2)[0]).isPresent();
                report.add(
                        address ? Reason.ADDRESS : Reason.ADDRESS_OPTION, entry.source(), option);
            }
            i += OPTIONS_WITH_VALUE.contains(option) ? 1 : 0;
        }
    }

    private Optional<ConfiguredAddress> refuse(Reason reason, Statement entry) {
        report.add(reason, entry);
        return Optional.empty();
    }
}
