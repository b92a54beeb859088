package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.ChatPair.DOMAIN;
import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Group chat (XEP-0045). The rooms start on alpha. */
interface RoomScenarios {

    String MUC = "http://jabber.org/protocol/muc";
    String SUBJECT = "<subject[ />]";

    ChatPair pair();

    private static String room(String name) {
        return name + "@conference." + DOMAIN;
    }

    private static void join(ChatDevice device, String room, String nick, String options)
            throws IOException {
        device.stream.ask(
                "<presence to='%s/%s'><x xmlns='%s'>%s</x></presence>"
                        .formatted(room, nick, MUC, options),
                SUBJECT + "|type='error'");
    }

    private static void assertJoinAnswer(String expected, ChatDevice device, String room)
            throws IOException {
        String nick = UUID.randomUUID().toString();
        String answer =
                device.stream.ask(
                        "<presence to='%s/%s'><x xmlns='%s'/></presence>"
                                .formatted(room, nick, MUC),
                        "<presence [^>]*/" + nick + "'.*?</presence>");
        assertTrue(answer.contains(expected), answer);
    }

    private static void say(ChatDevice device, String room, String text) throws IOException {
        device.send("groupchat", room, UUID.randomUUID().toString(), "<body>" + text + "</body>");
    }

    private static void configure(ChatDevice owner, String room, Map<String, String> options)
            throws IOException {
        StringBuilder form =
                new StringBuilder(
                        "<field var='FORM_TYPE'><value>" + MUC + "#roomconfig</value></field>");
        options.forEach(
                (key, value) ->
                        form.append(
                                "<field var='muc#roomconfig_%s'><value>%s</value></field>"
                                        .formatted(key, value)));
        owner.ok(
                "set",
                room,
                "<query xmlns='"
                        + MUC
                        + "#owner'><x xmlns='jabber:x:data' type='submit'>"
                        + form
                        + "</x></query>");
    }

    private static void administer(ChatDevice owner, String room, String item) throws IOException {
        owner.ok("set", room, "<query xmlns='" + MUC + "#admin'><item " + item + "/></query>");
    }

    /**
     * Moves in the worse order: a device on alpha first rejoins the rooms that are about to end.
     */
    private void moveRoomsToBeta(ChatDevice onAlpha, int joinedRooms) throws IOException {
        pair().bench.activateUnannounced(BETA);
        for (int room = 0; room < joinedRooms; room++) {
            onAlpha.stream.await(SUBJECT);
        }
        pair().bench.activate(BETA);
        for (int room = 0; room < joinedRooms; room++) {
            onAlpha.stream.await(SUBJECT);
        }
    }

    @Test
    default void aRoomSurvivesAKillWithItsSettingsAndHistory() throws Exception {
        String room = room("ops");
        ChatDevice ann = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", B);
        join(ann, room, "ann", "");
        configure(
                ann,
                room,
                Map.of("persistentroom", "0", "passwordprotectedroom", "1", "roomsecret", "open"));
        join(bob, room, "bob", "<password>open</password>");
        ann.send("groupchat", room, "s", "<subject>on call</subject>");
        ann.send("groupchat", room, "unacknowledged", "<body>before</body>");
        bob.sees("on call");

        pair().bench.kill(ALPHA);
        say(bob, room, "while no server has the room");
        pair().bench.activate(BETA);
        pair().bench.serve(BETA, A);

        ChatDevice cy = pair().online("cy", "desk", A);
        bob.stream.await("on call");
        assertTrue(cy.iq("set", room, "<query xmlns='urn:xmpp:mam:2'/>").contains("<forbidden"));
        join(cy, room, "cy", "");
        cy.sees("<not-authorized");
        ChatDevice again = pair().connect("ann", A);
        again.stream.ask(ann.resumption(), "<failed");
        again.open("desk").appear(0);
        join(again, room, "ann", "<password>open</password>");
        again.send("groupchat", room, "unacknowledged", "<body>before</body>");
        say(again, room, "after");
        List<String> all = List.of("before", "while no server has the room", "after");
        assertEquals(all, again.textsUpTo("after"));
        assertEquals(all, bob.textsUpTo("after"));
        assertEquals(all, bob.archive(room));
        again.sees("affiliation='owner'");
        again.sees("<subject>on call");
        again.sees("from='" + room + "/bob'");
    }

