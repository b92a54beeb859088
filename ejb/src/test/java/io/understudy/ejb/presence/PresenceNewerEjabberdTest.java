package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import io.understudy.presence.bench.ScramClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same scenarios on ejabberd 24.12, and what is new in that version. */
@Tag("slow")
class PresenceNewerEjabberdTest extends ChatScenarios {

    PresenceNewerEjabberdTest() {
        super(ChatSite.NEWER_EJABBERD);
    }

    @BeforeAll
    void requireVersion24() throws Exception {
        assertTrue(pair().bench.server(ALPHA).report().version().startsWith("24."));
    }

    /** Logs ann in by SASL2 (XEP-0388) with Bind 2, and returns the server's answer. */
    private static String login(BareStream stream, String identity, String resume)
            throws IOException {
        ScramClient scram = new ScramClient(identity, "ann", ChatSite.PASSWORD);
        String challenge =
                stream.ask(
                        "<authenticate xmlns='urn:xmpp:sasl:2' mechanism='SCRAM-SHA-1'><initial-response>"
                                + scram.first()
                                + "</initial-response>"
                                + resume
                                + "<bind xmlns='urn:xmpp:bind:0'><enable xmlns='urn:xmpp:sm:3' resume='true'/></bind></authenticate>",
                        "<challenge.*?</challenge>");
        return stream.ask(
                "<response xmlns='urn:xmpp:sasl:2'>" + scram.last(challenge) + "</response>",
                "<success.*</success>|<failure.*</failure>");
    }

    @Test
    void aSasl2LoginThatNamesAnotherUserIsRefused() throws Exception {
        try (BareStream stream = connect(A)) {
            String answer = login(stream, "bob@" + ChatSite.DOMAIN, "");

            assertTrue(
                    answer.startsWith("<failure xmlns='urn:xmpp:sasl:2'><invalid-authzid"), answer);
        }
    }

    private BareStream connect(String place) throws Exception {
        return new BareStream(
                pair().bench.site,
                PresenceBench.address(place),
                pair().bench.port,
                " from='ann@" + ChatSite.DOMAIN + "'");
    }

    @ParameterizedTest
    @CsvSource({"chat-a, <resumed", "chat-b, <failed"})
    void aResumptionInsideSasl2RepeatsNothing(String place, String outcome) throws Exception {
        ChatDevice bob = pair().online("bob", "desk", B);
        String resume;
        try (BareStream first = connect(A)) {
            String id = login(first, "", "").replaceAll(".*<enabled [^>]*id='([^']*)'.*", "$1");
            String features = first.await("<stream:features(/>|>.*?</stream:features>)");
            assertFalse(features.contains("<sm "), features);
            ChatDevice phone = new ChatDevice(first).appear(0);
            bob.chat("ann", "read");
            phone.textsUpTo("read");
            resume =
                    "<resume xmlns='urn:xmpp:sm:3' previd='%s' h='%d'/>"
                            .formatted(id, phone.handled());
            bob.chat("ann", "in flight");
            phone.sees("in flight");
        }

        try (BareStream second = connect(place)) {
            String answer = login(second, "", resume);
            assertTrue(answer.contains(outcome), answer);
            ChatDevice phone = new ChatDevice(second).appear(0);
            bob.chat("ann", "last");
            assertEquals(List.of("in flight", "last"), phone.textsUpTo("last"));
        }
    }

    @Test
    void itStartsWithoutItsDatabase() throws Exception {
        pair().bench.kill(BETA);

        pair().bench.start(BETA, "127.0.0.1:1");

        PresenceBench.until("beta is ready", () -> pair().bench.answers(BETA));
        pair().bench.whole();
        pair().online("ann", "desk", B).chat("bob", "it works");
    }
}
