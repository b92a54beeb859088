package io.understudy.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.Main;
import io.understudy.cli.Terminal;
import io.understudy.cluster.document.SavedFile;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.join.OpenSeat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Three hosts, here three directories on loopback, become members by one code. */
class SetupTest {

    private static final Pattern CODE = Pattern.compile("understudy join (\\S+)");

    @TempDir Path root;

    private static Terminal terminal() {
        return new Terminal(Map.of(), Locale.ENGLISH);
    }

    private String[] setup(String... more) {
        List<String> all =
                new java.util.ArrayList<>(
                        List.of(
                                "setup",
                                "--yes",
                                "--no-start",
                                "--name=alpha",
                                "--other=beta@127.86.0.2",
                                "--witness=third@127.86.0.3",
                                "--directory=" + root.resolve("alpha")));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    @Test
    void oneCodeMakesMembersOfTheOthers() throws Exception {
        Terminal first = terminal();
        Console shown = first.console();
        String[] typed = setup("--address=127.0.0.1", "--virtual=10.9.8.7/24");
        CompletableFuture<Integer> waiting =
                CompletableFuture.supplyAsync(() -> Main.run(typed, shown));
        String code = code(first);
        for (String member : List.of("beta", "third")) {
            Terminal other = terminal();
            String to = "--directory=" + root.resolve(member);
            assertEquals(
                    ExitCode.DONE,
                    other.run("join", code, "--no-start", "--name", member, to),
                    other::err);
            assertTrue(other.out().contains("This host has joined campus as " + member + "."));
            assertEquals(
                    ExitCode.FAILED, other.run("join", code, "--no-start", "--name", member, to));
            assertTrue(other.err().contains("is already a member"), other.err());
        }
        assertEquals(ExitCode.DONE, waiting.get(20, TimeUnit.SECONDS), first::err);
        assertEquals(
                "primary", read("alpha/node.properties").role().name().toLowerCase(Locale.ROOT));
        NodeConfiguration beta = read("beta/node.properties");
        assertEquals(NodeConfiguration.Role.SECONDARY, beta.role());
        assertEquals("127.86.0.2", beta.address());
        assertEquals(NodeConfiguration.Role.WITNESS, read("third/witness.properties").role());
        for (String member : List.of("alpha", "beta", "third")) {
            Path secret = root.resolve(member).resolve("secret");
            List<String> whole = Files.readAllLines(root.resolve("alpha/secret"));
            // The witness votes, and needs no key to anything that is kept.
            assertEquals(
                    member.equals("third") ? whole.subList(0, 1) : whole,
                    Files.readAllLines(secret));
            assertEquals(
                    "rw-------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
            assertEquals(
                    read("alpha/node.properties").members(),
                    read(member + (member.equals("third") ? "/witness" : "/node") + ".properties")
                            .members());
        }
        assertTrue(Files.readString(root.resolve("alpha/campus.yaml")).contains("10.9.8.7/24"));
    }

    private String[] setupOfTwo(String... more) {
        return Stream.concat(
                        Stream.of(setup(more)).filter(word -> !word.startsWith("--witness")),
                        Stream.of("--address=127.0.0.1"))
                .toArray(String[]::new);
    }

    @Test
    void aHostWithoutTheShareIsRefusedAndJoinsOnceItIsMounted() throws Exception {
        Path share = Files.createDirectory(root.resolve("share"));
        Terminal first = terminal();
        Console shown = first.console();
        CompletableFuture<Integer> waiting =
                CompletableFuture.supplyAsync(
                        () -> Main.run(setupOfTwo("--share=" + share), shown));
        String[] join = {
            "join", code(first), "--no-start", "--name=beta", "--directory=" + root.resolve("beta")
        };
        Path unmounted = Files.move(share, root.resolve("unmounted"));
        Files.createDirectory(share);
        Terminal other = terminal();
        assertEquals(ExitCode.FAILED, other.run(join));
        assertTrue(other.err().contains(share.toString()), other.err());
        assertFalse(Files.exists(root.resolve("beta")));

        Files.delete(share);
        Files.move(unmounted, share);
        assertEquals(ExitCode.DONE, other.run(join), other::err);
        assertEquals(ExitCode.DONE, waiting.get(20, TimeUnit.SECONDS), first::err);
        assertTrue(other.out().contains("Protected by a file share"), other.out());
        assertEquals(
                read("alpha/node.properties").arbiter(), read("beta/node.properties").arbiter());
    }

    @Test
    void aRemoteShareWithoutItsConfigurationIsRefused() {
        Path missing = root.resolve("rclone.conf");
        Terminal terminal = terminal();
        assertEquals(
                ExitCode.FAILED,
                terminal.run(setupOfTwo("--share=nas:quorum", "--rclone-config=" + missing)));
        assertTrue(terminal.err().contains("[nas] in " + missing), terminal.err());
        assertFalse(Files.exists(root.resolve("alpha")));
    }

    @Test
    void aGatewayThatHoldsNoTokensIsRefusedWithTheChoices() throws IOException {
        Terminal terminal = terminal();
        assertEquals(ExitCode.FAILED, terminal.run(setupOfTwo("--no-wait")));
        assertTrue(terminal.err().contains("127.0.0.1 cannot hold tokens"), terminal.err());
        assertTrue(terminal.err().contains("--casting-vote operator"), terminal.err());
        assertFalse(Files.exists(root.resolve("alpha")));
    }

    @Test
    void anotherArbiterIsAskedForUntilOnePasses() throws IOException {
        Path share = Files.createDirectory(root.resolve("share"));
        String out = interview("two", "\n\n\n\n\ncoin\n127.0.0.8,127.0.0.9\n" + share + "\n\n");
        assertEquals(2, out.split("cannot hold tokens", -1).length - 1, out);
        OpenSeat invited = OpenSeat.besides(read("two/node.properties")).get(0);
        assertEquals("secondary", invited.role());
        assertEquals("share", invited.nodeFile().get("cluster.casting-vote"));
    }

    @Test
    void contradictoryOrIncompleteArbitersAreRefused() {
        for (String[] words :
                List.of(
                        setup("--address=127.0.0.1", "--share=" + root),
                        setupOfTwo("--share=//nas/quorum"),
                        setupOfTwo("--share=" + root, "--casting-vote=operator"),
                        setupOfTwo("--casting-vote=fence"),
                        setupOfTwo("--gateway-tokens=10.0.0.8,10.0.0.8"),
                        setupOfTwo("--casting-vote=coin"))) {
            assertEquals(ExitCode.USAGE, terminal().run(words), String.join(" ", words));
        }
        assertFalse(Files.exists(root.resolve("alpha")));
    }

    @Test
    void theShareIsAskedForOnlyWithoutAWitness() {
        assertTrue(interview("two", "\n\n\n\n\noperator\n\n").contains("/mnt/quorum"));
        assertFalse(interview("three", "third@127.86.0.3\n\n\n\n\n").contains("/mnt/quorum"));
    }

    private String interview(String directory, String answers) {
        Terminal terminal = terminal();
        Console plain = terminal.console();
        Console person = new Console(plain.out(), plain.err(), plain.messages(), Map.of(), true);
        CommandLine command =
                new CommandLine(
                        new SetupCommand(
                                person,
                                typed("alpha\n\nbeta@127.86.0.2\n" + answers).orElseThrow()));
        assertEquals(
                ExitCode.DONE,
                command.execute(
                        "--no-start",
                        "--no-wait",
                        "--address=127.0.0.1",
                        "--directory=" + root.resolve(directory)));
        return terminal.out();
    }

    private NodeConfiguration read(String file) throws IOException {
        return NodeFile.read(SavedFile.properties(root.resolve(file)).orThrow()).orThrow();
    }

    private static String code(Terminal terminal) throws InterruptedException {
        long until = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (System.nanoTime() < until) {
            Matcher shown = CODE.matcher(terminal.out());
            if (shown.find()) {
                return shown.group(1);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
        throw new AssertionError("no code: " + terminal.out() + terminal.err());
    }

    @Test
    void whatIsWrongIsNamedAllAtOnceAndNothingIsWritten() {
        Terminal terminal = terminal();
        assertEquals(
                ExitCode.USAGE,
                terminal.run(setup("--address=10.250.250.250", "--role=king", "--virtual=x")));
        assertTrue(terminal.err().contains("--address: This host does not have that address."));
        assertTrue(terminal.err().contains("--role: Enter primary or secondary."));
        assertTrue(terminal.err().contains("--virtual: "));
        assertFalse(Files.exists(root.resolve("alpha")));
    }

    @Test
    void aMistypedCodeIsNoticedBeforeAnybodyIsCalled() {
        Terminal terminal = terminal();
        String to = "--directory=" + root;
        assertEquals(ExitCode.USAGE, terminal.run("join", "196G-00FJ-MX6X-9EDD-1RDQ", to));
        assertTrue(terminal.err().contains("Invalid join code"), terminal.err());
    }

    @Test
    void anAnswerIsCheckedAtOnceAndOneCanGoBack() {
        Interview.Question number =
                new Interview.Question(
                        "name",
                        known -> Optional.of("1"),
                        (known, a) ->
                                a.matches("[0-9]") ? Optional.empty() : Optional.of("Digits."));
        Interview.Question next =
                new Interview.Question(
                        "role", known -> Optional.empty(), (known, a) -> Optional.empty());
        Terminal terminal = terminal();
        Interview interview = new Interview(terminal.console(), typed("x\n2\n^\n\uFF13\n\nthen\n"));
        assertEquals(
                Map.of("name", "3", "role", "then"),
                interview.ask(List.of(number, next), Map.of()));
        assertTrue(terminal.out().contains("Digits."));
        assertTrue(terminal.out().contains("A value is required."));
        assertThrows(
                Failure.class,
                () -> new Interview(terminal.console(), typed("")).ask(List.of(next), Map.of()));
    }

    private static Optional<java.io.InputStream> typed(String lines) {
        return Optional.of(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)));
    }
}
