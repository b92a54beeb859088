package io.understudy.cli.publish;

import io.understudy.core.config.address.IpAddress;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A routing daemon's configuration that announces the routed addresses to one BGP neighbour, and
 * nothing else. It learns no routes. The hold time is below the lease of {@code timers: wan}, so a
 * dead host's route is gone before the other node takes over.
 *
 * @param addresses of the neighbour's address family
 */
record RouterConfiguration(
        List<IpAddress> addresses,
        IpAddress routerId,
        long localAs,
        IpAddress neighbor,
        long neighborAs) {

    String bird() {
        return """
        # Announces Understudy's routed addresses while this host has them.
        router id %1$s;
        log syslog all;

        protocol device { }
        protocol direct { %2$s; }

        protocol bgp understudy {
          local as %3$d;
          neighbor %4$s as %5$d;
          hold time 6;
          keepalive time 1;
          connect delay time 1;
          connect retry time 5;
          error wait time 1, 10;
          graceful restart off;
          %2$s {
            import none;
            export where net ~ [ %6$s ];
            next hop self;
          };
        }
        """
                .formatted(
                        routerId,
                        family(),
                        localAs,
                        neighbor,
                        neighborAs,
                        addresses.stream()
                                .map(RouterConfiguration::prefix)
                                .collect(Collectors.joining(", ")));
    }

    String frr() {
        String ip = neighbor.isV6() ? "ipv6" : "ip";
        String permits =
                addresses.stream()
                        .map(address -> ip + " prefix-list understudy permit " + prefix(address))
                        .collect(Collectors.joining("\n"));
        return """
        ! Announces Understudy's routed addresses while this host has them.
        frr defaults traditional
        log syslog informational
        %7$s
        route-map understudy permit 10
         match %6$s address prefix-list understudy
        route-map understudy-nothing deny 10
        router bgp %3$d
         bgp router-id %1$s
         no bgp default ipv4-unicast
         bgp graceful-restart-disable
         neighbor %4$s remote-as %5$d
         neighbor %4$s timers 1 6
         neighbor %4$s timers connect 5
         address-family %2$s unicast
          redistribute connected route-map understudy
          neighbor %4$s activate
          neighbor %4$s route-map understudy out
          neighbor %4$s route-map understudy-nothing in
         exit-address-family
        """
                .formatted(routerId, family(), localAs, neighbor, neighborAs, ip, permits);
    }

    private String family() {
        return neighbor.isV6() ? "ipv6" : "ipv4";
    }

    private static String prefix(IpAddress address) {
        return address + "/" + address.bits();
    }
}
