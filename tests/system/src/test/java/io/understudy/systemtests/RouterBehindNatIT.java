package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sessions on a router behind NAT follow the rules, also across a power loss. The client's host is
 * the NAT gateway. The router is a network namespace behind it, with radclient and a FreeRADIUS
 * that takes Disconnect-Requests.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(15)
class RouterBehindNatIT {

    private static final String NAT =
            """
            ip netns add router
            ip link add inside type veth peer name wan netns router
            ip address add 192.168.88.254/24 dev inside
            ip link set inside up
            ip -n router address add 192.168.88.1/24 dev wan
            ip -n router link set wan up
            ip -n router route add default via 192.168.88.254
            echo 1 > /proc/sys/net/ipv4/ip_forward
            nft add table ip gateway
            nft add chain ip gateway out '{ type nat hook postrouting priority 100; }'
            nft add chain ip gateway in '{ type nat hook prerouting priority -100; }'
            nft add rule ip gateway out ip saddr 192.168.88.1 masquerade
            nft add rule ip gateway in udp dport 1700 dnat to 192.168.88.1:3799
            """;

    private static final String START_LISTENER =
            "ip netns exec router freeradius -X -d router > router.log 2>&1 &\n";

    private BareHosts hosts;
    private GuidePair pair;

    @Test
    void usedUpRevokedAndBlockedAccountsGoOffline() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts booted = BareHosts.bootTwoServers()) {
            hosts = booted;
            QuickStart site = QuickStart.follow(hosts);
            pair = site.pair();
            hosts.type(
                    CLIENT,
                    NAT
                            + "mkdir router; cat > router/radiusd.conf <<'END'\n"
                            + VoucherIT.HOTSPOT_CONFIGURATION.formatted(
                                    "10.77.0.0/24", "'its long shared secret'", "192.168.88.1")
                            + "END\n");
            hosts.type(
                    ALPHA,
                    """
                    echo 'its long shared secret' | understudy radius clients add 10.77.0.4 --name router --coa-port 1700
                    understudy radius quotas set --group pass --quota Max-All-Octets=1GB
                    """);
            site.bringHome();
            account("alice", "Start", 0);

            // The router takes no request yet, so the second node has to send them again.
            List<String> before = endAccounts(ALPHA);
            hosts.server(ALPHA).losePower();
            hosts.type(CLIENT, START_LISTENER);
            awaitDisconnected(before);
            awaitDisconnected(endAccounts(Layout.BETA));
            assertFalse(hosts.type(CLIENT, "cat router.log").contains("alice"));
        }
    }

    /** Starts three sessions, and takes the right to each away. Returns their users. */
    private List<String> endAccounts(String node) throws IOException {
        String user = "staff-" + node;
        hosts.type(node, "echo 'her password' | understudy radius users add " + user);
        long batch =
                pair.request(
                                node,
                                "POST",
                                "aaa/voucher-batches",
                                "{\"plan\": \"pass\", \"count\": 2}")
                        .path("id")
                        .asLong();
        List<String> names =
                new ArrayList<>(
                        hosts.type(
                                        node,
                                        "understudy radius vouchers export "
                                                + batch
                                                + " | tail -n 2 | grep -o 'v[0-9]*-[0-9]*' | uniq")
                                .lines()
                                .toList());
        names.add(user);
        RadiusLogins.awaitAccepted(pair, user, Lab.VIRTUAL_4);
        names.forEach(name -> account(name, "Start", 0));
        account(names.get(0), "Interim-Update", 1_000_000_000);
        hosts.type(node, "understudy radius vouchers revoke " + batch + " " + names.get(1));
        hosts.type(node, "understudy radius users set " + user + " --blocked");
        return names;
    }

    private void account(String name, String type, long bytes) {
        String record =
                "User-Name=%1$s,Acct-Session-Id=%1$s,NAS-IP-Address=192.168.88.1,Acct-Status-Type=%2$s,Acct-Output-Octets=%3$d"
                        .formatted(name, type, bytes);
        hosts.type(
                CLIENT,
                "echo "
                        + record
                        + " | ip netns exec router radclient -r 15 -t 1 "
                        + Lab.VIRTUAL_4
                        + " acct 'its long shared secret'");
    }

    private void awaitDisconnected(List<String> names) {
        for (String name : names) {
            pair.awaitOutput(
                    CLIENT,
                    "cat router.log",
                    "(?s)(\\(\\d+\\)) +Acct-Session-Id = \""
                            + name
                            + "\".*\\1 Sent Disconnect-ACK");
        }
    }
}
