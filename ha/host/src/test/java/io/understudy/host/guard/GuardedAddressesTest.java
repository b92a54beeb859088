package io.understudy.host.guard;

import static io.understudy.host.NetworkNamespace.await;
import static io.understudy.host.NetworkNamespace.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.host.NetworkNamespace;
import io.understudy.testsupport.WaitTimeoutError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A guard and its gate with the real kernel, in two network namespaces of this test's own. */
@Tag("servers")
@Tag("full")
class GuardedAddressesTest {

    private static final String V4 = "10.99.0.100";
    private static final String V6 = "fd00:99::100";
    private static final String ANSWERED = "answered";

    /** The other node may serve so long after the deadline under a lease of 1 s. */
    private static final long MARGIN_MILLIS = 267;

    @TempDir private Path directory;
    private final List<Process> processes = new ArrayList<>();
    private NetworkNamespace here;
    private NetworkNamespace there;
    private Process neighbour;
    private Path said;

    @BeforeEach
    void namespaces() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/sbin/nft")), "looking at tables needs nftables");
        here = NetworkNamespace.make("gated");
        there = NetworkNamespace.make("neighbour");
        here.ip("link add v0 type veth peer name v1 netns " + there.name());
        here.ip("address add 10.99.0.1/16 dev v0");
        here.ip("address add fd00:99::1/64 dev v0 nodad");
        there.ip("address add 10.99.0.2/16 dev v1");
        there.ip("address add fd00:99::2/64 dev v1 nodad");
        here.ip("link set v0 up");
        there.ip("link set v1 up");
        neighbour = java(there, NeighbourMain.class, List.of()).start();
        processes.add(neighbour);
    }

    @AfterEach
    void clear() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor(5, TimeUnit.SECONDS);
        }
        for (NetworkNamespace namespace : new NetworkNamespace[] {here, there}) {
            if (namespace != null) {
                namespace.close();
            }
        }
    }

    @Test
    void anIpv4AddressIsSilentFromTheDeadlineOnThoughItsGuardIsStopped() throws Exception {
        fallsSilent(V4, "/32");
    }

    @Test
    void anIpv6AddressIsSilentFromTheDeadlineOnThoughItsGuardIsStopped() throws Exception {
        fallsSilent(V6, "/128");
    }

    private void fallsSilent(String address, String prefix) throws Exception {
        Process guard = guard(733, List.of(address));
        stop(guard);
        // Without an end of its own: only the gate can silence it.
        here.ip("address replace " + address + prefix + " dev v0 nodad");
        String last = ask(address, 1_500);
        there.ip("neigh flush all");
        String afresh = ask(address, 0);
        String learned = there.ip("neigh show " + address);
        List<Long> deadlines = deadlines();
        long deadline = deadlines.get(deadlines.size() - 1);
        if (System.nanoTime() - deadline >= 2_400_000_000L) {
            throw new WaitTimeoutError("the host is too busy to ask before the gate lets go");
        }
        assertNotEquals(ANSWERED, last, "it goes on answering");
        long late = (Long.parseLong(last) - deadline) / 1_000_000;
        assertTrue(late < MARGIN_MILLIS, "answered " + late + " ms after the deadline");
        System.getLogger("test")
                .log(System.Logger.Level.INFO, "last answer {0} ms after the deadline", late);

        assertEquals("0", afresh);
        assertFalse(learned.contains("lladdr"), learned);
        assertEquals(ANSWERED, ask("10.99.0.1", 0), "the host's own address");
        await("the gate lets go of an address set by hand", () -> answers(address));
    }

    @Test
    void twoHundredAddressesAnswerWithoutAGapWhileRenewedAndLeaveNothing() throws Exception {
        List<String> addresses = new ArrayList<>(List.of(V4, V6));
        IntStream.range(2, 200).forEach(i -> addresses.add("10.99.1." + i));
        Process guard = guard(2_400, addresses);
        answersThroughout(V4, 2_500);
        answersThroughout(V6, 1_500);
        assertTrue(nft("list set inet understudy_gate alive4").contains("10.99.1.199 "));

        guard.getOutputStream().write('e');
        guard.getOutputStream().flush();
        assertTrue(guard.waitFor(20, TimeUnit.SECONDS), "the guard does not end");
        assertFalse(nft("list tables").contains("gate"), nft("list tables"));
    }

    @Test
    void eachRenewalChangesBothTablesInOneTransaction() throws Exception {
        guard(733, List.of(V4));
        Path events = directory.resolve("events");
        processes.add(
                new ProcessBuilder(here.inside(List.of("stdbuf", "-oL", "nft", "monitor")))
                        .redirectOutput(events.toFile())
                        .start());
        await("five transactions are reported", () -> transactions(events).size() >= 5);

        List<String> renewals =
                transactions(events).stream().filter(text -> text.contains(" alive4 ")).toList();
        assertFalse(renewals.isEmpty());
        for (String renewal : renewals) {
            assertTrue(renewal.contains("add element inet understudy_gate alive4"), renewal);
            assertTrue(renewal.contains("add element arp understudy_gate alive4"), renewal);
        }
    }

    /** Returns the complete transactions in the output of {@code nft monitor}. */
    private static List<String> transactions(Path events) {
        try {
            List<String> all = List.of(Files.readString(events).split("# new generation", -1));
            return all.size() < 2 ? List.of() : all.subList(1, all.size() - 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aGateThatWasFlushedIsMadeAgainAndGoesWithAKilledGuard() throws Exception {
        Process guard = guard(2_400, List.of(V4));
        for (String flush : List.of("flush ruleset", "flush table inet understudy_gate")) {
            nft(flush);
            await(
                    "rules and address are there after " + flush,
                    () -> nft("list ruleset").matches("(?s).*" + V4 + ".*ip daddr @kept4.*"));
        }
        // The sentinel starts after a write to disk, and removes the gate only if it could remove
        // the address. On a busy host the write can be late, and the address can expire first.
        await("the sentinel runs", () -> guard.children().anyMatch(this::isShell));
        stop(guard);
        here.ip("address replace " + V4 + "/32 dev v0");
        guard.destroyForcibly();
        await("the sentinel has removed it", () -> !nft("list tables").contains("gate"));
        assertFalse(here.ip("address show dev v0").contains(V4));
    }

    private boolean isShell(ProcessHandle process) {
        return process.info().command().filter(path -> path.endsWith("sh")).isPresent();
    }

    @Test
    void aStoppedGuardDoesNotSilenceTheNodeOfTheSameHostThatTookOver() throws Exception {
        Process first = guard(733, List.of(V4));
        guard(2_400, List.of(V4));
        stop(first);
        await("the second has renewed it", () -> nft("list ruleset").contains(V4 + " timeout 2s"));
        answersThroughout(V4, 1_500);
    }

    /** A guard that gets no processor for most of a second is right to let its addresses end. */
    private void answersThroughout(String address, long millis) {
        int before = deadlines().size();
        String answer = ask(address, millis);
        int after = deadlines().size();
        await("the guard goes on", () -> deadlines().size() > after);
        List<Long> all = deadlines();
        boolean starved =
                IntStream.range(Math.max(1, before - 1), all.size())
                        .anyMatch(i -> all.get(i) - all.get(i - 1) > 700_000_000L);
        if (starved && !answer.equals(ANSWERED)) {
            throw new WaitTimeoutError("the host is too busy to renew in time");
        }
        assertEquals(ANSWERED, answer, address + " has a gap");
    }

    private List<Long> deadlines() {
        try {
            return Files.readAllLines(said).stream().skip(1).map(Long::valueOf).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when its addresses answer. */
    private Process guard(long aheadMillis, List<String> addresses) throws IOException {
        said = Files.createTempFile(directory, "guard", ".out");
        List<String> arguments = new ArrayList<>(List.of(said + ".registry", "" + aheadMillis));
        addresses.forEach(a -> arguments.add(a + (a.contains(":") ? "/64" : "/16") + " dev v0"));
        Process guard =
                java(here, GuardMain.class, arguments).redirectOutput(said.toFile()).start();
        processes.add(guard);
        try {
            await("the guard renews", () -> said.toFile().length() > 60);
        } catch (AssertionError late) {
            assertTrue(guard.isAlive(), "the guard has ended");
            throw new WaitTimeoutError(late.getMessage());
        }
        assumeTrue(Files.readAllLines(said).get(0).equals("gate="), "this kernel has no gate");
        for (String address : addresses.subList(0, Math.min(2, addresses.size()))) {
            await(address + " answers", () -> answers(address));
        }
        return guard;
    }

    private static void stop(Process guard) throws IOException {
        run(List.of("kill", "-STOP", Long.toString(guard.pid())));
    }

    private static ProcessBuilder java(NetworkNamespace in, Class<?> main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        return new ProcessBuilder(in.inside(command))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
    }

    private boolean answers(String address) {
        return ask(address, 0).equals(ANSWERED);
    }

    private String ask(String address, long millis) {
        try {
            neighbour.outputWriter().write(address + " " + millis + "\n");
            neighbour.outputWriter().flush();
            return neighbour.inputReader().readLine();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String nft(String words) {
        try {
            return run(here.inside(List.of("nft", words)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
