package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.ChatPair.DOMAIN;
import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static io.understudy.ejb.presence.PresenceBench.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.presence.home.ServedHomes;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Messages between users with several devices (RFC 6121, XEP-0198, XEP-0280, XEP-0313). */
interface DeliveryScenarios {

    ChatPair pair();

    @Test
    default void theHighestPriorityGetsTheMessageAndOtherDevicesGetCarbonCopies() throws Exception {
        ChatDevice desk = pair().connect("ann", A).open("desk").withCarbons().appear(5);
        ChatDevice phone = pair().online("ann", "phone", B);
        ChatDevice bot = pair().connect("ann", B).open("bot").appear(-1);
        ChatDevice bob = pair().online("bob", "desk", B);

        bob.chat("ann", "bare");
        bob.chat("ann/phone", "full");
        desk.chat("bob", "answer");
        bob.send(
                "chat",
                "ann@" + DOMAIN,
                "p",
                "<body>private</body><private xmlns='urn:xmpp:carbons:2'/>");
        desk.appear(0);
        bob.sees("<body>answer");
        desk.chat("bob", "priorities are equal");
        bob.sees("<body>priorities");
        bob.chat("ann/gone", "both");
        bob.chat("ann/bot", "last");

        assertEquals(
                List.of("bare", "received:full", "private", "both", "received:last"),
                desk.textsUpTo("last"));
        assertEquals(
                List.of(
                        "received:bare",
                        "full",
                        "sent:answer",
                        "sent:priorities are equal",
                        "both",
                        "received:last"),
                phone.textsUpTo("last"));
        assertEquals(List.of("last"), bot.textsUpTo("last"));
        List<String> history =
                List.of(
                        "bare",
                        "full",
                        "answer",
                        "private",
                        "priorities are equal",
                        "both",
                        "last");
        assertEquals(history, phone.archive(""));
        assertEquals(history, bob.archive(""));
    }

    @Test
    default void aStalledPhoneKeepsNoMessageFromTheDeskAndGetsEachOnceWhenItResumes()
            throws Exception {
        ChatDevice desk = pair().connect("ann", A).open("desk").appear(0);
        ChatDevice phone = pair().connect("ann", B).open("phone").appear(9);
        ChatDevice bob = pair().online("bob", "desk", A);
        String resume = phone.resumption();
        bob.chat("ann", "unread");
        phone.sees("unread");

        phone.stream.close();
        desk.sees("unread");
        bob.chat("ann", "meanwhile");

        assertEquals(List.of("unread", "meanwhile"), desk.textsUpTo("meanwhile"));
        ChatDevice again = pair().connect("ann", B);
        again.stream.ask(resume, "<resumed");
        bob.chat("ann", "last");
        assertEquals(List.of("unread", "meanwhile", "last"), again.textsUpTo("last"));
    }

    @Test
    default void afterAKillEachDeviceGetsWhatItMissedOnce() throws Exception {
        ChatDevice phone = pair().online("ann", "phone", A);
        ChatDevice desk = pair().online("ann", "desk", B);
        ChatDevice bob = pair().online("bob", "desk", B);
        bob.chat("ann", "read");
        phone.textsUpTo("read");
        String resume = phone.resumption();
        bob.chat("ann", "in flight");
        phone.sees("in flight");

        pair().bench.kill(ALPHA);
        pair().bench.serve(BETA, A);
        bob.chat("ann", "in the gap");
        desk.chat("bob", "from the desk");
        desk.textsUpTo("in the gap");
        desk.acknowledge();

        ChatDevice again = pair().connect("ann", A);
        again.stream.ask(resume, "<failed");
        again.open("phone").withCarbons().appear(0);
        bob.chat("ann", "last");
        assertEquals(
                List.of("in flight", "in the gap", "sent:from the desk", "last"),
                again.textsUpTo("last"));
        assertEquals(List.of("read", "in flight", "in the gap", "last"), desk.textsUpTo("last"));
    }

    @Test
    default void aScriptThatRepeatsIdAndTextInNewSessionsIsDeliveredEachTime() throws Exception {
        for (int run = 0; run < 2; run++) {
            ChatDevice script = pair().connect("bob", A).open("script");
            script.send("chat", "ann@" + DOMAIN, "disk-full-alert", "<body>disk full</body>");
            script.stream.ask("</stream:stream>", "</stream:stream>");

            ChatDevice careless = pair().connect("bob", B);
            careless.stream.bind("careless");
            careless.stream.say(
                    "<message type='chat' to='ann@"
                            + DOMAIN
                            + "' id='disk-full-alert'><body>disk full</body></message>");
            careless.ping();
            careless.stream.close();
        }

        assertEquals(4, pair().bench.state().waiting());
    }

