package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows docs/install/https.md with Debian's nginx and HAProxy. */
@Tag("system")
@Tag("slow")
@Order(290)
@ExtendWith(GuidePairExtension.class)
class ReverseProxyGuideIT {

    private static final String PAGE = "install/https.md";
    private static final String PROXY = BareHosts.CLIENT;

    /** The witness's host is the user's computer. */
    private static final String BROWSER = Layout.WITNESS;

    private static final String CURL =
            "curl -sS --fail-with-body --max-time 50 --cacert public.pem -b cookies -c cookies"
                    + " --resolve ha.example.com:443:10.77.0.4 -H 'Content-Type: application/json'"
                    + " -H 'X-Forwarded-For: 192.0.2.1' https://ha.example.com/api/v1/";

    private static final String CERTIFICATE =
            """
            pem=/etc/ssl/private/ha.example.com.pem
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ha.example.com \\
                -addext subjectAltName=DNS:ha.example.com -keyout $pem -out public.pem
            cat public.pem >> $pem
            scp public.pem root@10.77.0.3:
            """;

    private static final String START_NGINX =
            """
            echo 'pid /run/proxy.pid; events {} http { include /etc/proxy.nginx; }' > /etc/proxy.conf
            nginx -c /etc/proxy.conf""";

    private static final String START_HAPROXY =
            "haproxy -D -p /run/proxy.pid -f /etc/proxy.haproxy";

    @Test
    void aUserSignsInThroughBothProxiesAndStaysSignedInWhenANodeStops(GuidePair pair)
            throws Exception {
        BareHosts hosts = pair.hosts();
        pair.follow(PAGE, "Behind a reverse proxy");
        for (String node : Layout.NODES) {
            hosts.type(node, "systemctl restart understudy-node");
        }
        pair.awaitOutput(
                Layout.ALPHA,
                "echo 'a long password' | understudy access users add proxied administrator;"
                        + " understudy access users list",
                "(?m)^\\s*proxied");
        hosts.type(PROXY, CERTIFICATE);
        pair.follow(PAGE, "Configure the proxy");

        startProxy(pair, "nginx", START_NGINX);
        signInAndCheckAudit(pair);
        stopProxy(pair);
        startProxy(pair, "haproxy", START_HAPROXY);
        String session = signInAndCheckAudit(pair);

        hosts.type(Layout.ALPHA, "systemctl stop understudy-node");
        pair.awaitOutput(BROWSER, CURL + "cluster" + session, "\"node\":\"beta\"");
        stopProxy(pair);
        startProxy(pair, "nginx", START_NGINX);
        assertEquals("beta", get(pair, "cluster" + session).path("node").asText());
        stopProxy(pair);
        hosts.type(Layout.ALPHA, "systemctl start understudy-node");
    }

    private static void startProxy(GuidePair pair, String kind, String command) throws Exception {
        String block =
                Pattern.compile("(?s)```" + kind + "\n(.*?)```")
                        .matcher(pair.hosts().page(PAGE))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        pair.hosts().type(PROXY, "cat > /etc/proxy." + kind + " <<'END'\n" + block + "END\n");
        pair.hosts().type(PROXY, command + " </dev/null >proxy.log 2>&1 || ! cat proxy.log");
        pair.awaitOutput(
                BROWSER, CURL + "session/ways", "\"publicUrl\":\"https://ha.example.com/\"");
    }

    private static void stopProxy(GuidePair pair) {
        pair.hosts().type(PROXY, "kill $(cat /run/proxy.pid)");
        pair.awaitOutput(PROXY, "ss -Hltn 'sport = 443' | wc -l", "^0$");
    }

    /** Returns the options with which curl continues the session. */
    private static String signInAndCheckAudit(GuidePair pair) throws Exception {
        JsonNode signedIn =
                get(pair, "session -d '{\"name\":\"proxied\",\"password\":\"a long password\"}'");
        String session = " -H 'X-Session: " + signedIn.path("half").asText() + "'";

        String audit = get(pair, "'audit?who=proxied&limit=1'" + session).toString();
        assertTrue(audit.contains("\"from\":\"10.77.0.3\""), audit);

        // A proxy that buffers would hold the events back until the stream ends.
        pair.awaitOutput(
                BROWSER,
                CURL
                        + "'events/stream?after=0' --no-buffer --max-time 2"
                        + session
                        + " | head -n 9",
                "(?m)^data:");
        return session;
    }

    private static JsonNode get(GuidePair pair, String pathAndOptions) throws Exception {
        return new JsonMapper().readTree(pair.hosts().type(BROWSER, CURL + pathAndOptions));
    }
}
