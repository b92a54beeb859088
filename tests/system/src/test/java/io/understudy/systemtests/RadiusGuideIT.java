package io.understudy.systemtests;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** docs/radius.md, typed word for word, with radtest and eapol_test as clients. */
@Tag("system")
@Tag("full")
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
            eapol_test -c peap.conf -a 10.77.0.100 -s 'its secret' -t 5 | tail -n 1""";

    /** The site's own certificate, which the page asks for. */
    private static final String CERTIFICATE =
            """
            cd /etc/understudy
            umask 077
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=radius.example.org \\
                -keyout radius.key.pem -out radius.pem
            scp -p radius.pem radius.key.pem root@10.77.0.2:/etc/understudy/
            """;

    @Test
    void aUserLogsInByPapAndPeapOnBothNodes(GuidePair pair) throws Exception {
        BareHosts hosts = pair.hosts();
        // radtest looks up the name of its own host.
        hosts.type(BareHosts.CLIENT, "echo 10.77.0.4 client >> /etc/hosts");
        pair.follow(
                "radius.md",
                "Set up",
                (host, lines) -> {
                    if (lines.contains("radtest ")) {
                        // The new user takes effect within a second.
                        pair.awaitOutput(host, lines, "Received Access-Accept");
                    } else {
                        hosts.type(host, lines);
                    }
                    if (lines.contains("understudy apply ")) {
                        pair.awaitReady("radius");
                        pair.awaitService("aaa/users");
                    }
                });

        hosts.type(Layout.ALPHA, CERTIFICATE);
        for (String node : Layout.NODES) {
            hosts.restoreUnit(node, "freeradius.service");
        }
        pair.follow("radius.md", "PEAP, TTLS and TLS");
        pair.awaitOutput(BareHosts.CLIENT, PEAP, "^SUCCESS$");

        pair.switchOver("radius");
        pair.awaitOutput(BareHosts.CLIENT, PEAP, "^SUCCESS$");
    }
}
