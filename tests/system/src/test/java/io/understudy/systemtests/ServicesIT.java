package io.understudy.systemtests;

import static io.understudy.systemtests.ManagedServices.post;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.aaa.device.AccessSwitch;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.testsupport.Timing;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** RADIUS and the licence server on the shared cluster, across a failover. */
@Tag("system")
@Order(11)
@ExtendWith(ClusterExtension.OnPayara.class)
class ServicesIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir private Path directory;

    @Test
    void aLoginAndARegistrationSurviveAFailover(Cluster cluster) throws Exception {
        cluster.bringHome();
        ManagedServices.enable(cluster, "radius", "licences");
        NodeApi alpha = cluster.node(Layout.ALPHA);

        post(alpha, "aaa/users", "{'name': 'alice', 'password': 'her password'}");
        String account =
                post(alpha, "licences/accounts", "{'name': 'services'}").at("/account/id").asText();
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

        try (AccessSwitch device = ManagedServices.addSwitch(cluster)) {
            product.register(address.get("url").asText(), token, "Router", "1");
            product.report(3);
            ManagedServices.awaitLogin(device, "alice", "her password");
            loginsGoOnWhileTheStandbyRestarts(cluster, device);

            long killed = System.nanoTime();
            cluster.killNodes(List.of(Layout.ALPHA));
            cluster.awaitServing(Layout.BETA, LIMIT);
            await().atMost(LIMIT)
                    .dontCatchUncaughtExceptions()
                    .until(
                            () ->
                                    cluster.node(Layout.BETA)
                                            .part("PUT", "aaa/groups/staff", "{\"vlan\": \"20\"}"),
                            answer -> answer.status() == 200);
            Timing.recordSince("management write after a failover", killed, Duration.ofSeconds(5));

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

    private static void loginsGoOnWhileTheStandbyRestarts(Cluster cluster, AccessSwitch device) {
        ProcessHandle server = ProcessHandle.of(cluster.server(Layout.BETA)).orElseThrow();
        server.destroyForcibly();
        server.onExit().join();
        await().atMost(Cluster.SETTLE)
                .dontCatchUncaughtExceptions()
                .until(
                        () -> {
                            assertTrue(device.logIn("alice", "her password"));
                            return cluster.status(Layout.BETA).isPresent();
                        });
        cluster.awaitNormal();
        ManagedServices.awaitManaged(cluster, "radius", "licences");
    }

    private static List<String> reportedUse(Cluster cluster) {
        return PartServices.await(
                        cluster.node(Layout.BETA), "licences/registrations", LIMIT, any -> true)
                .get("registrations")
                .valueStream()
                .filter(one -> one.path("account").asText().equals("services"))
                .map(one -> one.path("used").asText())
                .toList();
    }
}
