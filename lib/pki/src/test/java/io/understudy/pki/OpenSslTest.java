package io.understudy.pki;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exchanges certificates and keys with the host's OpenSSL. */
@Tag("full")
class OpenSslTest {

    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");

    @TempDir Path directory;

    private String openssl(String arguments) throws Exception {
        Path output = directory.resolve("output");
        Process process =
                new ProcessBuilder(("openssl " + arguments).split(" "))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertTrue(process.waitFor(1, TimeUnit.MINUTES), arguments);
            assertEquals(0, process.exitValue(), Files.readString(output));
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private void verifyIssuedBy(CertificateAuthority ca) throws Exception {
        List<String> names = List.of("alpha.example", "192.0.2.1", "fd00::1", "fd00:0:0:0:0:0:0:2");
        write("ca.pem", Pem.encode(ca.certificate()));
        write(
                "server.pem",
                Pem.encode(ca.issue("alpha", names, PrivateKeys.generate().getPublic(), NOW)));
        for (String name :
                List.of("hostname alpha.example", "ip 192.0.2.1", "ip fd00::1", "ip fd00::2")) {
            assertEquals(
                    "server.pem: OK\n",
                    openssl(
                            "verify -x509_strict -purpose sslserver -attime "
                                    + NOW.getEpochSecond()
                                    + " -CAfile ca.pem -verify_"
                                    + name
                                    + " server.pem"));
        }
    }

    @Test
    void aKeyPairIsWrittenAsOpenSslWritesItWithItsPublicKey() throws Exception {
        KeyPair keys = PrivateKeys.generate();
        write("key.pem", Pem.encode(keys));
        write("bare.pem", Pem.encode(keys.getPrivate()));

        assertEquals(Pem.encode(keys), openssl("pkey -in key.pem"));
        assertEquals(
                Pem.encode("PUBLIC KEY", keys.getPublic().getEncoded()),
                openssl("pkey -in key.pem -pubout"));
        assertTrue(
                Files.size(directory.resolve("key.pem"))
                        > Files.size(directory.resolve("bare.pem")) + 64);
    }

    @Test
    void certificatesOfANewCaPassStrictVerification() throws Exception {
        verifyIssuedBy(
                CertificateAuthority.create("#校园, " + "x".repeat(70), PrivateKeys.generate(), NOW));
    }

    @Test
    void aLimitedCaVouchesOnlyForItsNames() throws Exception {
        CertificateAuthority first =
                CertificateAuthority.create("campus", PrivateKeys.generate(), NOW)
                        .limitedTo(List.of("alpha.example", "192.0.2.1"));
        CertificateAuthority wider = first.limitedTo(List.of("fd00::1", "fd00::2"));
        assertEquals(wider, wider.limitedTo(List.of("alpha.example")));
        verifyIssuedBy(wider);
        for (String name : List.of("bank.example", "192.0.3.1")) {
            write(
                    "server.pem",
                    Pem.encode(
                            wider.issue(
                                    "alpha",
                                    List.of(name),
                                    PrivateKeys.generate().getPublic(),
                                    NOW)));
            AssertionError refused =
                    assertThrows(
                            AssertionError.class,
                            () -> openssl("verify -no_check_time -CAfile ca.pem server.pem"));
            assertTrue(refused.getMessage().contains("permitted subtree violation"));
        }
    }

    @Test
    void aCaOfAnEarlierVersionStillIssuesValidCertificates() throws Exception {
        try (InputStream in = getClass().getResourceAsStream("earlier-ca.pem")) {
            String stored = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            List<PemBlock> blocks = PemBlock.findAll(stored);
            X509Certificate certificate = X509Certificates.read(blocks.get(0).der());
            PrivateKey key =
                    KeyFactory.getInstance("EC")
                            .generatePrivate(new PKCS8EncodedKeySpec(blocks.get(1).der()));
            assertTrue(stored.contains(Pem.encode(certificate)));
            verifyIssuedBy(new CertificateAuthority(certificate, key));
        }
    }

    private String encryptedKey(String command, String password) throws Exception {
        write("password", password);
        openssl("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem");
        return openssl(command + " -in key.pem -passout file:password");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pkey -aes128",
                "pkey -aes192",
                "pkey -aes256",
                "pkey -des3",
                "pkey -traditional -aes128",
                "pkey -traditional -des3",
                "pkcs8 -topk8 -v1 PBE-SHA1-3DES",
                "pkcs8 -topk8 -v2 aes256 -v2prf hmacWithSHA1",
                "pkcs8 -topk8 -v2 aes256 -v2prf hmacWithSHA512"
            })
    void keysAreDecryptedWithANonAsciiPasswordEvenWhenQuotedOrOnOneLine(String command)
            throws Exception {
        String encrypted = encryptedKey(command, "芝麻 öffne");
        for (String lineBreak : List.of("\n", " \r\n> ", " ")) {
            PemBlock block = PemBlock.findAll(encrypted.replace("\n", lineBreak)).get(0);
            write("decrypted.pem", PrivateKeyDecryptor.decrypt(block, "芝麻 öffne"));
            assertEquals(
                    openssl("pkey -pubout -in key.pem"), openssl("pkey -pubout -in decrypted.pem"));
            assertThrows(
                    UnrecoverableKeyException.class,
                    () -> PrivateKeyDecryptor.decrypt(block, "wrong"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs8 -topk8 -scrypt", "pkey -traditional -camellia256"})
    void unsupportedEncryptionIsNotReportedAsAWrongPassword(String command) throws Exception {
        PemBlock block = PemBlock.findAll(encryptedKey(command, "sesame")).get(0);
        assertThrows(
                NoSuchAlgorithmException.class, () -> PrivateKeyDecryptor.decrypt(block, "sesame"));
    }
}