    @Test
    default void messagesWithoutABodyWaitForAnAbsentUserAndATransientTextIsBounced()
            throws Exception {
        ChatDevice bob = pair().online("bob", "desk", A);
        String ann = "ann@" + DOMAIN;
        bob.send("chat", ann, "1", "<composing xmlns='http://jabber.org/protocol/chatstates'/>");
        bob.send(
                "chat", ann, "2", "<key xmlns='urn:example:keys'/><store xmlns='urn:xmpp:hints'/>");
        bob.send("normal", ann, "3", "<reading xmlns='urn:example:sensor'>7</reading>");
        bob.send("chat", ann, "4", "<body>transient</body><no-store xmlns='urn:xmpp:hints'/>");
        bob.sees("<message [^>]*id='4'.*service-unavailable");
        bob.chat("ann", "last");

        ChatDevice reader = pair().online("ann", "desk", B);

        assertEquals(List.of("last"), reader.textsUpTo("last"));
        assertEquals(
                List.of(0L, 1L, 1L),
                Stream.of("<composing", "<key ", "<reading ").map(reader::count).toList());
        assertEquals(1, bob.count("type='error'"));
    }

    @Test
    default void aLongBacklogArrivesInOrderAndAMessageOfThePreviousReleaseComesFirst()
            throws Exception {
        pair().postgres
                .query(
                        "SELECT understudy_presence_post('m', 'ann', '', '<message xmlns=\"jabber:client\" type=\"chat\""
                                + " from=\"bob@chat.example.org/x\" to=\"ann@chat.example.org\"><body>0</body></message>', 'd', 's', false, 1000)");
        ChatDevice bob = pair().online("bob", "desk", A);
        List<String> texts = IntStream.rangeClosed(0, 60).mapToObj(Integer::toString).toList();
        for (String text : texts.subList(1, texts.size())) {
            bob.chat("ann", text);
        }

        ChatDevice ann = pair().online("ann", "desk", B);

        assertEquals(texts, ann.textsUpTo("60"));
        assertEquals(61, pair().bench.state().waiting());
        ann.acknowledge();
        assertEquals(0, pair().bench.state().waiting());
    }

    @Test
    default void acrossACutLinkMessagesAndContactRequestsArriveAndOneAddressKeepsOneSession()
            throws Exception {
        ChatDevice older = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", B);
        pair().bench.link(false);

        bob.chat("ann", "through the database");
        bob.stream.say("<presence type='subscribe' to='ann@" + DOMAIN + "'/>");
        older.sees("type='subscribe'");
        assertEquals(List.of("through the database"), older.textsUpTo("through the database"));
        older.acknowledge();
        older.stream.say("<presence type='subscribed' to='bob@" + DOMAIN + "'/>");
        bob.sees("subscription='to'");
        ChatDevice newer = pair().online("ann", "desk", B);
        pair().bench.link(true);

        older.stream.await("<conflict");
        bob.chat("ann/desk", "last");
        assertEquals(List.of("last"), newer.textsUpTo("last"));
        assertEquals(1, older.count("type='subscribe'"));
        until(
                "bob sees ann as available",
                () -> {
                    bob.ping();
                    String heard = bob.stream.heard();
                    String last =
                            heard.substring(heard.lastIndexOf("from='ann@" + DOMAIN + "/desk'"));
                    return bob.count("unavailable") > 0 && !last.contains("unavailable");
                });
    }

    @Test
    default void aUserWhoWentAheadOfTheHomeIsSentToItsVirtualAddress() throws Exception {
        pair().bench.add("mover", A);
        pair().bench.say(ALPHA, A, ServedHomes.Stage.LEFT);
        ChatDevice ahead = pair().online("mover", "ahead", BETA);

        pair().bench.serve(BETA, A);
        ChatDevice atHome = pair().online("mover", "home", A);

        assertTrue(
                ahead.stream
                        .await("<see-other-host.*?</")
                        .contains(PresenceBench.address(A) + ":"));
        atHome.ping();
    }

    @Test
    default void archivedMessagesExpireAfterAYear() throws Exception {
        ChatDevice bob = pair().online("bob", "desk", A);
        bob.chat("ann", "old");
        bob.chat("ann", "recent");
        String age =
                "UPDATE archive SET timestamp = timestamp - %d * 86400000000 WHERE xml LIKE '%%>%s<%%'";

        pair().postgres.query(age.formatted(364, "recent"));
        pair().postgres.query(age.formatted(366, "old"));

        until("only the old one is gone", () -> bob.archive("").equals(List.of("recent")));
    }
}
