package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.remote.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates of HTTPS from the command line. */
class CertificateCommandsTest {

    @TempDir Path directory;
    private FakeNode node;
    private Terminal terminal;

    @BeforeEach
    void open() throws IOException {
        node = new FakeNode();
        Path token = directory.resolve("token");
        Files.writeString(token, FakeNode.TOKEN);
        terminal =
                new Terminal(
                        Map.of(
                                "UNDERSTUDY_URL", node.url(),
                                "UNDERSTUDY_TOKEN_FILE", token.toString()),
                        Locale.ENGLISH);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void eachNodesCertificateIsShownWithWhatIsWrongWithIt() {
        node.answers(
                "GET /api/v1/certificates",
                200,
                "[{\"node\":\"alpha\",\"names\":[\"alpha\",\"10.77.0.1\"],\"issuer\":\"CN=Site\","
                        + "\"sha256\":\"AB:CD\",\"from\":\"x\",\"until\":\"y\",\"daysLeft\":12,"
                        + "\"own\":true},{\"node\":\"beta\",\"problem\":\"no answer\"}]");
        assertEquals(0, terminal.run("access", "certificates", "show"), terminal.err());
        String shown = terminal.out().replaceAll(" +", " ");
        assertTrue(shown.startsWith("alpha 12 days left. Installed by an operator.\n"), shown);
        assertTrue(shown.contains("\n Names alpha, 10.77.0.1\n"), shown);
        assertTrue(shown.endsWith("beta No certificate yet.\n no answer\n"), shown);
    }

    @Test
    void filesBecomeOneTextAndWhatANodeDidNotTakeFailsTheCommand() throws IOException {
        Path certificate = Files.writeString(directory.resolve("site.pem"), "CERTIFICATE");
        Path key = Files.writeString(directory.resolve("site.key"), "KEY");
        node.answers(
                "PUT /api/v1/certificates/own",
                200,
                "{\"nodes\":[\"alpha\"],\"failed\":{\"beta\":\"no answer\"},"
                        + "\"notices\":[\"lacks:10.77.0.100, fd00::1\"]}");
        String[] install = {"access", "certificates", "install", "" + certificate, "" + key};
        assertEquals(ExitCode.FAILED, terminal.run(install));
        assertTrue(node.calls().get(0).contains("CERTIFICATE\\nKEY\\n"), node.calls().get(0));
        assertTrue(terminal.out().contains("Done on alpha."), terminal.out());
        assertTrue(terminal.out().contains("Not installed on beta: no answer."), terminal.out());
        assertTrue(terminal.out().contains("not valid for: 10.77.0.100, fd00::1."), terminal.out());
        String missing = directory.resolve("none").toString();
        assertEquals(ExitCode.USAGE, terminal.run("access", "certificates", "install", missing));
        assertEquals(1, node.calls().size());
    }

    @Test
    void aPkcs12FileIsSentInBase64WithThePasswordFromAFile() throws IOException {
        Path archive =
                Files.write(directory.resolve("site.pfx"), new byte[] {0x30, (byte) 0x82, 1});
        Path password = Files.writeString(directory.resolve("password"), "open sesame\r\n");
        node.answers(
                "PUT /api/v1/certificates/own",
                200,
                "{\"nodes\":[\"alpha\"],\"failed\":{},\"notices\":[]}");
        assertEquals(
                0,
                terminal.run(
                        "access",
                        "certificates",
                        "install",
                        "" + archive,
                        "--password-file",
                        "" + password),
                terminal.err());
        String sent = node.calls().get(0).replace(" : ", ":");
        assertTrue(sent.contains("\"pkcs12\":\"MIIB\""), sent);
        assertTrue(sent.contains("\"password\":\"open sesame\""), sent);

        assertEquals(
                ExitCode.USAGE,
                terminal.run(
                        "access",
                        "certificates",
                        "install",
                        "" + archive,
                        "--password-file",
                        "open sesame"));
        assertFalse(terminal.err().contains("sesame"), terminal.err());
        assertEquals(1, node.calls().size());
    }

    @Test
    void theClustersOwnComesBackAndIsMadeAnew() {
        String done = "{\"nodes\":[\"alpha\",\"beta\"],\"failed\":{},\"notices\":[]}";
        node.answers("DELETE /api/v1/certificates/own", 200, done);
        node.answers("POST /api/v1/certificates/renew", 200, done);
        for (String command : new String[] {"back", "renew"}) {
            assertEquals(0, terminal.run("access", "certificates", command), terminal.err());
            assertEquals("Done on alpha, beta.", terminal.out().strip());
        }
    }
}
