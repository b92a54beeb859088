package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The set-up of RADIUS and EAP, typed word for word, with radtest and eapol_test as clients. */
@Tag("system")
@Tag("slow")
@Order(200)
@ExtendWith(GuidePairExtension.class)
class RadiusGuideIT {

    private static final String PEAP =
            """
            cat > peap.conf <<END
            network={
              key_mgmt=WPA-EAP
              eap=PEAP
              identity="alice"
              password="her password"
              phase2="auth=MSCHAPV2"
            }
            END
            eapol_test -c peap.conf -a 10.77.0.100 -s 'its long shared secret' -t 5 | tail -n 1""";

    private static final String ENABLE =
            "understudy service enable radius --address 10.77.0.100/24 --yes";
    private static final String SETTINGS = "understudy service settings radius ";
    private static final String OCCUPY =
            """
            systemd-run --unit occupant --service-type exec python3 -c "
            import signal, socket
            s = socket.socket(type=socket.SOCK_DGRAM); s.bind(('10.77.0.2', 1813)); signal.pause()"
            """;

    @Test
    void aUserLogsInByPapAndPeapOnBothNodes(GuidePair pair) throws Exception {
        BareHosts hosts = pair.hosts();
        Refusals refusals = new Refusals(hosts);
        // radtest looks up the name of its own host.
        hosts.type(BareHosts.CLIENT, "echo 10.77.0.4 client >> /etc/hosts");
        // In beta's own file system.
        hosts.type(Layout.BETA, "mv /usr/sbin/freeradius /usr/sbin/freeradius.absent");

        hosts.type(Layout.BETA, OCCUPY);
        pair.awaitOutput(Layout.BETA, "ss -Hlun sport 1813", "1813");
        refusals.expect(ENABLE, "UDP port 1813 is in use on beta (process python3");
        hosts.type(Layout.BETA, "systemctl stop occupant");

        pair.follow("services/radius/README.md", "Set up");
        String again = hosts.type(Layout.BETA, ENABLE + " --json");
        assertTrue(again.contains("\"changed\" : false"), again);

        refusals.expect(SETTINGS + "--set radius.auth-port=70000", "from 1 to 65535");
        refusals.expect(SETTINGS + "--set radius.peap=on", "FreeRADIUS is not installed on beta");
        hosts.type(Layout.BETA, "mv /usr/sbin/freeradius.absent /usr/sbin/freeradius");
        for (String node : Layout.NODES) {
            hosts.restoreUnit(node, "freeradius.service");
        }
        pair.follow("services/radius/eap.md", "PEAP, TTLS and TLS");
        String authority = hosts.type(Layout.ALPHA, "cat radius-ca.pem");
        hosts.type(BareHosts.CLIENT, "echo '%s' > radius-ca.pem".formatted(authority));
        pair.awaitOutput(BareHosts.CLIENT, PEAP, "^SUCCESS$");
        pair.switchOver("radius");
        pair.awaitOutput(BareHosts.CLIENT, PEAP, "^SUCCESS$");

        pair.awaitOutput(Layout.ALPHA, "understudy status", "alpha is in sync");
        hosts.type(Layout.ALPHA, "understudy failback radius --wait 60s");
        hosts.type(Layout.ALPHA, "understudy service disable radius --yes");
        assertEquals("", hosts.type(Layout.BETA, "ss -Hlun sport 1812").strip());
    }
}
