package io.understudy.aaa.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The proxy file, and the routing that follows from it. */
class ProxyFileTest {

    /** Only a host with FreeRADIUS knows it by name. */
    private static final String PROXY_STATE = "Attr-33";

    private static final String FILE =
            """
            local-realms: [Campus.test]
            servers:
              a: { host: 127.0.0.1, secret-file: secret }
              b: { host: "::1", secret-file: secret }
            realms:
              "*": { servers: [a, b] }
              "*.partner.test": { servers: b }
              med.campus.test: { servers: [a] }
              CLINIC: { servers: [a] }
            """;

    @TempDir private Path directory;

    private ProxySettings read(String text) throws IOException {
        Files.writeString(directory.resolve("secret"), "\ufeffshared\r\n");
        Path file =
                Files.writeString(
                        directory.resolve("proxy.yaml"),
                        "\ufeff" + text.replace("\n", "\r\n"),
                        StandardCharsets.UTF_16LE);
        return ProxyFile.read(file, Set.of("old.test"), false);
    }

    @ParameterizedTest
    @CsvSource({
        "ann,",
        "ann@,",
        "ann@CAMPUS.test,",
        "ann@typo.campus.test,",
        "ann@old.test,",
        "CAMPUS\\ann,",
        "ann@nodot,",
        "ann@two..dots,",
        "ann@a b.test,",
        "@far.test, *",
        "ann@partner.test, *",
        "ann@notcampus.test, *",
        "ann@a.b.Partner.test, *.partner.test",
        "ann@med.campus.test, med.campus.test",
        "Clinic\\ann, clinic"
    })
    void theMostSpecificRealmAppliesAndLocalOnesStay(String user, String realm) throws IOException {
        assertEquals(
                Optional.ofNullable(realm), read(FILE).route(user).map(ProxySettings.Route::realm));
    }

    @ParameterizedTest
    @CsvSource({
        "'\"*\"', *, needs quotes",
        "servers: b, servers: c, needs servers from",
        "CLINIC, campus.test, also a local realm",
        "CLINIC, MED.campus.test, listed twice",
        "CLINIC, a*b, not a realm",
        "127.0.0.1, 127.0.0.1:1812, without a port",
        "secret-file, secret, unknown key secret",
        "file: secret, file: lost, lost is missing",
        "secret-file: secret, radsec: true, set radsec.certificate-file",
        "secret-file, 'port: 70000, secret-file', from 1 to 65535",
        "servers: b, 'servers: b, accounting: maybe', true or false",
        "servers: b, 'servers: b, request-attributes: [Colour]', unknown attribute Colour"
    })
    void aMistakeIsNamed(String right, String wrong, String expected) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> read(FILE.replace(right, wrong)))
                        .getMessage();
        assertTrue(message.contains("proxy.yaml") && message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    federation: false                  | false | true  | all
                                                       | true  | false | Calling-Station-Id
                    accounting: true                   | true  | true  | Calling-Station-Id
                    request-attributes: [cisco-avpair] | true  | false | Cisco-AVPair
                    """)
    void aFederationGetsNoAccountingAndOnlyListedAttributes(
            String key, boolean federation, boolean accounting, String forwarded)
            throws IOException {
        ProxySettings settings =
                read(FILE.replace("[a, b]", "[a, b]" + (key == null ? "" : ", " + key)));
        List<String> needed = List.of("User-Name", "State", PROXY_STATE, "Acct-Session-Id");
        List<String> local =
                List.of(
                        "Calling-Station-Id",
                        "Called-Station-Id",
                        "NAS-Port-Id",
                        "Tunnel-Private-Group-Id",
                        "Cisco-AVPair");
        List<String> all = Stream.concat(needed.stream(), local.stream()).toList();
        Packet request =
                new Packet(
                        Packet.ACCESS_REQUEST,
                        1,
                        new byte[20],
                        all.stream().map(name -> Dictionary.parse(name, "0x01")).toList());

        assertEquals(federation, !settings.federationHosts().isEmpty());
        assertEquals(accounting, settings.routes().get("*").accounting());
        assertEquals(
                forwarded.equals("all")
                        ? all
                        : Stream.concat(needed.stream(), Stream.of(forwarded)).toList(),
                forwarded(request, settings.routes().get("*")));
        assertEquals(all, forwarded(request, settings.routes().get("clinic")));
    }

    private static List<String> forwarded(Packet request, ProxySettings.Route route) {
        return ProxyAttributes.ofRequest(request, route, Optional.empty()).stream()
                .map(
                        one ->
                                one.type() == Attribute.PROXY_STATE
                                        ? PROXY_STATE
                                        : Dictionary.find(one).orElseThrow().name())
                .toList();
    }

    @Test
    void aChallengesStateNamesItsServerAndReturnsUnchanged() throws IOException {
        ProxySettings.Route route = read(FILE).routes().get("*");
        Packet challenge =
                new Packet(
                        Packet.ACCESS_CHALLENGE,
                        0,
                        new byte[20],
                        List.of(RadiusRequests.text(Attribute.STATE, "step 2")));
        List<Attribute> sent = ProxyAttributes.ofResponse(challenge, route, route.servers().get(1));

        assertFalse(ProxyAttributes.isStateOf(route.servers().get(0), sent.get(0)));
        assertTrue(ProxyAttributes.isStateOf(route.servers().get(1), sent.get(0)));
        Packet next = new Packet(Packet.ACCESS_REQUEST, 1, new byte[20], sent);
        assertEquals(
                "step 2", ProxyAttributes.ofRequest(next, route, Optional.empty()).get(0).text());
    }

    @ParameterizedTest
    @CsvSource({
        "shared, 2, true, ''",
        "other, 2, true, another secret",
        "shared, 5, false, unexpected code",
        "shared, 2, false, Message-Authenticator",
        "shared, 3, false, ''"
    })
    void aResponseToEapIsVerifiedWithTheServersSecret(
            String secret, int code, boolean signed, String problem) throws Exception {
        ProxySettings.Server server = read(FILE).routes().get("*").servers().get(0);
        byte[] key = secret.getBytes(StandardCharsets.UTF_8);
        ForwardedRequest request =
                ForwardedRequest.of(
                        server,
                        Packet.ACCESS_REQUEST,
                        List.of(Attribute.of(Attribute.EAP_MESSAGE, new byte[5])),
                        new HopKey(key, new byte[16]),
                        new SecureRandom());
        byte[] sent = request.encode(7);
        ByteBuffer unsigned =
                ByteBuffer.wrap(Arrays.copyOf(sent, 20))
                        .put(0, (byte) code)
                        .putShort(2, (short) 20);
        unsigned.put(4, Proof.md5(unsigned.array(), key));
        ByteBuffer response =
                signed
                        ? ByteBuffer.wrap(
                                Proof.answer(
                                        Packet.read(ByteBuffer.wrap(sent)), code, List.of(), key))
                        : unsigned;

        String found = request.problemOf(sent, Packet.read(response)).orElse("");
        assertTrue(problem.isEmpty() ? found.isEmpty() : found.contains(problem), found);
    }
}
