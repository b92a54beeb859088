package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.FakeNode;
import io.understudy.cli.text.Columns;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that speak to a node, with a node whose answers are prepared. */
class CommandsTest {

    private static final String RUNNING =
            "{\"id\":\"7\",\"kind\":\"SWITCHOVER\",\"instance\":\"nms\",\"state\":\"RUNNING\","
                    + "\"message\":\"stopping services\",\"phases\":[]}";
    private static final String APPLY = "PUT /api/v1/configuration?dryRun=";
    private static final String SWITCH = "POST /api/v1/instances/nms/switchover";

    @TempDir private Path directory;
    private FakeNode node;
    private Path token;
    private Terminal terminal;

    @BeforeEach
    void open() throws IOException {
        node = new FakeNode();
        token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN + "\n");
        terminal = user(Locale.ROOT);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private Terminal user(Locale locale) {
        return new Terminal(
                Map.of(
                        "UNDERSTUDY_ENDPOINTS", directory.resolve("endpoints").toString(),
                        "UNDERSTUDY_URL", node.url(),
                        "UNDERSTUDY_TOKEN_FILE", token.toString()),
                locale);
    }

    @Test
    void statusIsAPageOfEightyColumns() throws IOException {
        node.answers("GET /api/v1/cluster", 200, cluster());
        for (String language : List.of("en", "zh_CN", "zh_TW", "ko", "ja")) {
            Terminal user = user(io.understudy.cli.text.CommandTexts.locale(language));
            assertEquals(ExitCode.DONE, user.run("status"), user.err());
            user.out()
                    .lines()
                    .forEach(
                            line ->
                                    assertTrue(
                                            Columns.width(line) <= 80,
                                            language + ", " + Columns.width(line) + ": " + line));
            for (String said : List.of("campus", "alpha", "nms", "4711", "120.6 KiB", "45 %")) {
                assertTrue(user.out().contains(said), said + " is missing in\n" + user.out());
            }
        }
    }

    @Test
    void statusShowsWhatServicesUse() throws IOException {
        node.answers("GET /api/v1/cluster", 200, cluster());
        for (String language : List.of("en", "zh_CN", "zh_TW", "ko", "ja")) {
            Terminal user = user(io.understudy.cli.text.CommandTexts.locale(language));
            assertEquals(ExitCode.DONE, user.run("status", "--services"), user.err());
            user.out().lines().forEach(line -> assertTrue(Columns.width(line) <= 80, line));
            for (String said : List.of("101.3 %", "541.6 MiB", "41 %", "12 ms")) {
                assertTrue(user.out().contains(said), said + " is missing in\n" + user.out());
            }
            assertFalse(user.out().contains("stopped by hand"), "told in the reader's words only");
        }
        Terminal user = user(Locale.ROOT);
        assertEquals(ExitCode.DONE, user.run("status"), user.err());
        assertTrue(user.out().contains("Stopped manually"), user.out());
        assertTrue(user.out().contains("not voting yet"), user.out());
        assertTrue(user.out().contains("10.77.0.4         Removed "), user.out());
        assertFalse(user.out().contains("101.3 %"), "only where asked for");
    }

    @Test
    void aFailedServiceIsNotToldAsServed() throws IOException {
        node.answers(
                "GET /api/v1/cluster",
                200,
                cluster()
                        .replaceFirst(
                                "(\"critical\":true,\"condition\":)\"RUNNING\"", "$1\"FAILED\""));
        assertEquals(ExitCode.DONE, terminal.run("status"), terminal.err());
        assertTrue(terminal.out().contains("Instance nms: FAILED on alpha"), terminal.out());
        assertFalse(terminal.out().contains("nms: active on alpha"), terminal.out());
    }

    @Test
    void statusNamesAVersionThatDiffers() throws IOException {
        String text = cluster();
        int last = text.lastIndexOf("\"version\":\"0.1.0\"");
        node.answers(
                "GET /api/v1/cluster",
                200,
                text.substring(0, last) + text.substring(last).replaceFirst("0.1.0", "0.2.0"));
        Terminal user = user(Locale.ROOT);
        assertEquals(ExitCode.DONE, user.run("status"), user.err());
        assertTrue(user.out().contains("runs version 0.2.0, this node 0.1.0"), user.out());
    }

