package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.ChatPair.DOMAIN;
import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.B;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static io.understudy.ejb.presence.PresenceBench.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.access.api.AuditLog;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** PEP, blocking, password change, push notifications and file upload. */
interface AccountScenarios {

    String PUBSUB = "<pubsub xmlns='http://jabber.org/protocol/pubsub'>%s</pubsub>";

    ChatPair pair();

    private static void publish(ChatDevice owner, String node, String text) throws IOException {
        owner.ok(
                "set",
                "",
                PUBSUB.formatted(
                        "<publish node='%s'><item id='current'><data xmlns='urn:example'>%s</data></item></publish>"
                                .formatted(node, text)));
    }

    private static String items(ChatDevice reader, String node) throws IOException {
        return reader.iq("get", "ann@" + DOMAIN, PUBSUB.formatted("<items node='" + node + "'/>"));
    }

    @Test
    default void aContactOnTheOtherServerIsNotifiedOfAnAvatarAndOnlyOmemoKeysArePublic()
            throws Exception {
        ChatDevice ann = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", B);
        bob.stream.say("<presence type='subscribe' to='ann@" + DOMAIN + "'/>");
        ann.sees("type='subscribe'");
        ann.stream.say(
                "<presence type='subscribed' to='bob@"
                        + DOMAIN
                        + "'/><presence type='subscribe' to='bob@"
                        + DOMAIN
                        + "'/>");
        bob.sees("type='subscribe'");
        bob.stream.say("<presence type='subscribed' to='ann@" + DOMAIN + "'/>");
        ann.sees("subscription='both'");
        String feature = "urn:xmpp:avatar:metadata+notify";
        String hash =
                Base64.getEncoder()
                        .encodeToString(
                                MessageDigest.getInstance("SHA-1")
                                        .digest(("client/pc//<" + feature + "<").getBytes(UTF_8)));
        bob.stream.say(
                "<presence><c xmlns='http://jabber.org/protocol/caps' hash='sha-1' node='urn:example' ver='"
                        + hash
                        + "'/></presence>");
        String query = bob.stream.await("<iq [^>]*><query [^>]*disco#info[^>]*>");
        bob.stream.say(
                "<iq type='result' id='%s' to='%s'><query xmlns='http://jabber.org/protocol/disco#info'><identity category='client' type='pc'/><feature var='%s'/></query></iq>"
                        .formatted(
                                query.replaceAll(".* id='([^']*)'.*", "$1"),
                                query.replaceAll(".* from='([^']*)'.*", "$1"),
                                feature));
        until(
                "the capabilities are stored",
                () -> !pair().postgres.query("SELECT count(*) FROM caps_features").equals("0"));
        bob.chat("ann", "answered");
        ann.sees("answered");

        publish(ann, "urn:xmpp:avatar:metadata", "portrait");
        publish(ann, "eu.siacs.conversations.axolotl.devicelist", "keys");
        publish(ann, "urn:xmpp:bookmarks:1", "rooms");

        bob.sees("<event .*portrait");
        ChatDevice stranger = pair().online("cy", "desk", B);
        assertTrue(items(stranger, "eu.siacs.conversations.axolotl.devicelist").contains("keys"));
        assertFalse(items(stranger, "urn:xmpp:avatar:metadata").contains("portrait"));
        assertFalse(items(bob, "urn:xmpp:bookmarks:1").contains("rooms"));
        assertTrue(
                items(pair().online("ann", "phone", B), "urn:xmpp:bookmarks:1").contains("rooms"));

        pair().bench.users().remove("ann");
        assertEquals(
                "0",
                pair().postgres
                        .query(
                                "SELECT (SELECT count(*) FROM pubsub_item) + (SELECT count(*) FROM archive WHERE username = 'ann')"));
    }

