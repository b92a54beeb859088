package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.ChatPair.DOMAIN;
import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static io.understudy.ejb.presence.PresenceBench.C;
import static io.understudy.ejb.presence.PresenceBench.D;
import static io.understudy.ejb.presence.PresenceBench.DELTA;
import static io.understudy.ejb.presence.PresenceBench.GAMMA;
import static io.understudy.ejb.presence.PresenceBench.address;
import static io.understudy.ejb.presence.PresenceBench.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.part.control.ServiceException;
import io.understudy.part.health.Health;
import io.understudy.presence.bench.SmackUser;
import io.understudy.presence.home.ServedHomes.Stage;
import io.understudy.presence.view.PresenceGroup;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.UserHome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One domain on two groups, with four real ejabberds. The second group has no virtual address. */
@Tag("servers")
@Tag("full")
@Tag("slow")
class PresenceGroupsTest {

    private static final String HOME = "<home xmlns='urn:understudy:presence:0'/>";
    private static final String INACTIVE = "<inactive xmlns='urn:understudy:presence:0'/>";
    private static final String REDIRECT = "<see-other-host.*?</";

    @TempDir private static Path directory;
    private static ChatPair pair;
    private static PresenceBench bench;

    @BeforeAll
    static void start() throws Exception {
        pair = new ChatPair(directory, "");
        bench = pair.bench;
    }

    @AfterAll
    static void stop() throws IOException {
        if (pair != null) {
            pair.close();
        }
    }

    @BeforeEach
    void reset() throws Exception {
        bench.override("", ALPHA, BETA, GAMMA, DELTA);
        bench.addBranch();
        until("all homes are known", () -> bench.state().homes().size() == 4);
        pair.reset();
    }

    private static List<Long> usersByHome() throws Exception {
        return bench.state().homes().stream().map(UserHome::users).toList();
    }

