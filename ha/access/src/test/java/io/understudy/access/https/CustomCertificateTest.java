package io.understudy.access.https;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.https.ConsoleNames;
import io.understudy.core.node.NodeName;
import io.understudy.pki.PrivateKeys;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomCertificateTest {

    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");
    private static final ConsoleNames NAMES =
            new ConsoleNames(Set.of("nms.campus.example"), Set.of());

    /** Where an older form of a key begins in the one that Java writes: P-256, RSA of 2048 bits. */
    private static final int OLDER_EC = 28;

    private static final int OLDER_RSA = 26;

    @TempDir private Path directory;
    private final ConsoleAuthority authority = ConsoleAuthority.create("campus", NOW);

    CustomCertificateTest() throws GeneralSecurityException {}

    private static KeyPair rsa() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        return generator.generateKeyPair();
    }

    private String certificate(KeyPair keys) throws GeneralSecurityException {
        return pem("CERTIFICATE", signed(keys).getEncoded());
    }

    private X509Certificate signed(KeyPair keys) throws GeneralSecurityException {
        return authority.sign(NodeName.of("nms"), NAMES, keys.getPublic(), NOW);
    }

    private static String pem(String kind, byte[] encoded) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(
                        kind, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded));
    }

    private void put(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private String refusal(Instant now) {
        return assertThrows(IOException.class, () -> CustomCertificate.read(directory, now))
                .getMessage();
    }

    @ParameterizedTest
    @CsvSource({
        "EC, PRIVATE KEY, UTF-8",
        "EC, EC PRIVATE KEY, UTF-8",
        "RSA, PRIVATE KEY, UTF-8",
        "RSA, RSA PRIVATE KEY, UTF-16LE"
    })
    void filesAreReadAsPeopleSaveThem(String kind, String form, String encoding) throws Exception {
        KeyPair keys = kind.equals("EC") ? PrivateKeys.generate() : rsa();
        byte[] key = keys.getPrivate().getEncoded();
        if (!form.equals("PRIVATE KEY")) {
            int from = kind.equals("EC") ? OLDER_EC : OLDER_RSA;
            key = Arrays.copyOfRange(key, from, key.length);
        }
        String text =
                "\uFEFFBag Attributes\n"
                        + pem("CERTIFICATE", authority.certificate().getEncoded())
                        + "\n"
                        + certificate(keys)
                        + pem(form, key);
        Files.write(
                directory.resolve("from the office.txt"),
                text.replace("\n", "  \r\n").getBytes(Charset.forName(encoding)));
        CustomCertificate own = CustomCertificate.read(directory, NOW).orElseThrow();
        assertEquals(2, own.chain().size());
        assertEquals(authority.certificate(), own.chain().get(1));
        assertArrayEquals(
                keys.getPublic().getEncoded(), own.chain().get(0).getPublicKey().getEncoded());
    }

    @Test
    void whatIsMissingOrWrongIsNamed() throws Exception {
        assertEquals(Optional.empty(), CustomCertificate.read(directory.resolve("none"), NOW));
        assertEquals(Optional.empty(), CustomCertificate.read(directory, NOW));
        KeyPair keys = PrivateKeys.generate();
        put("nms.crt", certificate(keys));
        assertTrue(refusal(NOW).contains("no key"), refusal(NOW));
        put("nms.key", pem("PRIVATE KEY", PrivateKeys.generate().getPrivate().getEncoded()));
        assertTrue(refusal(NOW).contains("belongs to none"), refusal(NOW));
        put("nms.key", pem("ENCRYPTED PRIVATE KEY", new byte[40]));
        assertTrue(refusal(NOW).contains("openssl pkey"), refusal(NOW));
        put("nms.key", pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        assertEquals(List.of(signed(keys).getSubjectX500Principal()), subjects());
        Instant late = NOW.plus(Duration.ofDays(400));
        assertTrue(refusal(late).startsWith("it expired at 2028"), refusal(late));
        Instant early = NOW.minus(Duration.ofDays(3));
        assertTrue(refusal(early).contains("this host's clock"), refusal(early));
        Files.write(
                directory.resolve("nms.p12"),
                "0\u0082\u0001".getBytes(StandardCharsets.ISO_8859_1));
        assertTrue(refusal(NOW).contains("openssl pkcs12"), refusal(NOW));
    }

    @Test
    void ofSeveralForOneKeyTheLastToEndCountsOnceItHasBegun() throws Exception {
        KeyPair keys = PrivateKeys.generate();
        put("nms.key", pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        for (int days : new int[] {-300, -20, 20}) {
            Instant made = NOW.plus(Duration.ofDays(days));
            X509Certificate one = authority.sign(NodeName.of("nms"), NAMES, keys.getPublic(), made);
            put("nms%+d.crt".formatted(days), pem("CERTIFICATE", one.getEncoded()));
        }
        Duration lasts = Duration.ofDays(397 - 2);
        assertEquals(
                NOW.minus(Duration.ofDays(20)).plus(lasts),
                CustomCertificate.read(directory, NOW).orElseThrow().end());
        Instant later = NOW.plus(Duration.ofDays(20));
        assertEquals(
                later.plus(lasts), CustomCertificate.read(directory, later).orElseThrow().end());
    }

    @Test
    void aKeyThatBrowsersDoNotTakeIsRefusedWithWhatToOrder() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        put("nms.crt", certificate(keys));
        put("nms.key", pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        assertTrue(refusal(NOW).contains("order one with an EC (P-256) or RSA key"), refusal(NOW));
    }

    private List<Object> subjects() throws IOException {
        return CustomCertificate.read(directory, NOW).orElseThrow().chain().stream()
                .map(c -> (Object) c.getSubjectX500Principal())
                .toList();
    }
}
