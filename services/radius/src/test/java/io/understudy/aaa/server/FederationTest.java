package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data that a federation's proxy receives about a local user who roams. */
class FederationTest {

    private static final String MARKED = "radius.federation-clients=192.0.2.1, 127.0.0.0/8\n";
    private static final int CUI = 89;
    private static final String POLICY =
            """
            nas:
              - { id: 1, nasname: 127.0.0.1, shortname: national, secret: shared-by-both }
            radcheck:
              - { id: 1, username: ann, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 2, username: bob, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 3, username: pooled, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 4, username: pooled, attribute: Pool-Name, op: ":=", value: campus }
            radreply:
              - { id: 1, username: ann, attribute: Tunnel-Private-Group-Id, op: "=", value: "40" }
              - { id: 2, username: ann, attribute: Cisco-AVPair, op: "+=", value: "shell:priv-lvl=15" }
              - { id: 3, username: ann, attribute: Reply-Message, op: "=", value: "Hello ann" }
              - { id: 4, username: ann, attribute: Class, op: "=", value: staff }
              - { id: 5, username: ann, attribute: Session-Timeout, op: "=", value: "600" }
            """;

    @TempDir private Path directory;
    private final RadiusRequests requests = new RadiusRequests(new Random(1), RadiusHere.SECRET);

    private RadiusHere server(String name, String settings) throws IOException {
        return new RadiusHere(
                Files.createDirectories(directory.resolve(name)), POLICY, 5_000, settings);
    }

    private Packet logIn(RadiusHere server, String user, String password, String operator)
            throws Exception {
        byte[] authenticator = requests.authenticator();
        return server.ask(
                        requests.login(
                                true,
                                authenticator,
                                Dictionary.parse("User-Name", user),
                                requests.password(password, authenticator),
                                Dictionary.parse("Operator-Name", operator),
                                Attribute.of(CUI, new byte[1])))
                .orElseThrow();
    }

    private static List<String> names(Packet response) {
        return response.attributes().stream()
                .map(one -> Dictionary.shown(one).replaceAll("[: ].*", ""))
                .filter(name -> !name.equals("Message-Authenticator"))
                .sorted()
                .toList();
    }

    @Test
    void onlyAMarkedClientGetsNoLocalAuthorization() throws Exception {
        try (RadiusHere marked = server("marked", MARKED);
                RadiusHere other = server("other", "radius.federation-clients=192.0.2.1")) {
            assertEquals(
                    List.of("Chargeable-User-Identity", "Session-Timeout"),
                    names(logIn(marked, "ann", "right", "1far.test")));
            assertEquals(List.of(), names(logIn(marked, "ann", "wrong", "1far.test")));
            assertTrue(names(logIn(other, "ann", "right", "1far.test")).contains("Cisco-AVPair"));

            // Without a database, a login that needs an address is rejected.
            assertEquals(Packet.ACCESS_ACCEPT, logIn(marked, "pooled", "right", "1a.test").code());
            assertEquals(Packet.ACCESS_REJECT, logIn(other, "pooled", "right", "1a.test").code());
        }
    }

    @Test
    void withoutTheSettingTheServersOfTheLastRealmAreTheFederation() throws Exception {
        Files.writeString(directory.resolve("secret"), "shared-with-the-federation");
        Files.writeString(
                directory.resolve("proxy.yaml"),
                """
                local-realms: [campus.test]
                servers: { national: { host: localhost, port: %d, secret-file: secret } }
                realms: { "*": { servers: [national] } }
                """
                        .formatted(FreePorts.next()));
        try (RadiusHere server = server("alpha", "radius.proxy-file=../proxy.yaml")) {
            assertEquals(
                    List.of("Chargeable-User-Identity", "Session-Timeout"),
                    names(logIn(server, "ann", "right", "1far.test")));
        }
    }

    @Test
    void anIdentityDependsOnUserOperatorAndKeyOnly() throws Exception {
        Files.write(directory.resolve("key"), Base64.getEncoder().encode(new byte[32]));
        try (RadiusHere alpha = server("alpha", "radius.key-file=../key");
                RadiusHere beta = server("beta", "radius.key-file=../key");
                RadiusHere keyless = server("keyless", "")) {
            String ann = logIn(alpha, "ann", "right", "1far.test").text(CUI);
            assertEquals(ann, logIn(beta, "ann@example.edu", "right", "1far.test").text(CUI));
            assertNotEquals(ann, logIn(alpha, "ann", "right", "1near.test").text(CUI));
            assertNotEquals(ann, logIn(alpha, "bob", "right", "1far.test").text(CUI));

            String own = logIn(keyless, "ann", "right", "1far.test").text(CUI);
            assertNotEquals(ann, own);
            keyless.restart();
            assertEquals(own, logIn(keyless, "ann", "right", "1far.test").text(CUI));
        }
    }

    @Test
    void aClientsNameInPlaceOfItsAddressIsRefused() {
        String message =
                assertThrows(
                                IllegalArgumentException.class,
                                () -> server("alpha", "radius.federation-clients=national"))
                        .getMessage();
        assertTrue(message.contains("radius.federation-clients: 'national'"), message);
    }

    @Test
    @Tag("servers")
    @Tag("full")
    void aTunnelledLoginShowsOnlyTheOuterName() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "authority");
        authority.sign("server", "radius.example");
        authority.sign("ann", "ann");
        LogTail child = new LogTail(directory.resolve("alpha/data/tunnels.log"));
        String settings =
                """
                radius.certificate-file=../server.pem
                radius.certificate-key-file=../server.key
                radius.user-authority-file=../authority.pem
                """;
        try (RadiusHere server = server("alpha", MARKED + settings)) {
            child.awaitLine(LogTail.FREERADIUS_READY);
            for (String network :
                    List.of(
                            Supplicant.password("PEAP auth=MSCHAPV2", "ann", "right"),
                            Supplicant.password("TTLS auth=PAP", "ann", "right"),
                            Supplicant.certificate("ann"))) {
                Supplicant.Result result =
                        new Supplicant(directory)
                                .logIn(
                                        server.loginPort(),
                                        network + "anonymous_identity=\"@example.edu\"",
                                        "-N89:x:00");
                assertTrue(result.accepted(), result.summary());
                String accept = result.output().split(Pattern.quote("(Access-Accept)"), 2)[1];
                assertTrue(accept.contains("Value: '@example.edu'"), accept);
                assertTrue(accept.contains("Attribute 89 "), accept);
                assertFalse(accept.contains("ann'"), accept);
                assertEquals(List.of(), result.vlans());
            }
        }
    }
}