    @Test
    default void aBlockOnOneServerHoldsOnTheOther() throws Exception {
        ChatDevice ann = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", B);
        String item = " xmlns='urn:xmpp:blocking'><item jid='bob@" + DOMAIN + "'/>";
        bob.chat("ann", "before");

        ann.ok("set", "", "<block" + item + "</block>");
        bob.chat("ann", "blocked");
        bob.sees("<service-unavailable");
        ann.chat("bob", "to the blocked");
        ann.sees("<not-acceptable");
        ann.ok("set", "", "<unblock" + item + "</unblock>");
        bob.chat("ann", "after");

        assertEquals(List.of("before", "after"), ann.textsUpTo("after"));
        assertEquals(List.of("before", "after"), ann.archive(""));
    }

    @Test
    default void aPasswordChangeEndsOnlyTheOtherSessions() throws Exception {
        ChatDevice desk = pair().online("ann", "desk", A);
        ChatDevice stolen = pair().online("ann", "phone", B);
        String change =
                "<query xmlns='jabber:iq:register'><username>%s</username><password>%s</password></query>";

        assertTrue(
                desk.iq("set", DOMAIN, change.formatted("ann", "short"))
                        .contains("<not-acceptable"));
        assertTrue(
                desk.iq("set", DOMAIN, change.formatted("bob", "a long password"))
                        .contains("<not-allowed"));
        desk.ok("set", DOMAIN, change.formatted("ann", "新しい password"));

        stolen.stream.await("<not-authorized");
        try (BareStream login =
                new BareStream(pair().bench.site, PresenceBench.address(B), pair().bench.port)) {
            assertFalse(login.authenticate("ann", ChatSite.PASSWORD));
            assertTrue(login.authenticate("ann", "新しい password"));
        }
        desk.ping();
    }

    @Test
    default void eachPasswordChangeIsAuditedOnceAndChangesStopWithoutAnAuditLog() throws Exception {
        MemoryAuditLog audit = new MemoryAuditLog();
        ChatDevice cy = pair().online("cy", "desk", B);
        String change =
                "<query xmlns='jabber:iq:register'><username>cy</username><password>%s</password></query>";
        try (PasswordChangeAuditor auditor =
                new PasswordChangeAuditor(
                        BeanContainer.registry(pair().directory.resolve("run")), audit)) {
            auditor.poll();
            audit.records.clear();
            audit.writable = false;
            for (int i = 0; i < 5; i++) {
                cy.ok("set", DOMAIN, change.formatted("password-" + i));
                auditor.poll();
            }
            assertTrue(
                    cy.iq("set", DOMAIN, change.formatted("password-5"))
                            .contains("<resource-constraint"));

            audit.writable = true;
            auditor.poll();
            cy.ok("set", DOMAIN, change.formatted("password-6"));
            auditor.poll();
            auditor.poll();
        }

        assertEquals(6, audit.records.size());
        AuditLog.Deed first = audit.records.get(0);
        assertEquals(
                List.of("cy@" + DOMAIN, "chat", "XMPP presence/users/cy", "DONE"),
                List.of(first.who(), first.how(), first.object(), first.outcome()));
        assertTrue(first.from().startsWith("127."), first.from());
        assertFalse(audit.records.toString().contains("password-"));
    }

    @Test
    default void aPushGatewayIsNotifiedForAnAbsentDeviceWithoutTheText() throws Exception {
        try (PushGateway gateway = new PushGateway(pair().bench.site, ChatPair.PUSH_GATEWAY)) {
            ChatDevice phone = pair().online("ann", "phone", A);
            phone.ok(
                    "set",
                    "",
                    "<enable xmlns='urn:xmpp:push:0' jid='"
                            + ChatPair.PUSH_GATEWAY
                            + "' node='token-1'/>");
            phone.stream.ask("</stream:stream>", "</stream:stream>");
            ChatDevice bob = pair().online("bob", "desk", B);

            bob.chat("ann", "confidential");

            String notification = gateway.awaitNotification();
            assertTrue(notification.contains("node='token-1'"), notification);
            assertFalse(notification.contains("confidential"), notification);
            bob.send("chat", "eve@" + PresenceBench.NETWORK + ".10", "x", "<body>abroad</body>");
            bob.sees("<forbidden");
        }
    }