    @Test
    default void occupantsTalkAcrossACutLinkAndSeeOneAnotherAfterTheRoomHasMoved()
            throws Exception {
        String room = room("值班");
        ChatDevice ann = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", B);
        join(ann, room, "ann", "");
        join(bob, room, "小波", "");

        pair().bench.link(false);
        say(ann, room, "one");
        say(bob, room, "two");
        assertEquals(List.of("one", "two"), ann.textsUpTo("two"));
        assertTrue(
                bob.iq("get", room, "<query xmlns='http://jabber.org/protocol/disco#info'/>")
                        .contains("<remote-server-timeout"));
        pair().bench.link(true);
        bob.stream.await(SUBJECT);
        moveRoomsToBeta(ann, 1);
        bob.stream.await(SUBJECT);

        ann.send("chat", room + "/小波", "w", "<body>whisper</body>");
        bob.sees("whisper");
        say(bob, room, "last");
        assertEquals(List.of("one", "two", "whisper", "last"), bob.textsUpTo("last"));
        assertEquals(List.of("one", "two", "last"), ann.textsUpTo("last"));
        assertEquals(List.of("one", "two", "last"), ann.archive(room));
    }

    @Test
    default void visitorsAndStrangersCannotWriteAndABannedUserReadsNoMore() throws Exception {
        String room = room("strict");
        ChatDevice ann = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", B);
        ChatDevice cy = pair().online("cy", "desk", B);
        join(ann, room, "ann", "");
        configure(ann, room, Map.of("moderatedroom", "1"));
        join(bob, room, "bob", "");

        say(cy, room, "stranger");
        cy.sees("<not-acceptable");
        administer(ann, room, "nick='bob' role='visitor'");
        bob.sees("role='visitor'");
        say(bob, room, "visitor");
        bob.sees("<forbidden");
        administer(ann, room, "jid='bob@" + DOMAIN + "' affiliation='outcast'");
        bob.sees("code='301'");
        say(ann, room, "secret");

        assertEquals(List.of("secret"), ann.textsUpTo("secret"));
        ann.chat("bob", "last");
        assertEquals(List.of("last"), bob.textsUpTo("last"));
        assertTrue(bob.iq("set", room, "<query xmlns='urn:xmpp:mam:2'/>").contains("<forbidden"));
        assertJoinAnswer("<forbidden", bob, room);

        configure(ann, room, Map.of("membersonly", "1"));
        administer(ann, room, "jid='cy@" + DOMAIN + "' affiliation='member'");
        administer(ann, room, "jid='cy@" + DOMAIN + "' affiliation='none'");
        assertJoinAnswer("<registration-required", cy, room);
    }

    @Test
    default void aNewUserWithARemovedUsersNameInheritsNoAffiliation() throws Exception {
        String closed = room("closed");
        String moderated = room("moderated");
        String open = room("open");
        ChatDevice ann = pair().online("ann", "desk", A);
        for (String room : List.of(closed, moderated, open)) {
            join(ann, room, "ann", "");
            administer(ann, room, "jid='bob@" + DOMAIN + "' affiliation='owner'");
            administer(ann, room, "jid='cy@" + DOMAIN + "' affiliation='member'");
        }
        configure(ann, closed, Map.of("membersonly", "1", "moderatedroom", "1"));
        configure(ann, moderated, Map.of("moderatedroom", "1"));
        // After the move, a room without occupants exists only in the database.
        ann.stream.ask(
                "<presence type='unavailable' to='" + closed + "/ann'/>", "type='unavailable'");
        moveRoomsToBeta(ann, 2);

        pair().bench.users().remove("bob");
        pair().bench.add("bob", "");

        ChatDevice bob = pair().online("bob", "desk", A);
        assertJoinAnswer("<registration-required", bob, closed);
        assertJoinAnswer("role='visitor' affiliation='none'", bob, moderated);
        assertJoinAnswer("role='participant' affiliation='none'", bob, open);
        assertJoinAnswer("affiliation='member'", pair().online("cy", "desk", B), closed);
    }