    private static SmackUser smack(String name, String place) throws Exception {
        return new SmackUser(bench.site, name, address(place), bench.port);
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), text);
        }
    }

    @Test
    void usersAreSpreadOverAllGroupsAndReassignedWhenOneIsRemoved() throws Exception {
        for (int i = 0; i < 5; i++) {
            bench.add("user" + i, "");
        }
        assertEquals(List.of(2L, 2L, 2L, 2L), usersByHome());
        assertEquals(
                List.of(
                        new PresenceGroup("campus", List.of(ALPHA, BETA), true),
                        new PresenceGroup("branch", List.of(GAMMA, DELTA), true)),
                bench.state().groups());

        bench.removeBranch();

        until("the users are on the first group", () -> usersByHome().equals(List.of(4L, 4L)));
        until(
                "only its servers are listed",
                () ->
                        bench.state().servers().stream()
                                .map(PresenceServer::node)
                                .toList()
                                .equals(List.of(ALPHA, BETA)));
    }

    @Test
    void smackUsersOfBothGroupsChatAndAFailoverInOneLeavesTheOtherConnected() throws Exception {
        ChatDevice bob = pair.online("bob", "desk", B);
        try (SmackUser ann = smack("ann", A)) {
            try (SmackUser cy = smack("cy", GAMMA)) {
                ann.subscribe("cy");
                until("ann sees cy", () -> ann.sees("cy") == 1);
                cy.send("ann", "from the branch");
                until("ann has it", () -> ann.received.equals(List.of("from the branch")));
                bench.kill(GAMMA);
                until("cy is shown as offline", () -> ann.sees("cy") == 0);
            }
            bob.chat("cy", "meanwhile");
            bench.serve(DELTA, C);
            try (SmackUser cy = smack("cy", DELTA)) {
                until("ann sees cy again", () -> ann.sees("cy") == 1);
                until("cy has what waited", () -> cy.received.equals(List.of("meanwhile")));
                cy.send("bob", "back");
                assertEquals(List.of("back"), bob.textsUpTo("back"));
            }
        }
    }

    @Test
    void occupantsOfTheFurtherGroupStayInARoomThatMovesWithinTheFirst() throws Exception {
        String room = "all@conference." + DOMAIN;
        String join =
                "<presence to='"
                        + room
                        + "/%s'><x xmlns='http://jabber.org/protocol/muc'/></presence>";
        ChatDevice ann = pair.online("ann", "desk", GAMMA);
        ChatDevice bob = pair.online("bob", "desk", B);
        ann.stream.ask(join.formatted("ann"), "<subject[ />]");
        bob.stream.ask(join.formatted("bob"), "<subject[ />]");
        ann.send("groupchat", room, UUID.randomUUID().toString(), "<body>before</body>");
        bob.sees("before");

        bench.kill(ALPHA);
        bench.activate(BETA);

        String occupants = "<query xmlns='http://jabber.org/protocol/disco#items'/>";
        until(
                "ann is an occupant on beta",
                () -> bob.iq("get", room, occupants).contains(room + "/ann"));
        bob.send("groupchat", room, UUID.randomUUID().toString(), "<body>after</body>");
        assertEquals(List.of("before", "after"), ann.textsUpTo("after"));
        ChatDevice cy = pair.online("cy", "desk", DELTA);
        cy.stream.ask(join.formatted("cy"), "<subject[ />]");
        ann.sees(room + "/cy");
    }

    @Test
    void aHomeWithoutAnAddressIsReachedAtItsActiveNode() throws Exception {
        bench.add("far", C);
        ChatDevice atHome = pair.online("far", "desk", GAMMA);
        ChatDevice guest = pair.online("far", "phone", A);
        assertContains(
                atHome.ok("get", "", HOME),
                "host='" + address(GAMMA),
                "backup='" + address(DELTA),
                "virtual='false'");

        until("its users have gone ahead", () -> bench.say(GAMMA, C, Stage.LEAVES));
        assertContains(atHome.stream.await(REDIRECT), address(DELTA) + ":" + bench.port);
        bench.say(GAMMA, C, Stage.LEFT);
        bench.serve(DELTA, C);

        until(
                "the first group knows",
                () -> guest.ok("get", "", HOME).contains("host='" + address(DELTA)));
        bench.servers().sendUsersHome();
        assertContains(guest.stream.await(REDIRECT), address(DELTA) + ":" + bench.port);
    }

    @Test
    void highAvailabilityOffEndsDualRegistrationInThatGroupOnly() throws Exception {
        ChatDevice campus = pair.connect("ann", BETA).open("spare");
        ChatDevice branch = pair.connect("cy", DELTA).open("spare");
        campus.ok("set", "", INACTIVE);
        branch.ok("set", "", INACTIVE);

        bench.override("UNDERSTUDY_PRESENCE_2_FAILOVER=manual\n", ALPHA, BETA, GAMMA, DELTA);

        branch.stream.await("<policy-violation");
        ChatDevice again = pair.connect("cy", DELTA).open("spare");
        assertContains(again.iq("set", "", INACTIVE), "<not-allowed");
        assertContains(campus.ok("get", "", HOME), "dual='true'");

        bench.override("", ALPHA, BETA, GAMMA, DELTA);
        until("it is allowed again", () -> again.iq("set", "", INACTIVE).contains("type='result'"));
    }

    @Test
    void aCutLinkBetweenGroupsIsReportedAndMessagesGoThroughTheDatabase() throws Exception {
        ChatDevice ann = pair.online("ann", "desk", A);
        ChatDevice cy = pair.online("cy", "desk", GAMMA);
        String unused = PresenceBench.NETWORK + ".77";
        bench.override(
                "UNDERSTUDY_PRESENCE_2_NODES=gamma@%s,delta@%s\n".formatted(unused, address(DELTA)),
                ALPHA);
        bench.override(
                "UNDERSTUDY_PRESENCE_1_NODES=alpha@%s,beta@%s\n".formatted(unused, address(BETA)),
                GAMMA);

        until("alpha reports it", () -> bench.health(ALPHA).status() == Health.Status.DEGRADED);
        assertContains(bench.health(ALPHA).toString(), GAMMA);
        assertEquals(Health.HEALTHY, bench.health(BETA));
        ann.chat("cy", "the long way");
        assertEquals(List.of("the long way"), cy.textsUpTo("the long way"));

        bench.override("", ALPHA, GAMMA);
        until("the report ends", () -> bench.health(ALPHA).equals(Health.HEALTHY));
    }

    @Test
    void theLastServerOfAGroupIsNotDrained() throws Exception {
        bench.say(DELTA, D, Stage.LEFT);
        bench.servers().drain(DELTA, true);
        try {
            assertEquals(
                    "presence-last-server",
                    assertThrows(ServiceException.class, () -> bench.servers().drain(GAMMA, true))
                            .key());
        } finally {
            bench.servers().drain(DELTA, false);
        }
    }

    @Test
    void aFurtherGroupRefusesUploadsAndSaysWhereTheyGo() throws Exception {
        String resolve = "%s:%d:%s".formatted(DOMAIN, bench.webPort, address(GAMMA));
        String url = "https://%s:%d/upload/a/b/c".formatted(DOMAIN, bench.webPort);
        String authority = bench.site.authority().toString();
        Process curl =
                new ProcessBuilder(
                                "curl",
                                "-sS",
                                "-m",
                                "60",
                                "--noproxy",
                                "*",
                                "-w",
                                " %{http_code}",
                                "--cacert",
                                authority,
                                "--resolve",
                                resolve,
                                url)
                        .redirectErrorStream(true)
                        .start();

        assertContains(
                new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8),
                "first presence group",
                " 404");
    }
}
