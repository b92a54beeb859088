package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up a cluster, destroys all its hosts, and restores it on new ones with other addresses. The
 * standby is restored first, so the home node must be seeded from it.
 */
@Tag("system")
@Tag("slow")
@Order(19)
class FireDrillIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String ALPHA = Layout.ALPHA;
    private static final String BETA = Layout.BETA;
    private static final String CLIENT = BareHosts.CLIENT;
    private static final List<String> MEMBERS = List.of(ALPHA, BETA, Layout.WITNESS);
    private static final String ARCHIVE = " site.backup --passphrase-file passphrase";
    private static final String PASSPHRASE = "机房失火之后 still readable";

    /** One service runs from a properties file, and one from the replicated settings. */
    private static final String SERVICES =
            """
            cd /etc/understudy
            (umask 077; head -c 32 /dev/urandom | base64 > licences.key)
            echo licences.key-file=licences.key > licences.properties
            scp -p licences.* root@10.77.0.2:/etc/understudy/
            cat > campus.yaml <<END
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: licences
                addresses: ["10.77.0.101/24"]
                services:
                  - name: licences
                    kind: process
                    runs: both
                    start: ["understudy", "licences", "--config", "$PWD/licences.properties"]
                databases:
                  - { name: licences, engine: postgresql, protection: synchronous, port: 5440 }
            END
            understudy config apply -f campus.yaml
            """;

    /** What survives the fire: the archive, and what clients and products have. */
    @TempDir private Path offSite;

    @Test
    void aClusterIsRebuiltOnNewHostsFromItsBackup() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (GuidePair pair = PreparedHosts.withWitness()) {
            populate(pair);
            backUp(pair.hosts());
        }
        try (BareHosts hosts = BareHosts.make()) {
            hosts.install();
            restore(hosts);
            checkClients(hosts);
            checkAdministration(hosts);
            checkSwitchover(hosts);
        }
    }

    private void populate(GuidePair pair) throws IOException {
        BareHosts hosts = pair.hosts();
        hosts.type(ALPHA, SERVICES);
        pair.awaitService("licences/address");
        awaitProtected(hosts, "licences");
        hosts.type(ALPHA, "understudy service enable radius --address 10.77.0.100/24 --yes");
        pair.awaitService("aaa/users");
        pair.request(
                ALPHA,
                "POST",
                "aaa/devices",
                "{\"address\": \"10.77.0.0/24\", \"name\": \"floor-2\", \"secret\": \"its long shared secret\"}");
        pair.request(
                BETA, "POST", "aaa/users", "{\"name\": \"alice\", \"password\": \"her password\"}");
        hosts.type(
                ALPHA,
                "echo 'the old password of Ann' | understudy access users add ann administrator");
        String token =
                new JsonMapper()
                        .readTree(
                                hosts.type(
                                        ALPHA,
                                        "understudy access tokens add monitor administrator --json"))
                        .path("token")
                        .asText();
        Files.writeString(offSite.resolve("api-token"), token);
        Files.copy(hosts.data(ALPHA).resolve("access/authority.pem"), offSite.resolve("ca.pem"));
        registerProduct(pair);
        // The node that writes the archive has to fetch this database from the other.
        moveTo(hosts, "licences", BETA);
    }

    private void registerProduct(GuidePair pair) throws IOException {
        String account =
                pair.request(ALPHA, "POST", "licences/accounts", "{\"name\": \"campus\"}")
                        .at("/account/id")
                        .asText();
        String tokens = "licences/accounts/" + account + "/tokens";
        JsonNode token = pair.request(ALPHA, "POST", tokens, "{\"days\": 1, \"most\": 1}");
        JsonNode address = pair.request(ALPHA, "GET", "licences/address", "");
        Path client = BuiltDistribution.find().home().resolve("config/licences/client.sh");
        pair.hosts()
                .type(
                        CLIENT,
                        """
                        mkdir product; cd product; cp %s .
                        echo '%s' > token.txt; echo '%s' > authority.pem
                        sh client.sh $PWD/state register https://10.77.0.101:8444 $PWD/authority.pem token.txt Router 17.9
                        sh client.sh $PWD/state report 4
                        cd; tar -cf product.tar product
                        """
                                .formatted(
                                        client,
                                        token.get("token").asText(),
                                        address.get("authority").asText()));
        carryOff(pair.hosts(), CLIENT, "product.tar");
    }

    private void backUp(BareHosts hosts) throws IOException {
        assertContains("There is no cluster backup", hosts.type(BETA, "understudy status"));
        hosts.type(ALPHA, "echo '" + PASSPHRASE + "' > passphrase");
        hosts.type(
                ALPHA,
                "understudy db shell radius -c 'CREATE UNLOGGED TABLE cache AS SELECT 4711 AS id'");
        String created = hosts.type(ALPHA, "understudy backup create" + ARCHIVE);
        hosts.type(ALPHA, "understudy db shell radius -c 'DROP TABLE cache'");
        assertContains("licences/licences", created);
        assertFalse(created.contains("Not included"), created);
        awaitOutput(hosts, BETA, "understudy backup list", "last cluster backup is from");
        carryOff(hosts, ALPHA, "site.backup");

        String elsewhere = " --directory /root/etc --data /var/lib/elsewhere";
        assertRefused(hosts, ALPHA, "restore-cluster" + ARCHIVE, "already belongs to a cluster");
        assertRefused(hosts, ALPHA, "restore-cluster" + ARCHIVE + elsewhere, "is still running");
        hosts.type(ALPHA, "understudy backup export" + ARCHIVE + " radius -o radius.sql");
        hosts.type(ALPHA, "grep -q alice radius.sql; ! ls /var/tmp | grep understudy-restored");
        String opened =
                hosts.type(
                        ALPHA,
                        """
                        mkdir -m 755 '/var/tmp/copies (old)'
                        understudy backup open%s radius --port 5555 --work-directory '/var/tmp/copies (old)' > opened 2>&1 &
                        until grep -q psql opened; do kill -0 $!; sleep 1; done
                        eval "$(grep psql opened) -Atc 'SELECT username, cache.id FROM radcheck, cache'"
                        kill $!; wait $! || true
                        rmdir '/var/tmp/copies (old)'
                        """
                                .formatted(ARCHIVE));
        assertContains("alice|4711", opened);
        String live = "understudy db shell radius -c 'SELECT username FROM radcheck'";
        assertContains("alice", hosts.type(BETA, live));
    }

    private void carryOff(BareHosts hosts, String host, String file) throws IOException {
        Files.write(
                offSite.resolve(file),
                Base64.getMimeDecoder().decode(hosts.type(host, "base64 " + file)));
    }

    private void restore(BareHosts hosts) {
        StringBuilder map = new StringBuilder(" --map 10.77.0.100=10.77.0.110");
        for (int i = 1; i <= MEMBERS.size(); i++) {
            hosts.type(
                    MEMBERS.get(i - 1),
                    """
                    device=$(ip -o address show to 10.77.0.%1$d | awk '{ print $2 }')
                    ip address del 10.77.0.%1$d/24 dev $device
                    ip address add 10.77.0.2%1$d/24 dev $device
                    """
                            .formatted(i));
            map.append(" --map 10.77.0.%1$d=10.77.0.2%1$d".formatted(i));
        }
        // radtest resolves the name of its host.
        hosts.type(CLIENT, "echo 127.0.1.1 client >> /etc/hosts");
        hosts.type(CLIENT, "cp " + offSite + "/* .; tar -xf product.tar");
        hosts.type(BETA, "cp " + offSite + "/site.backup .");
        // As Notepad saves it.
        hosts.type(BETA, "printf '\\357\\273\\277%s\\r\\n' '" + PASSPHRASE + "' > passphrase");
        assertRefused(hosts, BETA, "restore-cluster" + ARCHIVE, "--map OLD=NEW");

        CompletableFuture<Void> restoring =
                hosts.beginSetup(BETA, "understudy backup restore-cluster" + ARCHIVE + map);
        awaitOutput(hosts, BETA, "cat shown", "understudy join|understudy: ");
        String code = hosts.awaitCode(BETA);
        hosts.type(ALPHA, "understudy join " + code);
        hosts.type(Layout.WITNESS, "understudy join " + code);
        restoring.join();
        awaitProtected(hosts, "radius");
        awaitProtected(hosts, "licences");
    }

    private static void checkClients(BareHosts hosts) {
        awaitOutput(
                hosts,
                CLIENT,
                "radtest alice 'her password' 10.77.0.110 0 'its long shared secret'",
                "Received Access-Accept");
        hosts.type(CLIENT, "sh product/client.sh $PWD/product/state report 5");
    }

    /** curl trusts nothing but the CA of the old cluster. */
    private static void checkAdministration(BareHosts hosts) {
        for (String address : List.of("10.77.0.21", "10.77.0.22", "10.77.0.110")) {
            String signIn =
                    "curl -sS --cacert ca.pem -o /dev/null -w '%%{http_code}' https://%s:8443/api/v1/session"
                                    .formatted(address)
                            + " -H 'Content-Type: application/json'"
                            + " -d '{\"name\": \"ann\", \"password\": \"the old password of Ann\"}'";
            awaitOutput(hosts, CLIENT, signIn, "^200$");
        }
        String audit = hosts.type(CLIENT, get("audit"));
        assertContains("POST aaa/devices", audit);
        assertContains("POST aaa/users", audit);
        String events = hosts.type(ALPHA, "understudy events --json");
        assertContains("CLUSTER_RESTORED", events);
        awaitOutput(hosts, CLIENT, get("licences/registrations"), "\"used\" ?: ?5");
    }

    private static void checkSwitchover(BareHosts hosts) {
        for (String instance : List.of("radius", "licences")) {
            moveTo(hosts, instance, ALPHA);
        }
        checkClients(hosts);
    }

    private static String get(String path) {
        return "curl -sS --cacert ca.pem -H \"Authorization: Bearer $(cat api-token)\""
                + " https://10.77.0.21:8443/api/v1/"
                + path;
    }

    private static void moveTo(BareHosts hosts, String instance, String node) {
        if (!awaitProtected(hosts, instance).equals(node)) {
            hosts.type(ALPHA, "understudy switchover " + instance + " --wait 90s");
            assertEquals(node, awaitProtected(hosts, instance));
        }
    }

    /** Returns the active node once the other is ready. An overloaded host may have moved it. */
    private static String awaitProtected(BareHosts hosts, String instance) {
        return Await.value(
                instance + " has an active node and a standby",
                LIMIT,
                () -> hosts.at(BETA).type("understudy status").output(),
                () -> {
                    Await.pass(Duration.ofSeconds(1));
                    return Layout.NODES.stream()
                            .filter(node -> has(hosts, node, instance + "/active"))
                            .filter(
                                    node ->
                                            has(
                                                    hosts,
                                                    node.equals(ALPHA) ? BETA : ALPHA,
                                                    instance + "/standby"))
                            .findFirst();
                });
    }

    private static boolean has(BareHosts hosts, String node, String role) {
        String own = "http://$(sed -n 's/^node.address=//p' /etc/understudy/node.properties):8080";
        return hosts.at(node).type("curl -fs " + own + "/api/v1/instances/" + role).status() == 0;
    }

    private static void awaitOutput(BareHosts hosts, String host, String lines, String pattern) {
        AtomicReference<String> last = new AtomicReference<>("");
        Await.until(
                "'" + lines + "' on " + host + " shows " + pattern,
                LIMIT,
                () -> last.get() + "\n" + hosts.at(BETA).type("understudy status").output(),
                () -> {
                    last.set(hosts.at(host).type(lines + "\n").output());
                    boolean shown = Pattern.compile(pattern).matcher(last.get()).find();
                    if (!shown) {
                        Await.pass(Duration.ofSeconds(1));
                    }
                    return shown;
                });
    }

    private static void assertRefused(BareHosts hosts, String host, String command, String cause) {
        Command refused = hosts.at(host).type("understudy backup " + command);
        assertEquals(1, refused.status(), refused.output());
        assertContains(cause, refused.output());
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), () -> "no '" + expected + "' in:\n" + text);
    }
}
