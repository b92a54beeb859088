package io.understudy.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretTest {

    @TempDir Path directory;

    @Test
    void whatWasCreatedIsLoadedAndDerivesTheSameKeys() throws IOException {
        Path file = directory.resolve("secret");
        Secret made = Secret.create(file);
        Secret loaded = Secret.load(file);
        assertEquals(made, loaded);
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertArrayEquals(made.derive("a"), loaded.derive("a"));
        assertNotEquals(made.deriveHex("a"), made.deriveHex("b"));
        assertEquals(64, made.deriveHex("a").length());
        assertFalse(made.toString().contains(Files.readString(file).strip()));
        assertTrue(
                assertThrows(SecretException.class, () -> Secret.create(file))
                        .getMessage()
                        .contains("exists already"));
    }

    @Test
    void aWitnessSpeaksWithNodesAndHasNoneOfTheirKeys() {
        String file = Secret.fresh();
        Secret node = Secret.of((file + "\r\n").getBytes(StandardCharsets.US_ASCII));
        Secret witness = Secret.of(Secret.forWitness(file).getBytes(StandardCharsets.US_ASCII));
        assertArrayEquals(node.derive("a"), witness.derive("a"));
        assertNotEquals(node.ofNodes().deriveHex("a"), witness.ofNodes().deriveHex("a"));
        assertNotEquals(node.ofNodes().deriveHex("a"), node.deriveHex("a"));
    }

    /** So a cluster whose members all have one secret can take it away from the witness. */
    @Test
    void aFormerSecretOfAllGoesOnAsThatOfTheNodes() {
        String former = "correct.horse/battery+staple=of-the-site";
        Secret before = Secret.of(former.getBytes(StandardCharsets.US_ASCII));
        String file = "5a".repeat(32) + "\nnodes " + former + "\n";
        Secret after = Secret.of(file.getBytes(StandardCharsets.US_ASCII));
        assertArrayEquals(before.ofNodes().derive("a"), after.ofNodes().derive("a"));
        assertNotEquals(before.deriveHex("a"), after.deriveHex("a"));
        byte[] cut = ("5a".repeat(32) + "\nnodes 5a5a").getBytes(StandardCharsets.US_ASCII);
        assertTrue(
                assertThrows(SecretException.class, () -> Secret.of(cut))
                        .getMessage()
                        .contains("Copy the file from the other node"));
    }

    @Test
    void whereNodesHaveNoSecretOfTheirOwnTheOneOfAllCounts() {
        String file = "5a".repeat(32);
        Secret secret = Secret.of(file.getBytes(StandardCharsets.US_ASCII));
        assertEquals(secret, secret.ofNodes());
        assertEquals(file, Secret.forWitness(file));
    }

    @Test
    void aWordWithinAFormerSecretIsNoLineOfTheNodes() {
        String former = "two nodes and a witness keep what we have";
        Secret secret = Secret.of(former.getBytes(StandardCharsets.US_ASCII));
        assertEquals(secret, secret.ofNodes());
        assertEquals(former, Secret.forWitness(former));
        String file = "5a".repeat(32) + "\nnodes " + former + "\n";
        Secret after = Secret.of(file.getBytes(StandardCharsets.US_ASCII));
        assertArrayEquals(secret.derive("a"), after.ofNodes().derive("a"));
    }

    @Test
    void refusesAFileThatOthersMayReadAndNamesTheMend() throws IOException {
        Path file = directory.resolve("secret");
        Secret.create(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        String message = assertThrows(SecretException.class, () -> Secret.load(file)).getMessage();
        assertTrue(message.contains("chmod 600 " + file), message);
    }

    @Test
    void refusesAShortOrMissingSecret() throws IOException {
        Path file = directory.resolve("secret");
        assertTrue(
                assertThrows(SecretException.class, () -> Secret.load(file))
                        .getMessage()
                        .contains("does not exist"));
        Files.writeString(file, "short  \n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertTrue(
                assertThrows(SecretException.class, () -> Secret.load(file))
                        .getMessage()
                        .contains("has 5 bytes"));
    }
}