    @Test
    default void aRoomThatCannotStartBlocksOnlyItsOwnRemovedUsersAndIsGivenUp() throws Exception {
        String options =
                "[{persistent,true},{affiliations,[{{<<\"dee\">>,<<\""
                        + DOMAIN
                        + "\">>,<<>>},{owner,<<>>}}]}%s]";
        String insert =
                "INSERT INTO muc_room (name, host, opts) VALUES ('%s', 'conference."
                        + DOMAIN
                        + "', '%s')";
        pair().postgres.query(insert.formatted("broken", options.formatted(",{subscribers,17}")));
        pair().postgres.query(insert.formatted("unreadable", "[{"));
        try {
            pair().bench.add("dee", "");
            pair().bench.users().remove("dee");
            pair().bench.users().remove("bob");
            pair().bench.add("dee", "");
            pair().bench.add("bob", "");

            pair().online("bob", "desk", B);
            Path log = pair().directory.resolve("presence-alpha/own/ejabberd.log");
            PresenceBench.until(
                    "the server gives up",
                    () ->
                            Files.readString(log)
                                    .contains("dee cannot be revoked in these rooms: broken."));
            assertEquals(
                    "dee", pair().postgres.query("SELECT name FROM understudy_presence_removal"));

            pair().postgres
                    .query(
                            "UPDATE muc_room SET opts = '"
                                    + options.formatted("")
                                    + "' WHERE name = 'broken'");
            assertJoinAnswer("affiliation='none'", pair().online("dee", "desk", B), room("broken"));
        } finally {
            pair().postgres.query("DELETE FROM muc_room WHERE name IN ('broken', 'unreadable')");
        }
    }

    @Test
    default void anInvitationWaitsAndHistoryFollowsTheRequestAndEndsWithTheRoom() throws Exception {
        String room = room("lunch");
        ChatDevice ann = pair().online("ann", "desk", B);
        // The first message does not wait for the end of the join.
        ann.stream.say(
                "<presence to='%s/ann'><x xmlns='%s'/></presence>".formatted(room, MUC)
                        + "<message type='groupchat' to='"
                        + room
                        + "'><body>one</body></message>");
        ann.sees("<body>one");
        say(ann, room, "two");
        say(ann, room, "three");
        assertEquals(List.of("one", "two", "three"), ann.textsUpTo("three"));
        ann.send(
                "normal",
                room,
                "i",
                "<x xmlns='" + MUC + "#user'><invite to='bob@" + DOMAIN + "'/></x>");
        PresenceBench.until("the invitation waits", () -> pair().bench.state().waiting() == 1);

        ChatDevice bob = pair().online("bob", "desk", A);
        bob.sees("<invite ");
        join(bob, room, "bob", "<history maxstanzas='2'/>");
        assertEquals(
                List.of("two", "three"),
                bob.textsUpTo("three").stream().filter(text -> !text.contains("invites")).toList());
        assertTrue(
                bob.ok(
                                "get",
                                "conference." + DOMAIN,
                                "<query xmlns='http://jabber.org/protocol/disco#items'/>")
                        .contains(room));

        destroy(ann, "lunch");
        ChatDevice cy = pair().online("cy", "desk", A);
        join(cy, room, "cy", "");
        assertEquals(List.of(), cy.archive(room));
    }

    private void destroy(ChatDevice owner, String name) throws Exception {
        owner.ok("set", room(name), "<query xmlns='" + MUC + "#owner'><destroy/></query>");
        PresenceBench.until("the room is gone", () -> !exists(name));
        owner.iq("get", room(name), "<query xmlns='http://jabber.org/protocol/disco#info'/>");
    }

    private boolean exists(String name) throws Exception {
        return !pair().postgres
                .query("SELECT count(*) FROM muc_room WHERE name = '" + name + "'")
                .equals("0");
    }

    @Test
    default void occupantsOfADestroyedRoomHaveNoAccessToTheNextOfThatName() throws Exception {
        String room = room("reused");
        ChatDevice ann = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", B);
        ChatDevice cy = pair().online("cy", "desk", A);
        join(ann, room, "ann", "");
        join(bob, room, "bob", "");
        pair().bench.link(false);
        destroy(ann, "reused");
        say(bob, room, "between");
        join(cy, room, "cy", "");
        say(ann, room, "intruder");
        say(cy, room, "secret");

        bob.sees("<destroy");
        pair().bench.link(true);
        assertEquals(List.of("secret"), cy.archive(room));
        cy.chat("ann", "last");
        cy.chat("bob", "last");
        assertFalse(ann.textsUpTo("last").contains("secret"));
        assertFalse(bob.textsUpTo("last").contains("secret"));
    }

    @Test
    default void aMoveKeepsOccupantsAfterANewPasswordAndRevivesNoRoom() throws Exception {
        String room = room("locked");
        ChatDevice ann = pair().online("ann", "desk", A);
        join(ann, room("ended"), "ann", "");
        destroy(ann, "ended");
        join(ann, room, "ann", "");
        configure(ann, room, Map.of("passwordprotectedroom", "1", "roomsecret", "new"));

        moveRoomsToBeta(ann, 1);

        say(ann, room, "still here");
        assertEquals(List.of("still here"), ann.archive(room));
        assertFalse(exists("ended"));
        assertJoinAnswer("<not-authorized", pair().online("bob", "desk", B), room);
    }
}
