package io.understudy.cli.presence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cli.Terminal;
import io.understudy.cli.remote.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chat server reports its homes late, so its report must not decide what is switched over. */
class DrainCommandsTest {

    private static final String SWITCH_A = "POST /api/v1/instances/chat-a/switchover";
    private static final String SWITCH_B = "POST /api/v1/instances/chat-b/switchover";

    @TempDir Path directory;
    private FakeNode node;
    private Terminal terminal;

    @BeforeEach
    void open() throws IOException {
        node = new FakeNode();
        node.answers("PUT /api/v1/presence/servers/alpha/drain", 200, "{}");
        node.answers("DELETE /api/v1/presence/servers/alpha/drain", 200, "{}");
        Path token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN);
        terminal =
                new Terminal(
                        Map.of(
                                "UNDERSTUDY_URL",
                                node.url(),
                                "UNDERSTUDY_TOKEN_FILE",
                                token.toString()),
                        Locale.ENGLISH);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void undrainLeavesAHomeThatIsActiveButNotYetServed() {
        holders("alpha", "beta");
        for (int look = 0; look < 5; look++) {
            alphaServes("");
        }
        alphaServes("\"chat-a\"");

        assertEquals(List.of(), switchoversOf("undrain"));
    }

    @Test
    void undrainDoesNotUndoAFailbackThatWasUnderWay() {
        holders("beta", "beta");
        holders("alpha", "beta");
        alphaServes("\"chat-a\"");
        node.answers(
                SWITCH_A,
                409,
                "{\"code\":\"OPERATION_UNDER_WAY\",\"detail\":\"A failback runs.\"}");

        assertEquals(List.of(SWITCH_A), switchoversOf("undrain"));
    }

    @Test
    void drainMovesWhatIsActiveThereAndNotWhatWasLastReported() {
        holders("beta", "alpha");
        alphaServes("\"chat-a\"");
        alphaServes("\"chat-a\"");
        alphaServes("");
        node.answers(SWITCH_B, 202, "{\"id\":\"1\",\"state\":\"DONE\"}");

        assertEquals(List.of(SWITCH_B), switchoversOf("drain"));
    }

    private List<String> switchoversOf(String verb) {
        assertEquals(0, terminal.run("chat", verb, "alpha", "--json"), terminal.err());
        return node.calls().stream()
                .filter(call -> call.contains("/switchover"))
                .map(call -> call.substring(0, call.indexOf(" {")))
                .toList();
    }

    private void holders(String first, String second) {
        node.answers(
                "GET /api/v1/cluster",
                200,
                """
                {"groups": [{"instances": [{"name": "chat-a", "holder": "%s"},
                                           {"name": "chat-b", "holder": "%s"}]}]}
                """
                        .formatted(first, second));
    }

    private void alphaServes(String homes) {
        node.answers(
                "GET /api/v1/presence",
                200,
                """
                {"groups": [],
                 "homes": [{"name": "chat-a", "node": "alpha"}, {"name": "chat-b", "node": "beta"}],
                 "servers": [{"node": "alpha", "report":
                   {"state": "READY", "serves": [%s], "sessions": {"users": {}}}}]}
                """
                        .formatted(homes));
    }
}
