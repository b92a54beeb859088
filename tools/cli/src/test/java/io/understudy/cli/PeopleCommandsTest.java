package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.remote.FakeNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts and tokens from the command line. */
class PeopleCommandsTest {

    @TempDir Path directory;
    private final InputStream input = System.in;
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
        System.setIn(input);
        node.close();
    }

    private static void typed(String text) {
        System.setIn(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aPasswordComesFromStandardInput() {
        node.answers("POST /api/v1/people/accounts", 201, "{\"name\":\"li.wei\"}");
        typed("four words in a row\nmore\n");
        assertEquals(0, terminal.run("access", "users", "add", "li.wei", "viewer"), terminal.err());
        assertTrue(node.calls().get(0).contains("\"four words in a row\""), node.calls().get(0));
        assertFalse(terminal.out().contains("four"));
        typed("");
        assertEquals(ExitCode.USAGE, terminal.run("access", "users", "password", "li.wei"));
    }

    @Test
    void accountsAndTokensAreLines() {
        node.answers(
                "GET /api/v1/people/accounts",
                200,
                "[{\"name\":\"王小明\",\"role\":\"operator\",\"since\":\"x\",\"version\":1}]");
        assertEquals(0, terminal.run("access", "users", "list"), terminal.err());
        assertEquals("王小明 operator", terminal.out().strip().replaceAll(" +", " "));
        node.answers("GET /api/v1/people/tokens", 200, "[]");
        assertEquals(0, terminal.run("access", "tokens", "list"), terminal.err());
        assertEquals("There are no API tokens.", terminal.out().strip());
    }

    @Test
    void whoChangedWhatIsLinesOrATable() {
        node.answers(
                "GET /api/v1/audit?limit=2&who=li.wei&merge=true",
                200,
                "{\"records\":[{\"time\":\"x\",\"who\":\"li.wei\",\"how\":\"session\","
                        + "\"from\":\"-\",\"object\":\"POST b\",\"outcome\":\"DONE\",\"times\":2},"
                        + "{\"time\":\"w\",\"who\":\"li.wei\",\"object\":\"POST a\"}],"
                        + "\"next\":\"\",\"silent\":[\"beta\"]}");
        assertEquals(
                0,
                terminal.run("access", "audit", "--who", "li.wei", "--limit", "2"),
                terminal.err());
        String lines = terminal.out();
        assertTrue(lines.indexOf("POST a") < lines.indexOf("POST b  DONE ×2"), lines);
        assertTrue(lines.contains("beta does not respond"), lines);
        node.answers("GET /api/v1/audit?limit=50", 200, "\ufeff\"time\"\r\n");
        assertEquals(0, terminal.run("access", "audit", "--csv"), terminal.err());
        assertEquals("\ufeff\"time\"\r\n", terminal.out());
        assertEquals(ExitCode.USAGE, terminal.run("access", "audit", "--limit", "0"));
    }

    @Test
    void changesNameTheAccountWhateverLettersItHas() {
        node.answers("PUT /api/v1/people/accounts/%E7%8E%8B%20x", 200, "{\"name\":\"王 x\"}");
        assertEquals(0, terminal.run("access", "users", "role", "王 x", "viewer"), terminal.err());
        node.answers("POST /api/v1/people/links", 200, "{\"url\":\"https://x/\",\"first\":true}");
        assertEquals(0, terminal.run("access", "users", "link"), terminal.err());
        assertTrue(terminal.out().endsWith("https://x/\n"), terminal.out());
    }

    @Test
    void aDirectoryIsAFileAndAPasswordThatIsTyped() throws IOException {
        Path file = directory.resolve("directory.yaml");
        Files.writeString(file, "servers: [ldaps://dc1]\ngroups: {viewer: ['CN=x']}\n");
        node.answers("PUT /api/v1/people/sources/directory", 200, "{}");
        typed("reads\n");
        assertEquals(
                0,
                terminal.run("access", "ldap", "set", file.toString(), "--password"),
                terminal.err());
        String call = node.calls().get(0).replaceAll("\\s", "");
        assertTrue(call.contains("\"password\":\"reads\""), call);
        assertTrue(call.contains("\"groups\":{\"viewer\":[\"CN=x\"]}"), call);
        node.answers(
                "GET /api/v1/people/sources",
                200,
                "{\"directory\":{\"servers\":[\"ldaps://dc1\"],\"base\":\"DC=x\"},\"provider\":null}");
        assertEquals(0, terminal.run("access", "ldap", "show"), terminal.err());
        assertTrue(
                terminal.out().endsWith("servers:\n- ldaps://dc1\nbase: DC=x\n"), terminal.out());
        Files.writeString(file, "servers: [");
        assertEquals(ExitCode.USAGE, terminal.run("access", "oidc", "set", file.toString()));
    }

    @Test
    void whoSomebodyIsThereIsToldWithTheRole() {
        node.answers(
                "POST /api/v1/people/sources/directory/trial",
                200,
                "{\"server\":\"ldaps://dc1\",\"person\":\"CN=Ann\",\"proven\":false,"
                        + "\"said\":\"locked\",\"groups\":[\"CN=Night\"],\"role\":\"operator\"}");
        assertEquals(0, terminal.run("access", "ldap", "try", "ann"), terminal.err());
        assertTrue(terminal.out().endsWith("  CN=Night\nRole: operator\n"), terminal.out());
        typed("guessed\n");
        assertEquals(ExitCode.FAILED, terminal.run("access", "ldap", "try", "ann", "--password"));
        assertTrue(terminal.out().contains("The password was rejected: locked"), terminal.out());
    }
}
