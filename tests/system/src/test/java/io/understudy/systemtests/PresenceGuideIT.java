package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.presence.bench.ChatSite;
import io.understudy.presence.bench.SmackUser;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** docs/services/chat.md, typed word for word, with Smack as the client. */
@Tag("system")
@Tag("slow")
@Order(203)
@ExtendWith(GuidePairExtension.class)
class PresenceGuideIT {

    private static final int CLIENT_PORT = 5222;

    @Test
    void usersAtDifferentHomesChatAndACutLinkIsReported(GuidePair pair, @TempDir Path directory)
            throws Exception {
        BareHosts hosts = pair.hosts();
        for (String node : Layout.NODES) {
            hosts.restoreUnit(node, "ejabberd.service");
        }
        String password =
                "printf '%s\\n' '" + ChatSite.PASSWORD + "' > password; exec < password\n";
        new Refusals(hosts)
                .expect(
                        "understudy service enable presence --address 10.77.0.101/24 --yes",
                        "presence.domain is missing");
        pair.follow(
                "services/chat.md",
                "Set up",
                (host, lines) ->
                        hosts.type(host, lines.contains("users add ") ? password + lines : lines));
        hosts.type(Layout.ALPHA, password + "understudy chat users add day-shift");
        Files.writeString(
                directory.resolve("authority.pem"), hosts.type(Layout.ALPHA, "cat chat-ca.pem"));
        ChatSite site = new ChatSite(directory);
        hosts.lab().asClient(() -> chat(site));
        assertCutLinkIsReported(pair);
        hosts.type(Layout.ALPHA, "understudy service disable presence --yes");
    }

    /** The firewall rules are those of beta's own network namespace. */
    private static void assertCutLinkIsReported(GuidePair pair) {
        String status = GuidePair.curl(Layout.ALPHA, "cluster");
        pair.hosts()
                .type(
                        Layout.BETA,
                        """
                        nft add table inet cut
                        nft add chain inet cut input '{ type filter hook input priority 0; }'
                        nft add rule inet cut input tcp dport 22004 drop
                        nft add rule inet cut input tcp sport 22004 drop
                        """);
        long cutAt = System.nanoTime();
        pair.awaitOutput(Layout.ALPHA, status, "(?s)service-impaired.*allow TCP port 22004");
        Timing.recordSince("headline for a cut presence link", cutAt, Duration.ofSeconds(15));

        pair.hosts().type(Layout.BETA, "nft delete table inet cut");
        pair.awaitOutput(Layout.ALPHA, status, "(?s)\\A(?!.*service-impaired).*\"headline\"");
    }

    private static Void chat(ChatSite site) throws IOException {
        try (SmackUser night = new SmackUser(site, "night-shift", "10.77.0.101", CLIENT_PORT);
                SmackUser day = new SmackUser(site, "day-shift", "10.77.0.102", CLIENT_PORT)) {
            assertTrue(night.send("day-shift", "all quiet"));
            Awaitility.await("the message arrives")
                    .atMost(Duration.ofSeconds(90))
                    .dontCatchUncaughtExceptions()
                    .until(() -> !day.received.isEmpty());
            assertEquals(List.of("all quiet"), day.received);
            return null;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
