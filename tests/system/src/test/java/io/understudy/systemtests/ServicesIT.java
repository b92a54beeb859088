package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.aaa.device.AccessSwitch;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** RADIUS and the licence server on the shared cluster, across a failover. */
@Tag("system")
@Order(11)
@ExtendWith(ClusterExtension.class)
class ServicesIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int AUTH_PORT = 24_012;
    private static final int ACCT_PORT = 24_013;
    private static final String SECRET = "the secret of the switch";

    @TempDir private Path directory;

    @Test
    void aLoginAndARegistrationSurviveAFailover(Cluster cluster) throws Exception {
        cluster.bringHome();
        String virtual = URI.create(cluster.layout().serviceUrl()).getHost();
        enableServices(cluster, virtual);
        NodeApi alpha = cluster.node(Layout.ALPHA);
        post(
                alpha,
                "aaa/devices",
                "{'address': '127.0.0.0/8', 'name': 'switch', 'secret': '" + SECRET + "'}");
        post(alpha, "aaa/users", "{'name': 'alice', 'password': 'her password'}");
        String account =
                post(alpha, "licences/accounts", "{'name': 'campus'}").at("/account/id").asText();
        String token =
                post(alpha, "licences/accounts/" + account + "/tokens", "{'days': 1, 'most': 1}")
                        .get("token")
                        .asText();
        JsonNode address = PartServices.await(alpha, "licences/address", LIMIT, any -> true);
        LicenceClient product =
                new LicenceClient(
                        AuthorityTrust.client(address.get("authority").asText()),
                        directory.resolve("state"),
                        "router",
                        Clock.systemUTC());

        try (AccessSwitch device =
                new AccessSwitch(
                        List.of(InetAddress.getByName(virtual)),
                        AUTH_PORT,
                        ACCT_PORT,
                        SECRET,
                        new SecureRandom())) {
            product.register(address.get("url").asText(), token, "Router", "1");
            product.report(3);
            Await.until("alice is known", LIMIT, () -> logsIn(device));

            cluster.killNodes(List.of(Layout.ALPHA));
            cluster.awaitServing(Layout.BETA, LIMIT);

            assertTrue(device.logIn("alice", "her password"));
            assertFalse(device.logIn("alice", "a wrong password"));
            assertEquals(List.of("3"), reportedUse(cluster));
            product.report(4);
            assertEquals(List.of("4"), reportedUse(cluster));
        }
        cluster.member(Layout.ALPHA).start();
        cluster.apply();
        cluster.bringHome();
    }

    /** Both nodes share this host, so each service needs addresses and ports of its own. */
    private static void enableServices(Cluster cluster, String virtual) throws IOException {
        Path files = Files.createDirectories(cluster.layout().directory().resolve("services"));
        Files.writeString(files.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        for (String node : Layout.NODES) {
            Files.writeString(files.resolve(node + ".host"), node);
        }
        Path radius =
                Files.writeString(
                        files.resolve("radius.properties"),
                        """
                        radius.addresses=${UNDERSTUDY_DATABASE_1_HOST}
                        radius.active-addresses=%s
                        radius.auth-port=%d
                        radius.acct-port=%d
                        data.directory=${UNDERSTUDY_NODE}
                        """
                                .formatted(virtual, AUTH_PORT, ACCT_PORT));
        Path licences =
                Files.writeString(
                        files.resolve("licences.properties"),
                        """
                        licences.active-addresses=%s
                        licences.port=24044
                        licences.host-file=${UNDERSTUDY_NODE}.host
                        licences.key-file=key
                        """
                                .formatted(virtual));
        String group = Files.readString(cluster.layout().groupFile());
        cluster.apply(
                PartServices.with(
                        PartServices.with(group, "radius", radius), "licences", licences));
        for (String node : Layout.NODES) {
            PartServices.await(cluster.node(node), "aaa/users", LIMIT, any -> true);
            PartServices.await(cluster.node(node), "licences/address", LIMIT, any -> true);
        }
    }

    private static boolean logsIn(AccessSwitch device) {
        try {
            return device.logIn("alice", "her password");
        } catch (IOException noAnswerYet) {
            return false;
        }
    }

    private static List<String> reportedUse(Cluster cluster) {
        return PartServices.await(
                        cluster.node(Layout.BETA), "licences/registrations", LIMIT, any -> true)
                .get("registrations")
                .findValuesAsText("used");
    }

    private static JsonNode post(NodeApi node, String path, String json) throws IOException {
        NodeApi.Answer answer = node.part("POST", path, json.replace('\'', '"'));
        assertEquals(2, answer.status() / 100, answer::body);
        return new JsonMapper().readTree(answer.body());
    }
}