    @Test
    void nothingIsSaidOfTheDataOfAnInstanceThatHasNone() throws IOException {
        String with = cluster();
        node.answers("GET /api/v1/cluster", 200, with);
        node.answers("GET /api/v1/cluster", 200, with.replace("\"SYNCHRONOUS\"", "\"NONE\""));
        String said = "all committed data is on";
        terminal.run("status");
        assertTrue(terminal.out().contains(said), terminal.out());
        Terminal second = user(Locale.ROOT);
        assertEquals(ExitCode.DONE, second.run("status"), second.err());
        assertFalse(second.out().contains(said), second.out());
    }

    @Test
    void jsonIsWhatTheNodeSays() throws IOException {
        node.answers("GET /api/v1/cluster", 200, cluster());
        assertEquals(ExitCode.DONE, terminal.run("status", "--json"));
        ObjectMapper json = new ObjectMapper();
        assertEquals(json.readTree(cluster()), json.readTree(terminal.out()));
        assertEquals(ExitCode.DONE, terminal.run("db", "status", "--json"));
        assertEquals(
                "RESYNCING",
                json.readTree(terminal.out()).at("/0/databases/1/role").asText(),
                terminal.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void applySendsTheTextHoweverItWasSaved(String encoding) throws IOException {
        node.answers(APPLY + "true", 200, "{\"version\":\"2.1\",\"changes\":[]}");
        Path file = directory.resolve("group.yaml");
        Files.write(file, "description: 校园网管\n".getBytes(Charset.forName(encoding)));
        assertEquals(
                ExitCode.DONE,
                terminal.run("config", "apply", "-f", file.toString()),
                terminal.err());
        assertEquals(List.of(APPLY + "true description: 校园网管"), node.calls());
    }

    @Test
    void applyTakesTheFileFromStandardInput() {
        node.answers(APPLY + "true", 200, "{\"version\":\"2.1\",\"changes\":[]}");
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream("group: campus\n".getBytes(StandardCharsets.UTF_8)));
        try {
            assertEquals(ExitCode.DONE, terminal.run("config", "apply", "-f", "-"), terminal.err());
        } finally {
            System.setIn(before);
        }
        assertEquals(List.of(APPLY + "true group: campus"), node.calls());
    }

    @Test
    void applyRefusesALegacyEncodingAndAsksNoNode() throws IOException {
        Path file = directory.resolve("group.yaml");
        Files.write(file, "description: 校园网管\n".getBytes(Charset.forName("GB18030")));
        assertEquals(ExitCode.FAILED, terminal.run("config", "apply", "-f", file.toString()));
        assertTrue(terminal.err().contains("iconv -f ENCODING -t UTF-8"), terminal.err());
        assertEquals(List.of(), node.calls());
    }

    @Test
    void redeemSendsTheEncodingAndNamesAFileThatIsNotInIt() throws IOException {
        node.answers(
                "POST /api/v1/licences/codes/licences", 400, "{\"code\":\"ENCODING_MISMATCH\"}");
        String file = Files.writeString(directory.resolve("codes.csv"), "code").toString();
        assertEquals(
                ExitCode.FAILED,
                terminal.run("licences", "codes", "redeem", file, file, "--encoding", "Big5"));
        assertTrue(node.calls().get(0).contains("\"encoding\" : \"Big5\""), node.calls()::toString);
        assertTrue(terminal.err().contains(file + " is not in Big5"), terminal.err());
        assertTrue(terminal.err().contains("--encoding"), terminal.err());
    }

    @Test
    void anActionIsFollowedToItsEnd() {
        node.answers(SWITCH, 202, RUNNING)
                .answers("GET /api/v1/operations/7", 200, RUNNING)
                .answers(
                        "GET /api/v1/operations/7",
                        200,
                        RUNNING.replace("RUNNING", "DONE")
                                .replace("stopping services", "beta serves nms"));
        assertEquals(ExitCode.DONE, terminal.run("switchover", "nms", "--comment", "new disk"));
        assertTrue(terminal.out().contains("beta serves nms"), terminal.out());
        assertEquals(
                SWITCH + " {\n  \"acceptLoss\" : false,\n  \"comment\" : \"new disk\"\n}",
                node.calls().get(0));
    }

    @Test
    void failbackUsesTheRouteFallback() {
        String route = "POST /api/v1/instances/nms/fallback";
        node.answers(route, 202, RUNNING.replace("RUNNING", "DONE"));
        assertEquals(
                ExitCode.DONE, terminal.run("failback", "nms", "--accept-loss"), terminal.err());
        assertEquals(
                List.of(route + " {\n  \"acceptLoss\" : true,\n  \"comment\" : \"\"\n}"),
                node.calls());
    }

    @Test
    void stillInProgressWhenTheWaitEnds() {
        node.answers(SWITCH, 202, RUNNING).answers("GET /api/v1/operations/7", 200, RUNNING);
        assertEquals(ExitCode.IN_PROGRESS, terminal.run("switchover", "nms", "--wait", "300ms"));
        assertTrue(terminal.out().contains("stopping services"), terminal.out());
    }

    @Test
    void peerIsOffIsRefusedWithAWitness() throws IOException {
        node.answers("GET /api/v1/cluster", 200, cluster());
        assertEquals(ExitCode.FAILED, terminal.run("failover", "nms", "--peer-is-off"));
        assertTrue(terminal.err().contains("has a witness"), terminal.err());
    }

    @Test
    void peerIsOffStatesTheRisk() throws IOException {
        String casting =
                """
    {"casting": {"role": "OUT", "peer": "beta", "paired": true,
     "configured": "SHARE", "lastTogether": "2026-06-15T12:00:00Z"},
    """;
        node.answers("GET /api/v1/cluster", 200, cluster().replaceFirst("\\{", casting));
        node.answers(
                "POST /api/v1/instances/nms/failover", 202, RUNNING.replace("RUNNING", "DONE"));
        assertEquals(
                ExitCode.DONE, terminal.run("failover", "nms", "--peer-is-off"), terminal::err);
        assertTrue(terminal.out().contains("beta accepted since 2026-06-1"), terminal.out());
        assertTrue(terminal.out().contains("(split brain)"), terminal.out());
        assertTrue(node.calls().get(1).contains("\"peerIsOff\" : true"));
    }

    @Test
    void aFailedOperationSaysCauseAndNextStep() {
        node.answers(
                "POST /api/v1/instances/nms/failover",
                202,
                "{\"id\":\"8\",\"kind\":\"FAILOVER\",\"state\":\"REFUSED\",\"code\":\"NOT_IN_SYNC\",\"message\":\"beta"
                        + " lacks 3 rows.\",\"next\":\"Wait.\",\"phases\":[]}");
        assertEquals(ExitCode.FAILED, terminal.run("failover", "nms", "--accept-loss"));
        assertEquals(
                List.of("understudy: beta lacks 3 rows. [NOT_IN_SYNC]", "  -> Wait."),
                terminal.errors());
        assertTrue(node.calls().get(0).contains("\"acceptLoss\" : true"));
    }

    @Test
    void aProblemIsOneLineOfCauseAndOneOfNextStep() {
        node.answers(
                SWITCH,
                409,
                "{\"type\":\"urn:x\",\"title\":\"No\",\"status\":409,\"code\":\"PEER_NOT_READY\","
                        + "\"detail\":\"beta is not able to serve nms.\",\"next\":\"Mend beta.\"}");
        assertEquals(ExitCode.FAILED, terminal.run("switchover", "nms"));
        assertEquals(
                List.of(
                        "understudy: beta is not able to serve nms. [PEER_NOT_READY]",
                        "  -> Mend beta."),
                terminal.errors());
    }

    @Test
    void explainNamesTheDecisionsOfTheFirstVersion() throws IOException {
        String lines;
        try (InputStream in = getClass().getResourceAsStream("explain/recorded-by-0.1.jsonl")) {
            lines = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
        node.answers(
                "GET /api/v1/instances/nms/decisions"
                        + "?from=2026-11-20T10:19:00Z&to=2026-11-20T10:20:00Z",
                200,
                """
                {"instance":"nms","nodes":[
                  {"node":"beta","answered":true,"complete":true,"lines":[%s]}]}
                """
                        .formatted(lines.replace('\n', ',')));
        int exit = terminal.run("explain", "nms", "--at", "2026-11-20T10:19:30Z");
        assertEquals(ExitCode.DONE, exit, terminal.err());
        assertEquals(1, terminal.out().lines().count(), terminal.out());
        assertTrue(terminal.out().startsWith("6 decisions were skipped: version 0.1"));
    }

    @Test
    void aVoterIsReadmitted() {
        node.answers("POST /api/v1/instances/nms/readmit", 200, "{\"instance\":\"nms\"}");
        assertEquals(ExitCode.DONE, terminal.run("node", "repair-vote", "nms"), terminal.err());
        assertTrue(terminal.out().contains("votes on nms again"), terminal.out());
    }

    @Test
    void aMemberIsRemovedAndAdmitted() {
        node.answers(
                "POST /api/v1/members/alpha/remove",
                200,
                "{\"node\":\"alpha\",\"removed\":true,\"votes\":true,\"groups\":"
                        + "[{\"group\":\"campus\",\"nodes\":[\"beta\"]}]}");
        assertEquals(
                ExitCode.DONE, terminal.run("node", "remove", "alpha", "--force"), terminal.err());
        assertTrue(terminal.out().contains("campus runs standalone on beta"), terminal.out());
        assertTrue(terminal.out().contains("vote of alpha is now missing"), terminal.out());
        node.answers(
                "POST /api/v1/members/alpha/admit",
                200,
                "{\"node\":\"alpha\",\"removed\":false,\"votes\":true,\"groups\":[]}");
        assertEquals(ExitCode.DONE, terminal.run("node", "admit", "alpha"), terminal.err());
        assertTrue(terminal.out().contains("alpha can rejoin"), terminal.out());
        assertEquals(ExitCode.USAGE, terminal.run("node"), terminal.err());
    }

    @Test
    void applyShowsTheDifferenceFirst() throws IOException {
        Path file = Files.writeString(directory.resolve("group.yaml"), "group: campus\n");
        node.answers(
                        "PUT /api/v1/configuration?dryRun=true",
                        200,
                        "{\"version\":\"2.4\",\"applied\":false,\"differences\":[\"+ campus\"]}")
                .answers(
                        "PUT /api/v1/configuration?dryRun=false",
                        200,
                        "{\"version\":\"2.5\",\"applied\":true,\"differences\":[\"+ campus\"]}");
        assertEquals(
                ExitCode.DONE, terminal.run("config", "apply", "-f", file.toString(), "--dry-run"));
        assertEquals(1, node.calls().size());
        assertEquals(ExitCode.DONE, terminal.run("config", "apply", "-f", file.toString()));
        assertTrue(terminal.out().contains("+ campus"), terminal.out());
        assertTrue(terminal.out().contains("2.5"), terminal.out());
        assertEquals("PUT /api/v1/configuration?dryRun=false group: campus", node.calls().get(2));
    }

    @Test
    void applyPrintsALongChangeAsABlockButNotInJson() throws IOException {
        String file = Files.writeString(directory.resolve("g.yaml"), "group: campus\n").toString();
        String change =
                "+ campus: {nodes: [alpha, beta], failover: automatic, fallback: manual,"
                        + " assignment: balanced}";
        node.answers(
                        APPLY + true,
                        200,
                        "{\"version\":\"2.4\",\"differences\":[\"" + change + "\"]}")
                .answers(APPLY + false, 200, "{\"version\":\"2.5\"}");
        String block = "  + campus:\n  +   nodes: [alpha, beta]\n  +   failover: automatic\n";
        assertEquals(ExitCode.DONE, terminal.run("config", "apply", "-f", file, "--dry-run"));
        assertTrue(terminal.out().startsWith(block), terminal.out());
        assertEquals(ExitCode.DONE, terminal.run("config", "apply", "-f", file));
        assertTrue(terminal.out().startsWith(block), terminal.out());
        assertEquals(
                ExitCode.DONE, terminal.run("config", "apply", "-f", file, "--dry-run", "--json"));
        assertTrue(terminal.out().startsWith("{"), terminal.out());
        assertTrue(terminal.out().contains('"' + change + '"'), terminal.out());
    }

    @Test
    void applyGoesBackToWhatWasInForceBefore() {
        node.answers(
                        "GET /api/v1/configuration/former",
                        200,
                        "[{\"version\":\"2.3\",\"by\":\"Li\",\"time\":\"10:00\",\"document\":\"group:"
                                + " old\"},{\"version\":\"2.2\",\"document\":\"group: older\"}]")
                .answers(APPLY + true, 200, "{\"version\":\"2.4\",\"differences\":[\"~ x\"]}")
                .answers(APPLY + false, 200, "{\"version\":\"2.5\",\"differences\":[\"~ x\"]}");
        assertEquals(ExitCode.DONE, terminal.run("config", "apply", "--previous"), terminal.err());
        assertTrue(terminal.out().contains("to version 2.3, applied by Li"), terminal.out());
        assertEquals(APPLY + false + " group: old", node.calls().get(2));
    }

    @Test
    void everyWrongFieldIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("group.yaml"), "group: 7\n");
        node.answers(
                "PUT /api/v1/configuration?dryRun=true",
                422,
                "{\"code\":\"INVALID_CONFIGURATION\",\"detail\":\"It breaks"
                        + " rules.\",\"next\":\"Mend.\",\"problems\":[{\"field\":\"group\",\"problem\":\"is"
                        + " a number\",\"mend\":\"write a name\"}]}");
        assertEquals(ExitCode.FAILED, terminal.run("config", "apply", "-f", file.toString()));
        assertEquals("  group is a number: write a name", terminal.errors().get(1));
        assertTrue(terminal.errors().get(2).contains("the errors listed above"), terminal.err());
    }

