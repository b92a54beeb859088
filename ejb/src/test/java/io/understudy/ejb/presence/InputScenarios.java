package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.AccountScenarios.PUBSUB;
import static io.understudy.ejb.presence.ChatPair.DOMAIN;
import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.WebSocketFrames.FIRST;
import static io.understudy.ejb.presence.WebSocketFrames.LAST;
import static io.understudy.ejb.presence.WebSocketFrames.MIDDLE;
import static io.understudy.ejb.presence.WebSocketFrames.TEXT;
import static io.understudy.ejb.presence.WebSocketFrames.header;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import io.understudy.presence.bench.ScramClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Input that ejabberd does not check by itself. */
interface InputScenarios {

    int MAX_STANZA = 256 * 1024;
    String PAGE = "<set xmlns='http://jabber.org/protocol/rsm'><max>1</max>%s</set>";

    ChatPair pair();

    private BareStream connect() throws Exception {
        return new BareStream(pair().bench.site, PresenceBench.address(A), pair().bench.port);
    }

    @Test
    default void plainIsRefusedWithoutADirectory() throws Exception {
        try (BareStream stream = connect()) {
            assertFalse(stream.heard().contains("PLAIN"), stream::heard);
            String answer = stream.authenticatePlain("", "ann", ChatSite.PASSWORD);
            assertTrue(answer.contains("<invalid-mechanism"), answer);
        }
    }

    @Test
    default void aScramLoginThatNamesAnotherUserIsRefused() throws Exception {
        try (BareStream stream = connect()) {
            assertFalse(stream.authenticate("bob@" + DOMAIN, "ann", ChatSite.PASSWORD));
            assertTrue(stream.heard().contains("<invalid-authzid"), stream::heard);
            stream.await("</stream:stream>");
        }
        try (BareStream stream = connect()) {
            assertTrue(stream.authenticate("Ann@" + DOMAIN, "ann", ChatSite.PASSWORD));
        }
    }

    @Test
    default void aMalformedPageIsABadRequestAndValidPagesWork() throws Exception {
        ChatDevice ann = pair().online("ann", "desk", A);
        ann.ok(
                "set",
                "",
                PUBSUB.formatted(
                        "<publish node='notes'><item id='one'><data xmlns='urn:example'/></item></publish>"));
        String items = PUBSUB.formatted("<items node='notes'/>" + PAGE);
        String listing =
                "<query xmlns='http://jabber.org/protocol/disco#items' node='notes'>"
                        + PAGE
                        + "</query>";
        String early = "<after>2000-01-01T00:00:00Z</after>";
        String late = "<before>2999-01-01T00:00:00.5Z</before>";

        for (String page :
                List.of(
                        "<after>o'clock</after>",
                        "<before>noon</before>",
                        "<after/>",
                        early + late)) {
            for (String answer :
                    List.of(
                            ann.iq("get", "", items.formatted(page)),
                            ann.iq("get", "bob@" + DOMAIN, items.formatted(page)),
                            ann.iq("get", "pubsub." + DOMAIN, items.formatted(page)),
                            ann.iq("get", "pubsub." + DOMAIN, listing.formatted(page)))) {
                assertTrue(answer.contains("<bad-request"), answer);
            }
        }
        for (String page : List.of("", "<before/>", early, late)) {
            assertTrue(ann.ok("get", "", items.formatted(page)).contains("id='one'"), page);
        }
        ann.ok(
                "get",
                "conference." + DOMAIN,
                listing.replace(" node='notes'", "").formatted("<after>room</after>"));
    }

    @Test
    default void unverifiableCapabilitiesAreNotLookedUp() throws Exception {
        ChatDevice ann = pair().online("ann", "desk", B);
        String presence =
                "<presence><c xmlns='http://jabber.org/protocol/caps' node='urn:example' %s/></presence>";

        for (String attributes :
                List.of(
                        "ver='legacy'",
                        "ver='odd' hash='odd'",
                        "ver='hashed' hash='sha-1' ext='extra'")) {
            ann.stream.say(presence.formatted(attributes));
        }
        ann.sees("urn:example#hashed");
        ann.ping();

        assertEquals(1, ann.count("urn:example#"), ann.stream::heard);
    }

    /** Returns a stream header of this many bytes. */
    private static String open(int size) {
        String start =
                "<open xmlns='urn:ietf:params:xml:ns:xmpp-framing' version='1.0' to='"
                        + DOMAIN
                        + "'";
        return start + " ".repeat(size - start.length() - 2) + "/>";
    }

    @Test
    default void eachWebSocketMessageIsAcceptedUpToTheLimit() throws Exception {
        try (WebSocketFrames client = new WebSocketFrames(pair().bench)) {
            String open = open(MAX_STANZA);
            client.send(FIRST, open.substring(0, 100));
            client.send(MIDDLE, open.substring(100, 1000));
            client.send(LAST, open.substring(1000));
            assertTrue(client.next().startsWith("<open"));
            assertTrue(client.next().contains("SCRAM-SHA-1"));

            client.send(TEXT, "<abort xmlns='urn:ietf:params:xml:ns:xmpp-sasl'/>");
            assertTrue(client.next().contains("<aborted"));
        }
    }

    /** The messages exceed the shaper's burst, so reading is paused and resumed. */
    @Test
    default void aWebSocketSessionLogsInAndIsServedWhileItIsThrottled() throws Exception {
        String sasl = " xmlns='urn:ietf:params:xml:ns:xmpp-sasl'";
        String iq = "<iq xmlns='jabber:client' id='q' type='%s'>%s</iq>";
        ScramClient scram = new ScramClient("", "ann", ChatSite.PASSWORD);
        try (WebSocketFrames client = new WebSocketFrames(pair().bench)) {
            client.send(TEXT, open(200));
            client.next();
            client.next();
            client.send(
                    TEXT, "<auth" + sasl + " mechanism='SCRAM-SHA-1'>" + scram.first() + "</auth>");
            client.send(TEXT, "<response" + sasl + ">" + scram.last(client.next()) + "</response>");
            assertTrue(client.next().startsWith("<success"));
            client.send(TEXT, open(200));
            client.next();
            client.next();
            client.send(
                    TEXT, iq.formatted("set", "<bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'/>"));
            assertTrue(client.next().contains("<jid>ann@"));

            for (int i = 0; i < 3; i++) {
                client.send(
                        TEXT,
                        iq.formatted(
                                "get", "<ping xmlns='urn:xmpp:ping'" + " ".repeat(200_000) + "/>"));
                assertTrue(client.next().contains("type='result'"));
            }
        }
    }

    @Test
    default void aWebSocketMessageBeyondTheLimitClosesTheConnectionAtItsHeader() throws Exception {
        try (WebSocketFrames client = new WebSocketFrames(pair().bench)) {
            for (byte part : header(TEXT, MAX_STANZA + 1)) {
                client.write(new byte[] {part});
            }
            assertEquals("closed 1009", client.next());
            assertTrue(client.isClosedByServer());
        }
        try (WebSocketFrames client = new WebSocketFrames(pair().bench)) {
            client.send(FIRST, " ".repeat(1024));
            for (int sent = 1024; sent < MAX_STANZA; sent += 1024) {
                client.send(MIDDLE, " ".repeat(1024));
            }
            client.write(header(MIDDLE, 1));
            assertEquals("closed 1009", client.next());
        }
        try (WebSocketFrames client = new WebSocketFrames(pair().bench)) {
            client.write(new byte[] {(byte) TEXT, 5});
            assertEquals("closed 1002", client.next(), "a frame without a mask");
        }
    }
}
