package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import java.io.IOException;
import java.util.Base64;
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
    private static String login(BareStream stream, String resume) throws IOException {
        String plain =
                Base64.getEncoder().encodeToString(("\0ann\0" + ChatSite.PASSWORD).getBytes(UTF_8));
        return stream.ask(
                "<authenticate xmlns='urn:xmpp:sasl:2' mechanism='PLAIN'><initial-response>"
                        + plain
                        + "</initial-response>"
                        + resume
                        + "<bind xmlns='urn:xmpp:bind:0'><enable xmlns='urn:xmpp:sm:3' resume='true'/></bind></authenticate>",
                "<success.*</success>");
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
            String id = login(first, "").replaceAll(".*<enabled [^>]*id='([^']*)'.*", "$1");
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
            String answer = login(second, resume);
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
