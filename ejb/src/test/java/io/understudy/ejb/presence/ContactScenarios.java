package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.ChatPair.DOMAIN;
import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.B;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.part.control.ServiceException;
import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Contact groups, disabled and removed users, names, and sessions that are lost with their server.
 */
interface ContactScenarios {

    String ROSTER = "<query xmlns='jabber:iq:roster'/>";

    ChatPair pair();

    private void change(String user, List<String> groups, Boolean disabled) throws Exception {
        pair().bench
                .users()
                .update(user, new PresenceUserRequest(null, null, null, groups, disabled));
    }

    private boolean logsIn(String user, String password) throws Exception {
        try (BareStream stream =
                new BareStream(pair().bench.site, PresenceBench.address(B), pair().bench.port)) {
            return stream.authenticate(user, password);
        }
    }

    private ChatDevice withRoster(String user, String place) throws Exception {
        ChatDevice device = pair().connect(user, place).open("desk");
        device.ok("get", "", ROSTER);
        return device.appear(0);
    }

    private static String gone(String from) {
        return "<presence (?=[^>]*from='" + from + ")[^>]*type='unavailable'";
    }

    @Test
    default void membersOfAContactGroupSeeEachOtherInOpenSessions() throws Exception {
        ChatDevice ann = withRoster("ann", A);
        ChatDevice bob = withRoster("bob", B);
        change("ann", List.of("运维"), null);
        change("bob", List.of("运维"), null);
        ann.sees("jid='bob@[^>]*><group>运维");
        ann.sees("<presence [^>]*from='bob@");
        bob.sees("<presence [^>]*from='ann@");
        assertFalse(withRoster("cy", A).stream.heard().contains("bob@"));

        change("bob", List.of(), null);
        ann.sees("subscription='remove'");
        assertFalse(ann.ok("get", "", ROSTER).contains("bob@"));
    }

    @Test
    default void usersWhoAddEachOtherAtTheSameTimeBecomeMutualContacts() throws Exception {
        for (int i = 0; i < 10; i++) {
            String left = "left" + i;
            String right = "right" + i;
            pair().bench.add(left, "");
            pair().bench.add(right, "");
            ChatDevice first = withRoster(left, A);
            ChatDevice second = withRoster(right, B);
            for (String type : List.of("subscribe", "subscribed")) {
                String presence = "<presence type='" + type + "' to='%s@" + DOMAIN + "'/>";
                first.stream.say(presence.formatted(right));
                second.stream.say(presence.formatted(left));
                first.ping();
                second.ping();
            }
            for (ChatDevice device : List.of(first, second)) {
                String roster = device.ok("get", "", ROSTER);
                assertTrue(roster.contains("subscription='both'"), roster);
            }
        }
    }

    @Test
    default void aDisabledUserIsLoggedOutAndKeepsMessagesUntilEnabled() throws Exception {
        ChatDevice ann = pair().online("ann", "desk", A);
        change("ann", null, true);
        ann.sees("<stream:error");
        assertFalse(logsIn("ann", ChatSite.PASSWORD));
        pair().online("bob", "desk", B).chat("ann", "kept");
        change("ann", null, false);
        assertEquals(List.of("kept"), pair().online("ann", "desk", B).textsUpTo("kept"));
    }

    @Test
    default void aRemovalReachesContactsAndLeavesNoBlockList() throws Exception {
        ChatDevice ann = withRoster("ann", A);
        ChatDevice bob = withRoster("bob", B);
        ChatDevice cy = withRoster("cy", B);
        cy.stream.say("<presence type='subscribe' to='ann@" + DOMAIN + "'/>");
        ann.sees("type='subscribe'");
        ann.stream.say("<presence type='subscribed' to='cy@" + DOMAIN + "'/>");
        cy.sees("subscription='to'");
        ann.ok(
                "set",
                "",
                "<block xmlns='urn:xmpp:blocking'><item jid='bob@" + DOMAIN + "'/></block>");
        bob.chat("ann", "blocked");
        bob.sees("<service-unavailable");

        pair().bench.users().remove("ann");
        cy.sees("subscription='remove'");
        pair().bench.add("ann", "");
        ChatDevice successor = pair().online("ann", "desk", A);
        PresenceBench.until(
                "bob's server has dropped the cached block list",
                () -> {
                    long refusals = bob.count("<service-unavailable");
                    bob.chat("ann", "welcome");
                    return bob.count("<service-unavailable") == refusals;
                });
        assertEquals(List.of("welcome"), successor.textsUpTo("welcome"));
    }

