package io.understudy.host.arbiter;

import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** Recognises MAC addresses that several devices use, each with a neighbour table of its own. */
final class SharedMacs {

    private static final Map<String, String> PREFIXES =
            Map.ofEntries(
                    Map.entry("00:00:5e:00:01", "VRRP, CARP"),
                    Map.entry("00:00:5e:00:02", "VRRP"),
                    Map.entry("00:0f:e2:ff", "H3C VRRP"),
                    Map.entry("00:00:0c:07:ac", "HSRP"),
                    Map.entry("00:00:0c:9f:f", "HSRP"),
                    Map.entry("00:05:73:a0:0", "HSRP"),
                    Map.entry("00:07:b4:0", "GLBP"),
                    Map.entry("00:09:0f:09", "FortiGate HA"),
                    Map.entry("00:1b:17:00", "Palo Alto HA"),
                    Map.entry("00:10:db:ff", "Juniper SRX"),
                    Map.entry("00:1c:7f:00", "Check Point ClusterXL"),
                    Map.entry("00:1c:73:00:00", "Arista VARP"),
                    Map.entry("44:38:39:ff", "Cumulus VRR"),
                    Map.entry("00:22:bd:f8:19:ff", "Cisco ACI"),
                    Map.entry("02:50:56:56:44:52", "VMware NSX"),
                    Map.entry("12:34:56:78:9a:bc", "Azure"),
                    Map.entry("42:01:", "Google Cloud"),
                    Map.entry("ee:ff:ff:ff:ff:ff", "Alibaba Cloud"),
                    Map.entry("fe:ee:", "Tencent Cloud"),
                    Map.entry("ee:ee:ee:ee:ee:ee", "Calico"));

    private SharedMacs() {}

    /** Returns the protocol or product that shares this address, written in lower case. */
    static Optional<String> owner(String mac) {
        if (HexFormat.fromHexDigits(mac, 0, 2) % 2 == 1) {
            return Optional.of("multicast");
        }
        return PREFIXES.entrySet().stream()
                .filter(prefix -> mac.startsWith(prefix.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
