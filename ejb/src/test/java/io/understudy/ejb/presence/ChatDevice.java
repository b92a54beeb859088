package io.understudy.ejb.presence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One device of a user, which speaks XMPP stanza by stanza. */
final class ChatDevice {

    private static final Pattern MESSAGE =
            Pattern.compile("<message[ >].*?</message>(</forwarded></\\w+></message>)?");
    private static final Pattern BODY = Pattern.compile("<body>(.*?)</body>");

    final BareStream stream;

    private String streamId = "";
    private int requests;

    ChatDevice(BareStream stream) {
        this.stream = stream;
    }

    ChatDevice open(String resource) throws IOException {
        streamId = stream.open(resource);
        return this;
    }

    ChatDevice withCarbons() throws IOException {
        ok("set", "", "<enable xmlns='urn:xmpp:carbons:2'/>");
        return this;
    }

    ChatDevice appear(int priority) throws IOException {
        stream.say("<presence><priority>" + priority + "</priority></presence>");
        ping();
        return this;
    }

    void ping() throws IOException {
        ok("get", ChatSite.DOMAIN, "<ping xmlns='urn:xmpp:ping'/>");
    }

    /** Returns the request with which a new connection resumes this one. */
    String resumption() {
        return "<resume xmlns='urn:xmpp:sm:3' previd='%s' h='%d'/>".formatted(streamId, handled());
    }

    /** Returns how many stanzas it has read; a forwarded message is part of another one. */
    long handled() {
        return stream.handled() - count("<forwarded ");
    }

    void acknowledge() throws IOException {
        stream.say("<a xmlns='urn:xmpp:sm:3' h='" + handled() + "'/>");
        ping();
    }

    /** Sends a request, and returns the answer. */
    String iq(String type, String to, String payload) throws IOException {
        String id = "q" + ++requests;
        return stream.ask(
                "<iq type='%s' id='%s'%s>%s</iq>"
                        .formatted(type, id, to.isEmpty() ? "" : " to='" + to + "'", payload),
                "<iq [^>]*id='" + id + "'[^>]*?(/>|>.*?</iq>)");
    }

    String ok(String type, String to, String payload) throws IOException {
        String answer = iq(type, to, payload);
        assertTrue(answer.contains("type='result'"), answer);
        return answer;
    }

    /** Sends a message with any content, and waits until the server has acknowledged it. */
    void send(String type, String to, String id, String content) throws IOException {
        stream.ask(
                "<message type='%s' to='%s' id='%s'>%s</message><r xmlns='urn:xmpp:sm:3'/>"
                        .formatted(type, to, id, content),
                "<a [^>]*>");
    }

    /** Sends a text to a user, or to {@code user/resource}. */
    void chat(String to, String text) throws IOException {
        send(
                "chat",
                to.replaceFirst("/|$", "@" + ChatSite.DOMAIN + "$0"),
                UUID.randomUUID().toString(),
                "<body>" + text + "</body>");
    }

    /** Waits until it has read something, which may have come earlier. */
    void sees(String pattern) throws IOException {
        if (!Pattern.compile(pattern).matcher(stream.heard()).find()) {
            stream.await(pattern);
        }
    }

    long count(String pattern) {
        return Pattern.compile(pattern).matcher(stream.heard()).results().count();
    }

    /**
     * Reads up to a text, and returns all texts so far. A carbon copy starts with "sent:" or
     * "received:", and a message from the archive with "archive:".
     */
    List<String> textsUpTo(String last) throws IOException {
        sees("<body>" + Pattern.quote(last) + "</body>");
        ping();
        List<String> texts = new ArrayList<>();
        for (MatchResult message : MESSAGE.matcher(stream.heard()).results().toList()) {
            Matcher body = BODY.matcher(message.group());
            if (body.find() && !message.group().contains("type='error'")) {
                Matcher wrapper =
                        Pattern.compile("<(sent|received|result) ").matcher(message.group());
                texts.add(
                        (wrapper.find() ? wrapper.group(1).replace("result", "archive") + ":" : "")
                                + body.group(1));
            }
        }
        return texts;
    }

    /** Returns the texts in the user's archive, or in a room's. */
    List<String> archive(String room) throws IOException {
        int start = stream.heard().length();
        ok("set", room, "<query xmlns='urn:xmpp:mam:2'/>");
        return Pattern.compile("<result .*?</result>")
                .matcher(stream.heard().substring(start))
                .results()
                .flatMap(result -> BODY.matcher(result.group()).results())
                .map(body -> body.group(1))
                .toList();
    }
}