    @Test
    default void undoingAnImportKeepsUsersWhoHaveData() throws Exception {
        BeanContainer beans = pair().bench.application();
        long id =
                UserImportTest.importUsers(
                                beans, "name,password\nbusy,password-1\nidle,password-2\n", "test")
                        .id();
        pair().online("ann", "desk", A).chat("busy", "hello");
        beans.get(ImportService.class).undo(BuiltInService.PRESENCE, id);
        assertTrue(logsIn("busy", "password-1"));
        assertFalse(logsIn("idle", "password-2"));
    }

    @Test
    default void namesAndPasswordsArePreparedAsClientsDo() throws Exception {
        for (String name : List.of("刘𬱖", "محمد1", "דוד.it")) {
            ServiceException refusal =
                    assertThrows(ServiceException.class, () -> pair().bench.add(name, ""));
            assertTrue(refusal.faults().toString().contains("U+"), refusal.faults()::toString);
        }
        PresenceUserService users = pair().bench.users();
        assertThrows(
                ServiceException.class,
                () ->
                        users.create(
                                "mixed",
                                new PresenceUserRequest("סיסמה12345", null, null, null, null)));
        users.create(
                "محمد",
                new PresenceUserRequest(
                        "love❤" + Character.toString(0xFE0F) + "you-27", null, null, null, null));
        assertTrue(logsIn("محمد", "love❤you-27"));
    }

    @Test
    default void failedLoginsAreLoggedWithTheirAddressAndLockOnlyThatUser() throws Exception {
        pair().bench.add("forgetful", "");
        for (int i = 0; i < 10; i++) {
            assertFalse(logsIn("forgetful", "wrong"));
        }
        assertFalse(logsIn("forgetful", ChatSite.PASSWORD));
        assertTrue(logsIn("ann", ChatSite.PASSWORD));
        Path log = pair().directory.resolve("presence-beta/own/ejabberd.log");
        PresenceBench.until(
                "the log has the address",
                () -> Files.readString(log).contains("Failed login of forgetful from 127."));
    }

    @Test
    default void aLostServersBotsAndDirectedPresencesAreShownAsGone() throws Exception {
        String room = "bots@conference." + DOMAIN;
        String join =
                "<presence to='" + room + "/%s'><x xmlns='" + RoomScenarios.MUC + "'/></presence>";
        ChatDevice ann = pair().online("ann", "desk", A);
        ann.stream.ask(join.formatted("ann"), RoomScenarios.SUBJECT);
        pair().connect("bob", B)
                .open("bot")
                .stream
                .ask(join.formatted("bot"), RoomScenarios.SUBJECT);
        ChatDevice cy = pair().online("cy", "desk", B);
        cy.stream.say("<presence to='ann@" + DOMAIN + "'/>");
        cy.chat("ann", "here");
        ann.sees("<body>here");
        pair().bench.kill(PresenceBench.BETA);
        ann.sees(gone(room + "/bot"));
        ann.sees(gone("cy@"));
    }

    @Test
    default void theWebPortServesTheClient() throws Exception {
        Process curl =
                new ProcessBuilder(
                                "curl",
                                "-sSfk",
                                "--noproxy",
                                "*",
                                "-m",
                                "30",
                                "https://"
                                        + PresenceBench.address(B)
                                        + ":"
                                        + pair().bench.webPort
                                        + "/")
                        .redirectErrorStream(true)
                        .start();
        String page = new String(curl.getInputStream().readAllBytes(), UTF_8);
        assertTrue(page.contains("data-domain=\"" + DOMAIN), page);
    }
}
