package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The operator's guide, typed word for word on hosts that know nothing of Understudy. Every block
 * of commands that says on which host it is typed is run there, in the order of the guide.
 */
@Tag("system")
@Order(16)
@Tag("full")
class GuideIT {

    /** How {@code status} begins, by the guide's own words, when the other node could take over. */
    private static final String READY = "nms is active on alpha; standby beta is ready.";

    private static final String PASSWORD = "six words that ann alone knows";

    private static final String ROW = "a row that is read by its application only";

    /** An application may do without encryption; then its words are to be heard. */
    private static final String IN_THE_CLEAR = "said by an application that does not mind";

    private static BareHosts hosts;

    /** The set-up on the first host, which waits for the others. */
    private static CompletableFuture<Void> waiting = CompletableFuture.completedFuture(null);

    private static String code = "";

    /** The token that proves a program. */
    private static String token = "";

    @BeforeAll
    static void makeHosts() throws Exception {
        Optional<String> obstacle = BareHosts.obstacle();
        Assumptions.assumeTrue(obstacle.isEmpty(), () -> obstacle.orElse(""));
        hosts = BareHosts.make();
    }

    @AfterAll
    static void removeHosts() throws IOException {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void aStrangerWhoTypesTheGuideHasAPairThatFailsOver() throws Exception {
        Path seen = hosts.directory().resolve("seen");
        Process listener = hosts.listen(seen);
        try {
            String guide = hosts.guide();
            assertTrue(guide.contains(READY), "the guide says how status begins");
            assertTrue(
                    BareHosts.follow(guide, GuideIT::follow) >= 7,
                    "too few blocks say where to type them");

            // The copy that a move has left behind follows again; before, nobody could take over.
            awaitReady();
            sendSecrets();
            awaitReady();
            hosts.lab().unplug(Layout.ALPHA);
            awaitService("beta serves after alpha's cable was drawn");
        } finally {
            Host.signal("TERM", listener.pid());
            assertTrue(listener.waitFor(10, TimeUnit.SECONDS), "tcpdump does not end");
        }
        assertNothingSecretIn(seen);
    }

    /**
     * A person and a program sign in, and an application writes a row, all from another host; the
     * whole database is copied anew, with that row.
     */
    private static void sendSecrets() throws IOException {
        String added =
                hosts.type(
                        Layout.ALPHA,
                        "echo '%s' | understudy access users add ann operator\n".formatted(PASSWORD)
                                + "understudy access tokens add robot viewer");
        token = added.substring(added.lastIndexOf('\n') + 1).strip();
        hosts.type(
                BareHosts.CLIENT,
                """
                curl -sSf http://10.77.0.1:8080/authority -o cluster.pem
                ask="curl -sSf --cacert cluster.pem"
                $ask -H 'Content-Type: application/json' -d '{"name": "ann", "password": "%s"}' \\
                    https://10.77.0.1:8443/api/v1/session
                $ask -H 'Authorization: Bearer %s' https://10.77.0.1:8443/api/v1/cluster
                """
                        .formatted(PASSWORD, token));
        String password =
                hosts.type(Layout.ALPHA, "cat /var/lib/understudy/databases/nms/nms/password");
        hosts.lab()
                .asClient(
                        () -> {
                            write(password, "prefer", "create table notes as select '" + ROW + "'");
                            write(password, "disable", "select '" + IN_THE_CLEAR + "'");
                            return null;
                        });
        hosts.type(Layout.ALPHA, "understudy db resync nms --wait 60s");
        assertTrue(hosts.type(Layout.ALPHA, "understudy db set-aside nms").contains(".aside-"));
    }

    private static void write(String password, String encryption, String statement)
            throws SQLException {
        String database = "jdbc:postgresql://" + Lab.VIRTUAL_4 + "/nms?sslmode=" + encryption;
        try (Connection connection = DriverManager.getConnection(database, "nms", password);
                Statement writing = connection.createStatement()) {
            writing.execute(statement);
        }
    }

    private static void assertNothingSecretIn(Path seen) throws IOException {
        String traffic = Files.readString(seen, StandardCharsets.ISO_8859_1);
        assertTrue(traffic.contains("Directory listing"), "the web service was not heard");
        assertTrue(traffic.contains(IN_THE_CLEAR), "the database's port was not heard");
        for (String secret : List.of(PASSWORD, token, ROW)) {
            assertFalse(traffic.contains(secret), secret + " was on the wire");
        }
        String secrets =
                "sed 's/^nodes //' /etc/understudy/secret; cat /var/lib/understudy/token"
                        + " 2>/dev/null; echo "
                        + code;
        for (String host : List.of(Layout.ALPHA, Layout.BETA, Layout.WITNESS)) {
            for (String secret : hosts.at(host).type(secrets).output().split("\\s+")) {
                assertTrue(secret.length() >= 20, "not a secret: " + secret);
                assertFalse(traffic.contains(secret), "a secret of " + host + " was on the wire");
            }
        }
    }

    /** The test waits for all that the guide says to come "some seconds later". */
    private static void follow(String host, String lines) {
        if (lines.startsWith("curl ")) {
            awaitService(lines);
        } else if (lines.contains("understudy setup ")) {
            waiting = hosts.beginSetup(host, lines);
            code = hosts.awaitCode(host);
        } else if (BareHosts.CODE.matcher(lines).find()) {
            hosts.type(host, BareHosts.CODE.matcher(lines).replaceAll("understudy join " + code));
        } else {
            waiting.join();
            hosts.typeAtHome(host, lines);
        }
        if (lines.contains("understudy config apply ")) {
            awaitReady();
        }
    }

    private static void awaitReady() {
        SystemdHost beta = hosts.at(Layout.BETA);
        AtomicReference<String> seen = new AtomicReference<>("");
        Await.until(
                READY,
                BareHosts.LIMIT,
                seen::get,
                () -> {
                    seen.set(beta.type("understudy status").output());
                    return seen.get().contains(READY);
                });
    }

    private static void awaitService(String what) {
        SystemdHost client = hosts.at(BareHosts.CLIENT);
        String ask = "curl -sSf --max-time 1 http://" + Lab.VIRTUAL_4 + ":8000/";
        Await.until(
                what,
                BareHosts.LIMIT,
                () -> client.type(ask).output(),
                () -> client.type(ask).status() == 0);
    }
}