    private String[] slot(ChatDevice device, int size) throws IOException {
        String slot =
                device.ok(
                        "get",
                        "upload." + DOMAIN,
                        "<request xmlns='urn:xmpp:http:upload:0' filename='图 1.png' size='"
                                + size
                                + "'/>");
        return Stream.of("put", "get")
                .map(verb -> slot.replaceAll(".*<" + verb + " url='([^']*)'.*", "$1"))
                .toArray(String[]::new);
    }

    /** Runs curl against one server, and returns the HTTP status. */
    private String curl(String place, String url, String... options) throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "curl",
                                "-sS",
                                "--noproxy",
                                "*",
                                "-m",
                                "30",
                                "-w",
                                "%{http_code}",
                                "-o",
                                pair().directory.resolve("response").toString(),
                                "--cacert",
                                pair().bench.site.authority().toString(),
                                "--resolve",
                                DOMAIN
                                        + ":"
                                        + pair().bench.webPort
                                        + ":"
                                        + PresenceBench.address(place),
                                url));
        command.addAll(List.of(options));
        Process curl = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(curl.getInputStream().readAllBytes(), UTF_8);
    }

    /** Python's client sends the whole body before it reads the status, as most libraries do. */
    private void assertRefusedAfterTheWholeBody(String status, String url, String file)
            throws Exception {
        String script =
                """
                import http.client, socket, ssl, sys, time, urllib.parse
                address, authority, url, file = sys.argv[1:]
                url = urllib.parse.urlsplit(url)
                body = open(file, "rb").read()
                client = http.client.HTTPConnection(url.netloc)
                client.sock = ssl.create_default_context(cafile=authority).wrap_socket(
                    socket.create_connection((address, url.port), 30), server_hostname=url.hostname)
                def slowly():
                    for start in range(0, len(body), 100000):
                        time.sleep(0.02)
                        yield body[start:start + 100000]
                client.request("PUT", url.path + "?" + url.query, slowly(), {"Content-Length": len(body)})
                print(client.getresponse().status, end="")
                """;
        Process python =
                new ProcessBuilder(
                                "/usr/bin/python3",
                                "-c",
                                script,
                                PresenceBench.address(A),
                                pair().bench.site.authority().toString(),
                                url,
                                file)
                        .redirectErrorStream(true)
                        .start();
        assertEquals(status, new String(python.getInputStream().readAllBytes(), UTF_8));
    }

    @Test
    default void anUploadThroughTheStandbyIsOnBothServersAtOnceAndLimitsHold() throws Exception {
        byte[] content = new byte[1_700_000];
        new Random(1).nextBytes(content);
        String file = Files.write(pair().directory.resolve("upload"), content).toString();
        ChatDevice ann = pair().online("ann", "desk", A);
        String[] urls = slot(ann, content.length);

        assertEquals("403", curl(B, slot(ann, 5)[0], "-X", "PUT", "-d", "too long"));
        assertEquals("403", curl(B, urls[1], "-X", "PUT", "-d", "unsigned"));
        assertEquals("404", curl(A, urls[1]));
        assertEquals("201", curl(B, urls[0], "-T", file));

        for (String place : List.of(ALPHA, BETA)) {
            assertEquals("200", curl(place, urls[1]));
            assertArrayEquals(content, Files.readAllBytes(pair().directory.resolve("response")));
        }
        until(
                "the active node has it in the replicated directory",
                () -> {
                    try (Stream<Path> files =
                            Files.list(pair().directory.resolve("presence-alpha-uploads/files"))) {
                        return files.count() == 1;
                    }
                });
        assertRefusedAfterTheWholeBody("409", urls[0], file);
        assertRefusedAfterTheWholeBody("413", slot(ann, content.length)[0], file);
        assertRefusedAfterTheWholeBody("403", urls[1], file);
        assertTrue(
                ann.iq(
                                "get",
                                "upload." + DOMAIN,
                                "<request xmlns='urn:xmpp:http:upload:0' filename='big' size='3000000'/>")
                        .contains("<file-too-large"));
    }
}