    @Test
    void everyWrongFieldIsNamedInTheReadersLanguage() throws IOException {
        Path file = Files.writeString(directory.resolve("group.yaml"), "group: 7\n");
        String problems = "\"problems\":[{\"field\":\"group (line 1)\",\"problem\":\"%s\"}]";
        node.answers(
                "PUT /api/v1/configuration?dryRun=true",
                422,
                "{\"code\":\"INVALID_CONFIGURATION\",\"detail\":\"It breaks rules.\",%s,\"translated\":{\"detail\":\"規則に反しています。\",%s}}"
                        .formatted(problems.formatted("is '7'"), problems.formatted("値が '7' です")));
        Terminal user = user(Locale.JAPAN);
        assertEquals(ExitCode.FAILED, user.run("config", "apply", "-f", file.toString()));
        assertTrue(user.errors().get(0).contains("規則に反しています。"), user.err());
        assertTrue(user.errors().get(1).startsWith("  group (1 行目) 値が '7' です"), user.err());
        assertFalse(user.err().contains("line 1"), user.err());
    }

    @Test
    void aNodeThatBreaksOffIsToldInWords() throws IOException {
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getByName("127.84.1.1"))) {
            Thread closes =
                    new Thread(
                            () -> {
                                try {
                                    // The client asks once more by itself.
                                    while (true) {
                                        deaf.accept().close();
                                    }
                                } catch (IOException closed) {
                                    return;
                                }
                            });
            closes.start();
            String url = "http://127.84.1.1:" + deaf.getLocalPort();
            assertEquals(ExitCode.UNREACHABLE, terminal.run("status", "--url", url));
            assertEquals(
                    "understudy: The node "
                            + url
                            + " does not respond (the connection was interrupted).",
                    terminal.errors().get(0));

            // A question goes on to the next node; a change might be made twice.
            node.answers("GET /api/v1/cluster", 200, cluster());
            Map<String, String> both =
                    Map.of("UNDERSTUDY_ENDPOINTS", directory.resolve("endpoints").toString());
            Closeable announced =
                    Endpoints.of(both)
                            .announce(
                                    new Endpoints.Entry(url, token),
                                    new Endpoints.Entry(node.url(), token));
            Terminal user = new Terminal(both, Locale.ROOT);
            assertEquals(ExitCode.DONE, user.run("status"), user.err());
            assertEquals(ExitCode.UNREACHABLE, user.run("switchover", "play"));
            announced.close();
        }
    }

    @Test
    void eventsAreLines() {
        node.answers(
                "GET /api/v1/events?after=4&limit=200",
                200,
                "[{\"number\":5,\"time\":\"2026-11-20T07:00:01.123Z\",\"node\":\"alpha\",\"instance\":\"nms\",\"severity\":\"ALARM\",\"code\":\"NONE_SUCH\",\"details\":{},\"message\":\"It"
                        + " broke.\"}]");
        assertEquals(ExitCode.DONE, terminal.run("events", "--after", "4"));
        assertTrue(terminal.out().contains("It broke."), terminal.out());
        assertEquals(ExitCode.DONE, terminal.run("events", "--after", "4", "--json"));
        assertEquals(1, terminal.out().lines().count());
    }

    @Test
    void holdsAndReleases() throws IOException {
        String view =
                "{\"instance\":\"nms\",\"by\":\"ann\",\"reason\":\"disk\","
                        + "\"since\":\"2026-01-02T12:00:00Z\",\"until\":\"2026-01-02T14:00:00Z\"}";
        node.answers("POST /api/v1/instances/nms/hold", 200, view);
        node.answers("DELETE /api/v1/instances/nms/hold", 200, view);
        assertEquals(
                ExitCode.DONE,
                terminal.run(
                        "instance", "maintenance", "on", "nms", "--for", "2h", "--reason", "disk"),
                terminal.err());
        assertTrue(terminal.out().contains("nms is in maintenance mode until"), terminal.out());
        assertEquals(
                ExitCode.DONE,
                terminal.run("instance", "maintenance", "off", "nms"),
                terminal.err());
        int calls = node.calls().size();
        assertEquals(
                ExitCode.USAGE,
                terminal.run("instance", "maintenance", "on", "nms", "--for", "2h"));
        assertEquals(
                ExitCode.USAGE,
                terminal.run("instance", "maintenance", "on", "nms", "--reason", "disk"));
        assertEquals(
                ExitCode.USAGE,
                terminal.run(
                        "instance",
                        "maintenance",
                        "on",
                        "nms",
                        "--for",
                        "2h",
                        "--until",
                        "17:30",
                        "--reason",
                        "disk"));
        assertEquals(
                ExitCode.USAGE,
                terminal.run(
                        "instance",
                        "maintenance",
                        "on",
                        "nms",
                        "--until",
                        "soon",
                        "--reason",
                        "x"));
        assertEquals(calls, node.calls().size());
        assertEquals(
                ExitCode.DONE,
                terminal.run(
                        "instance",
                        "maintenance",
                        "on",
                        "nms",
                        "--until",
                        "17:30",
                        "--reason",
                        "disk"),
                terminal.err());
    }

    @Test
    void whatCannotBeReachedIsThree() throws IOException {
        String dead = node.url();
        node.close();
        assertEquals(ExitCode.UNREACHABLE, terminal.run("status"));
        assertTrue(terminal.errors().get(0).contains(dead), terminal.err());
        assertEquals(2, terminal.errors().size());
        node = new FakeNode();
        assertEquals(ExitCode.UNREACHABLE, user(Locale.ROOT).run("status"), "a node that boots");
        node.answers("GET /api/v1/cluster", 403, "<html>Forbidden</html>");
        assertEquals(ExitCode.UNREACHABLE, user(Locale.ROOT).run("status"), "one that loads");
    }

    @Test
    void asksTheNextNodeWhenOneIsDeadOrBooting() throws IOException {
        node.answers("GET /api/v1/cluster", 200, cluster());
        Map<String, String> environment =
                Map.of("UNDERSTUDY_ENDPOINTS", directory.resolve("endpoints").toString());
        Closeable announced =
                Endpoints.of(environment)
                        .announce(
                                new Endpoints.Entry("http://127.84.1.2:9", token),
                                new Endpoints.Entry(node.url(), token));
        Terminal user = new Terminal(environment, Locale.ROOT);
        assertEquals(ExitCode.DONE, user.run("status"), user.err());
        announced.close();
        try (FakeNode booting = new FakeNode()) {
            Closeable both =
                    Endpoints.of(environment)
                            .announce(
                                    new Endpoints.Entry(booting.url(), token),
                                    new Endpoints.Entry(node.url(), token));
            assertEquals(ExitCode.DONE, user.run("status"), user.err());
            assertEquals(1, booting.calls().size());
            both.close();
        }
        assertFalse(Files.exists(directory.resolve("endpoints")));
    }

    @Test
    void wrongUsageIsTwo() {
        assertEquals(ExitCode.USAGE, terminal.run());
        assertEquals(ExitCode.USAGE, terminal.run("explode"));
        assertEquals(ExitCode.USAGE, terminal.run("switchover"));
        assertEquals(ExitCode.USAGE, terminal.run("switchover", "nms", "--wait", "soon"));
        assertEquals(ExitCode.USAGE, terminal.run("status", "--url", "alpha"));
        assertEquals(ExitCode.USAGE, terminal.run("status", "--url", "http://:"));
        assertEquals(0, node.calls().size());
    }

    @Test
    void aWrongTokenIsSaid() throws IOException {
        Files.writeString(token, "wrong");
        assertEquals(ExitCode.FAILED, terminal.run("status"));
        assertTrue(terminal.errors().get(0).contains("UNAUTHENTICATED"), terminal.err());
        assertTrue(terminal.errors().get(1).contains("--token-file"), terminal.err());
    }

    private static String cluster() throws IOException {
        try (InputStream in = CommandsTest.class.getResourceAsStream("cluster.json")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
