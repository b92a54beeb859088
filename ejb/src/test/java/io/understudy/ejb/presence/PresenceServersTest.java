package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static io.understudy.ejb.presence.PresenceBench.address;
import static io.understudy.ejb.presence.PresenceBench.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.view.SheetReport;
import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import io.understudy.presence.bench.SmackUser;
import io.understudy.presence.home.ServedHomes;
import io.understudy.presence.view.UserHome;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two real ejabberds on one database, with the test in the place of their nodes. */
@Tag("servers")
@Tag("full")
class PresenceServersTest {

    private static final String RESUME = "<resume xmlns='urn:xmpp:sm:3' previd='%s' h='%d'/>";
    private static final String OURS =
            "<iq type='%s' id='u'><%s xmlns='urn:understudy:presence:0' %s/></iq>";
    private static final String ANSWER = "<iq [^>]*id='u'[^>]*?(/>|>.*?</iq>)";

    @TempDir private static Path directory;
    private static PartPostgres postgres;
    private static InMemoryDirectoryServer ldap;
    private static PresenceBench bench;

    @BeforeAll
    static void start() throws Exception {
        postgres = new PartPostgres();
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=test");
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "plain", InetAddress.getByName("127.0.0.1"), 0, null));
        ldap = new InMemoryDirectoryServer(config);
        ldap.add("dn: dc=test", "objectClass: domain", "dc: test");
        for (String name : List.of("listed-1", "listed-2")) {
            ldap.add(
                    "dn: uid=" + name + ",dc=test",
                    "objectClass: inetOrgPerson",
                    "uid: " + name,
                    "cn: x",
                    "sn: x",
                    "userPassword: " + ChatSite.PASSWORD);
        }
        ldap.startListening();
        bench =
                new PresenceBench(
                        postgres,
                        directory,
                        "presence.upgrade-command=echo ran >> %s/upgrades; test ! -e %<s/refuse\ndirectory.url=ldap://127.0.0.1:%d\ndirectory.base=dc=test\ndirectory.sync-minutes=off\n"
                                .formatted(directory, ldap.getListenPort()));
    }

    @AfterAll
    static void end() throws Exception {
        for (AutoCloseable one : new AutoCloseable[] {bench, ldap, postgres}) {
            if (one != null) {
                one.close();
            }
        }
    }

    @BeforeEach
    void beginWithoutUsers() throws Exception {
        bench.whole();
        postgres.query("DELETE FROM understudy_presence_user");
        until(
                "no session is left",
                () ->
                        counters(ALPHA).equals(List.of(0, 0))
                                && counters(BETA).equals(List.of(0, 0)));
    }

    private static List<Integer> counters(String node) throws Exception {
        Map<String, Integer> counters = bench.server(node).counters();
        return List.of(
                counters.get("JsmSessionsClient"), counters.get("JsmSessionsClientInactive"));
    }

    private static BareStream present(String name, String place) throws Exception {
        BareStream stream = bench.authenticated(name, place);
        stream.open();
        stream.ask("<presence/>", "<presence ");
        return stream;
    }

    private static SheetReport importUsers(String table, String who) throws Exception {
        return UserImportTest.importUsers(bench.application(), table, who);
    }

    private static void assertRefused(String reason, Executable call) {
        ServiceException refusal = assertThrows(ServiceException.class, call);
        assertEquals(
                reason,
                refusal.faults().isEmpty() ? refusal.key() : refusal.faults().get(0).code());
    }

    private static List<Long> homed() throws Exception {
        return bench.state().homes().stream().map(UserHome::users).toList();
    }

    @Test
    void homesStayEvenAsUsersComeAndGoAndAChosenHomeIsKept() throws Exception {
        bench.add("chosen", B);
        String table =
                IntStream.range(0, 9)
                        .mapToObj(i -> "Ｕser" + i + "@chat.example.org,password-" + i + "\n")
                        .collect(Collectors.joining("", "用户名,密码\n", ""));
        assertEquals(0, importUsers(table, "").id());
        assertEquals(List.of(0L, 1L), homed(), "a preview changes nothing");
        long id = importUsers(table, "test").id();
        assertEquals(List.of(5L, 5L), homed());
        assertEquals(9, importUsers(table, "test").same());
        try (BareStream stream = new BareStream(bench.site, address(A), bench.port)) {
            assertFalse(stream.authenticate("user3", "password-4"));
            assertTrue(stream.authenticate("user3", "password-3"));
        }
        for (PresenceUser user : bench.users().search("", A, SortOrder.of("name"), "", 4).users()) {
            bench.users().remove(user.name());
        }
        assertEquals(List.of(3L, 3L), homed());
        bench.application().get(ImportService.class).undo(BuiltInService.PRESENCE, id);
        assertEquals(List.of(0L, 1L), homed());
    }

    @Test
    void theHomesOfAnotherGroupAreRefused() throws Exception {
        String answer = bench.claimForAnotherGroup(ALPHA);
        assertTrue(answer.contains("belongs to the instance " + A), answer);
    }

    @Test
    void aWrongUserIsRefusedWithItsCause() throws Exception {
        bench.add("there", "");
        assertRefused("presence-user-there", () -> bench.add("there", null));
        assertRefused("NO_USER_NAME", () -> bench.add("a b", null));
        assertRefused("NO_USER_NAME", () -> bench.add("x@other.test", null));
        assertRefused(
                "TOO_SHORT",
                () ->
                        bench.users()
                                .create(
                                        "new",
                                        new PresenceUserRequest("short", null, null, null, null)));
        assertRefused("UNKNOWN", () -> bench.add("new", "nowhere"));
        assertEquals(1, bench.users().search("", "", SortOrder.of("name"), "", 50).total());
    }

    @Test
    void aUserOfTheDirectoryGetsAHomeWithTheFirstLoginOrMessage() throws Exception {
        try (BareStream first = present("listed-1", A)) {
            first.message("listed-2", "1", "welcome");
            assertEquals(List.of(1L, 1L), homed());
            try (BareStream second = present("listed-2", B)) {
                assertEquals("welcome", second.nextText());
            }
            first.message("unlisted", "2", "lost");
            assertTrue(first.heard().contains("<service-unavailable"), first.heard());
        }
    }

    @Test
    void aPlainLoginThatNamesAnotherUserIsRefused() throws Exception {
        bench.add("one", A);
        bench.add("other", A);
        for (String name : List.of("one", "listed-1")) {
            for (String identity :
                    List.of("other", "other@" + ChatSite.DOMAIN, "listed-2", "unknown")) {
                try (BareStream stream = new BareStream(bench.site, address(A), bench.port)) {
                    assertFalse(
                            stream.authenticate(identity, name, ChatSite.PASSWORD),
                            name + " as " + identity);
                }
            }
            try (BareStream stream = new BareStream(bench.site, address(A), bench.port)) {
                assertTrue(
                        stream.authenticate(name + "@" + ChatSite.DOMAIN, name, ChatSite.PASSWORD));
                assertTrue(stream.heard().contains(">PLAIN<"), stream::heard);
            }
        }
    }

    @Test
    void aSessionEndsWithItsUsersPasswordAndARemovedUserLeavesNoContact() throws Exception {
        bench.add("one", A);
        bench.add("other", B);
        try (SmackUser other = new SmackUser(bench.site, "other", address(B), bench.port);
                BareStream one = present("one", A)) {
            one.ask(
                    "<presence type='subscribe' to='other@chat.example.org'/>",
                    "from='other@chat.example.org/");
            assertEquals(
                    "2",
                    postgres.query(
                            "SELECT count(*) FROM rosterusers WHERE username IN ('one', 'other')"));
            bench.users()
                    .update(
                            "one",
                            new PresenceUserRequest("another password", null, null, null, null));
            one.await("<not-authorized");
            bench.users().remove("one");
            assertEquals(
                    "0",
                    postgres.query(
                            "SELECT count(*) FROM rosterusers WHERE username IN ('one', 'other')"));
            assertEquals(0, other.sees("one"));
        }
    }

    @Test
    void aUserWhoIsRemovedDuringASessionIsShownAsGoneAtTheOtherServer() throws Exception {
        bench.add("leaver", A);
        bench.add("contact", B);
        // Not by asking: ejabberd tells the end of a session to those whom that session has let in.
        postgres.query(
                "INSERT INTO rosterusers"
                        + " (username, jid, nick, subscription, ask, askmessage, server, subscribe)"
                        + " VALUES ('leaver', 'contact@chat.example.org', '', 'F', 'N', '', 'N', ''),"
                        + " ('contact', 'leaver@chat.example.org', '', 'T', 'N', '', 'N', '')");
        try (BareStream contact = present("contact", B);
                BareStream leaver = present("leaver", A)) {
            contact.await("from='leaver@chat.example.org/");

            bench.users().remove("leaver");

            leaver.await("<not-authorized");
            contact.await("type='unavailable'");
        }
    }

    @Test
    void afterAKillEachMessageComesOnceAndAUserWhoStaysAwayIsShownAsGone() throws Exception {
        for (String name : List.of("writer", "reader", "silent")) {
            bench.add(name, A);
        }
        bench.add("watcher", B);
        String written;
        String read;
        long handled;
        try (SmackUser watcher = new SmackUser(bench.site, "watcher", address(B), bench.port)) {
            try (BareStream writer = bench.authenticated("writer", A);
                    BareStream reader = bench.authenticated("reader", A);
                    BareStream silent = present("silent", A)) {
                watcher.subscribe("silent");
                silent.await("type='subscribe'");
                silent.say("<presence type='subscribed' to='watcher@chat.example.org'/>");
                until("the watcher sees across the link", () -> watcher.sees("silent") == 1);
                written = writer.open();
                read = reader.open();
                writer.message("reader", "m1", "while away: 你好 'x' \\");
                reader.say("<presence/>");
                assertEquals("while away: 你好 &apos;x&apos; \\", reader.nextText());
                handled = reader.handled();
                writer.message("reader", "m2", "sent, not read");
                reader.nextText();
                bench.kill(ALPHA);
            }
            bench.serve(BETA, A);
            bench.add("added-meanwhile", "");
            try (BareStream writer = bench.authenticated("writer", A);
                    BareStream reader = bench.authenticated("reader", A)) {
                writer.ask(RESUME.formatted(written, 0), "<failed");
                writer.open();
                writer.message("reader", "m2", "sent, not read");
                writer.message("reader", "m3", "the last");
                reader.ask(RESUME.formatted(read, handled), "<failed");
                reader.open();
                reader.say("<presence/>");
                assertEquals(
                        List.of("sent, not read", "the last"),
                        List.of(reader.nextText(), reader.nextText()));
                reader.say("<a xmlns='urn:xmpp:sm:3' h='" + reader.handled() + "'/>");
                until("no message waits", () -> bench.state().waiting() == 0);
            }
            until("the silent one is shown as gone", () -> watcher.sees("silent") == 0);
        }
    }

    @Test
    void aStreamThatIsResumedAtItsServerGoesOnWithoutARepetition() throws Exception {
        bench.add("writer", B);
        bench.add("reader", A);
        try (BareStream writer = present("writer", B)) {
            String resume;
            try (BareStream reader = bench.authenticated("reader", A)) {
                String stream = reader.open();
                reader.say("<presence/>");
                writer.message("reader", "1", "read");
                reader.nextText();
                resume = RESUME.formatted(stream, reader.handled());
                writer.message("reader", "2", "on its way");
                reader.nextText();
            }
            writer.message("reader", "3", "meanwhile");
            try (BareStream reader = bench.authenticated("reader", A)) {
                reader.ask(resume, "<resumed");
                writer.message("reader", "3", "meanwhile");
                writer.message("reader", "4", "the last");
                assertEquals(
                        List.of("on its way", "meanwhile", "meanwhile", "the last"),
                        List.of(
                                reader.nextText(),
                                reader.nextText(),
                                reader.nextText(),
                                reader.nextText()),
                        "what is sent twice on one stream is meant twice");
            }
        }
    }

    @Test
    void onAnotherStreamAMessageWithALongIdIsARepetitionAndOneWithACounterIsNot() throws Exception {
        bench.add("writer", A);
        bench.add("away", B);
        for (String place : List.of(A, B)) {
            try (BareStream writer = bench.authenticated("writer", place)) {
                writer.open();
                writer.message("away", "1", "ok");
                writer.message("away", "5b1f3c0e-77", "ok");
            }
        }
        assertEquals(3, bench.state().waiting());
    }

    @Test
    void withoutTheDatabaseALoginAndAMessageWaitAndAreNotRefused() throws Exception {
        bench.add("writer", A);
        bench.add("late", A);
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (BareStream writer = present("writer", A);
                ServerSocket mute = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            bench.tell(ALPHA, "127.0.0.1:" + mute.getLocalPort());
            mute.accept().close();
            Future<BareStream> login = threads.submit(() -> present("late", A));
            Future<Boolean> sending =
                    threads.submit(
                            () -> {
                                writer.message("late", "1", "kept first");
                                return true;
                            });
            assertThrows(TimeoutException.class, () -> sending.get(2, TimeUnit.SECONDS));
            assertFalse(login.isDone());
            bench.tell(ALPHA, postgres.place().addresses());
            assertTrue(sending.get());
            try (BareStream late = login.get()) {
                assertEquals("kept first", late.nextText());
            }
        } finally {
            bench.tell(ALPHA, postgres.place().addresses());
            threads.shutdownNow();
        }
    }

    @Test
    void aFullMailboxRefusesTheNextMessage() throws Exception {
        bench.add("writer", A);
        bench.add("away", B);
        postgres.query(
                "SELECT count(understudy_presence_post(n::text, 'away', '', '', '', '', false, 1000)) FROM generate_series(1, 999) n");
        try (BareStream writer = present("writer", A)) {
            writer.message("away", "1", "fits");
            assertFalse(writer.heard().contains("error"), writer.heard());
            writer.message("away", "2", "does not");
            assertTrue(writer.heard().contains("<resource-constraint"), writer.heard());
        }
        assertEquals(1000, bench.state().waiting());
    }

    @Test
    void anInactiveSessionGetsNothingUntilItAppearsAndEndsWhenDualRegistrationIsTurnedOff()
            throws Exception {
        bench.add("dual", A);
        bench.add("writer", B);
        try (BareStream writer = present("writer", B);
                BareStream active = bench.authenticated("dual", A);
                BareStream inactive = bench.authenticated("dual", BETA);
                BareStream third = bench.authenticated("writer", ALPHA)) {
            String stream = active.open();
            String home = active.ask("<presence/>" + OURS.formatted("get", "home", ""), ANSWER);
            for (String told :
                    List.of(
                            "host='" + address(A),
                            "backup='" + address(BETA),
                            "dual='true'",
                            "relogin-most='1000'")) {
                assertTrue(home.contains(told), home);
            }
            for (BareStream one : List.of(inactive, third)) {
                one.open();
                assertTrue(
                        one.ask(OURS.formatted("set", "inactive", ""), ANSWER)
                                .contains("type='result'"));
            }
            until(
                    "each server has one of each",
                    () ->
                            counters(ALPHA).equals(List.of(1, 1))
                                    && counters(BETA).equals(List.of(1, 1)));
            writer.message("dual", "1", "first");
            assertEquals("first", active.nextText());
            inactive.ask(
                    OURS.formatted(
                            "set",
                            "activate",
                            "previd='" + stream + "' h='" + active.handled() + "'"),
                    ANSWER);
            inactive.say("<presence/>");
            writer.message("dual", "2", "second");
            assertEquals("second", inactive.nextText());
            assertFalse(inactive.heard().contains("first"));

            assertFalse(bench.servers().allowDualRegistration(false).dualRegistration());
            third.await("<policy-violation");
            until(
                    "only active ones are left",
                    () ->
                            counters(ALPHA).equals(List.of(0, 0))
                                    && counters(BETA).equals(List.of(2, 0)));
            try (BareStream refused = bench.authenticated("writer", ALPHA)) {
                refused.open();
                assertTrue(
                        refused.ask(OURS.formatted("set", "inactive", ""), ANSWER)
                                .contains("<not-allowed"));
            }
        } finally {
            bench.servers().allowDualRegistration(true);
            until(
                    "the servers know it",
                    () -> {
                        try (BareStream asking = present("writer", ALPHA)) {
                            return asking.ask(OURS.formatted("get", "home", ""), ANSWER)
                                    .contains("dual='true'");
                        }
                    });
        }
    }

    @Test
    void usersGoAheadOfTheirHomeAndOneWhoComesBackIsCutOnlyWithTheAddress() throws Exception {
        bench.add("mover", A);
        bench.add("stayer", B);
        try (BareStream mover = present("mover", A);
                BareStream guest = present("stayer", ALPHA)) {
            until("all have gone ahead", () -> bench.say(ALPHA, A, ServedHomes.Stage.LEAVES));
            assertTrue(
                    mover.await("<see-other-host.*?</").contains(address(BETA) + ":" + bench.port));
            try (BareStream back = present("mover", A)) {
                assertTrue(bench.say(ALPHA, A, ServedHomes.Stage.LEAVES));
                back.message("stayer", "1", "still here");
                assertEquals("still here", guest.nextText());
                assertTrue(bench.say(ALPHA, A, ServedHomes.Stage.LEFT));
                back.await("<reset");
            }
            assertThrows(ConnectException.class, () -> present("mover", A));
            guest.say("<a xmlns='urn:xmpp:sm:3' h='%d'/>".formatted(guest.handled()));
            bench.servers().sendUsersHome();
            assertTrue(guest.await("<see-other-host.*?</").contains(address(B) + ":"));
        }
    }

    /** Smack and profanity resume after a broken connection, but not after the end of a stream. */
    @ParameterizedTest
    @EnumSource(names = {"LEAVES", "LEFT"})
    void aSessionThatLeavesWithUnacknowledgedMessagesIsDisconnectedSoThatItResumes(
            ServedHomes.Stage stage) throws Exception {
        bench.add("writer", B);
        bench.add("slow", A);
        try (BareStream writer = present("writer", B);
                BareStream reader = present("slow", A)) {
            writer.message("slow", "1", "unacknowledged");
            reader.nextText();

            until("the session is gone", () -> bench.say(ALPHA, A, stage));

            IOException end =
                    assertThrows(
                            IOException.class, () -> reader.await("<stream:error|</stream:stream"));
            assertInstanceOf(EOFException.class, end.getCause());
        }
    }

    @Test
    void onlyAnEmptiedServerIsUpgradedAndACommandThatFailsIsTold() throws Exception {
        bench.add("guest", A);
        try (BareStream guest = present("guest", BETA)) {
            assertRefused("presence-not-drained", () -> bench.servers().upgrade(BETA));
            bench.say(BETA, B, ServedHomes.Stage.LEFT);
            bench.servers().drain(BETA, true);
            assertRefused("presence-last-server", () -> bench.servers().drain(ALPHA, true));
            guest.await("<see-other-host");
            Files.createFile(directory.resolve("refuse"));
            until("beta serves no home", () -> bench.server(BETA).report().serves().isEmpty());
            bench.servers().upgrade(BETA);
            until("it has ended", () -> bench.server(BETA).works());
            assertEquals(
                    "the upgrade command ended with status 1; see the service's log",
                    bench.server(BETA).upgradeTrouble());
            assertEquals(List.of("ran"), Files.readAllLines(directory.resolve("upgrades")));
        } finally {
            bench.servers().drain(BETA, false);
        }
    }

    @Test
    void aStartAfterARepairDoesNotReportTheFormerCause() throws Exception {
        Path certificate = directory.resolve("site/chat.pem");
        bench.kill(BETA);
        Path away = Files.move(certificate, directory.resolve("away.pem"));
        try {
            bench.start(BETA);
            until("the cause is reported", () -> bench.report(BETA).contains("chat.pem"));
        } finally {
            Files.move(away, certificate);
        }
        until("it starts", () -> bench.report(BETA).contains("STARTING"));
        assertFalse(bench.report(BETA).contains("chat.pem"));
    }

    @Test
    void smackGetsEachMessageOnceThoughEjabberdIsKilledUnderTraffic() throws Exception {
        bench.add("writer", A);
        bench.add("reader", A);
        try (SmackUser writer = new SmackUser(bench.site, "writer", address(A), bench.port);
                SmackUser reader = new SmackUser(bench.site, "reader", address(A), bench.port)) {
            List<String> sent = IntStream.range(0, 200).mapToObj(Integer::toString).toList();
            for (String text : sent) {
                assertTrue(writer.send("reader", text));
            }
            until("delivery is under way", () -> reader.received.size() >= 5);
            bench.kill(ALPHA);
            bench.serve(BETA, A);
            until(
                    "all are delivered",
                    () -> reader.received.containsAll(sent) && bench.state().waiting() == 0);
            assertEquals(sent, reader.received);
        }
    }
}
