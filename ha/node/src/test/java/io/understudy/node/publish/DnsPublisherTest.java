package io.understudy.node.publish;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.publish.Publication;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.os.process.Command;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Publishes at a real BIND on loopback. Each test has a name of its own. */
@Tag("full")
class DnsPublisherTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String CONFIGURATION =
            """
            options {
              directory "%1$s"; pid-file none; session-keyfile none; notify no;
              listen-on port %2$d { 127.0.0.1; }; listen-on-v6 { none; };
              recursion no; dnssec-validation no;
            };
            controls { };
            include "%1$s/dns.key";
            zone "example.org" {
              type primary; file "zone";
              update-policy { deny understudy name locked.example.org. ANY; grant understudy zonesub ANY; };
            };
            """;
    private static final String ZONE =
            """
            $TTL 60
            @ SOA ns admin 1 60 60 600 10
            @ NS ns
            ns A 127.0.0.1
            alias CNAME ns
            moved A 192.0.2.99
            moved MX 10 ns
            *.wild A 192.0.2.98
            *.wild TXT "v=spf1 -all"
            """;

    @TempDir private static Path directory;
    private static Process named;
    private static Path key;
    private static int port;

    @BeforeAll
    static void startBind() throws IOException {
        port = FreePorts.next();
        key = Files.writeString(directory.resolve("dns.key"), newKey());
        Files.writeString(directory.resolve("zone"), ZONE);
        Path file =
                Files.writeString(
                        directory.resolve("named.conf"), CONFIGURATION.formatted(directory, port));
        named =
                new ProcessBuilder("/usr/sbin/named", "-g", "-n", "1", "-c", file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        await().atMost(LIMIT).until(() -> dig("ns", "A").equals("127.0.0.1"));
    }

    @AfterAll
    static void stopBind() throws InterruptedException {
        named.destroyForcibly().waitFor();
    }

    private static String newKey() {
        return Command.of("/usr/sbin/tsig-keygen", "understudy").output(LIMIT).orElseThrow();
    }

    private static String dig(String name, String type) {
        return Command.of(
                        "dig",
                        "+short",
                        "+time=1",
                        "-p",
                        "" + port,
                        "@127.0.0.1",
                        (name + ".example.org").replaceFirst("^\\.", ""),
                        type)
                .output(LIMIT)
                .orElse("");
    }

    private static DnsPublisher publisher(String name, String... targets) {
        return publisher("campus", name + ".example.org", key, port, targets);
    }

    private static DnsPublisher publisher(
            String cluster, String name, Path keyFile, int serverPort, String... targets) {
        IpAddress server = IpAddress.parse("127.0.0.1").orElseThrow();
        Publication.Dns dns =
                new Publication.Dns(
                        name,
                        name.replaceFirst(".*\\.(example\\.)", "$1"),
                        List.of(server),
                        serverPort,
                        keyFile.toString(),
                        Duration.ofSeconds(10),
                        Map.of());
        return new DnsPublisher(
                new NameServer(dns, server),
                cluster,
                InstanceName.of("nms"),
                Stream.of(targets).map(text -> IpAddress.parse(text).orElseThrow()).toList());
    }

    private static PublishException assertFails(String key, Executable call) {
        PublishException thrown = assertThrows(PublishException.class, call);
        assertEquals(key, thrown.phrase().key(), thrown.getMessage());
        assertTrue(thrown.phrase().known() && thrown.next().known());
        return thrown;
    }

    private static void followAdvice(PublishException problem) {
        String command = problem.next().toString().replaceFirst(".*run: ", "");
        assertTrue(Command.of("sh", "-c", command).output(LIMIT).isPresent(), command);
    }

    @Test
    void replacesBothAddressFamiliesAndKeepsOtherRecords() throws IOException {
        DnsPublisher alpha = publisher("moved", "192.0.2.1", "2001:db8::1");
        assertFalse(alpha.isPublished(new Epoch(1)));
        alpha.publish(new Epoch(1));
        assertEquals("192.0.2.1 2001:db8::1", dig("moved", "A") + " " + dig("moved", "AAAA"));
        publisher("moved", "192.0.2.2").publish(new Epoch(2));
        assertEquals("192.0.2.2 ", dig("moved", "A") + " " + dig("moved", "AAAA"));
        assertEquals("\"cluster=campus instance=nms epoch=2\"", dig("_understudy.moved", "TXT"));
        assertEquals("10 ns.example.org.", dig("moved", "MX"));
        assertFalse(alpha.isPublished(new Epoch(1)));
    }

    @Test
    void lateUpdateOfTheFormerActiveNodeChangesNothing() throws IOException {
        DnsPublisher alpha = publisher("late", "192.0.2.1");
        alpha.publish(new Epoch(5));
        List<String> delayed = alpha.replacement(Optional.of(new Epoch(5)), new Epoch(5));
        List<String> first = alpha.replacement(Optional.empty(), new Epoch(5));
        publisher("late", "192.0.2.2").publish(new Epoch(6));

        assertFails("publish.dns-refused", () -> alpha.server().update(delayed));
        assertFails("publish.dns-refused", () -> alpha.server().update(first));
        PublishException newer =
                assertFails("publish.dns-newer", () -> alpha.publish(new Epoch(5)));
        assertEquals("192.0.2.2", dig("late", "A"));

        followAdvice(newer);
        alpha.publish(new Epoch(1));
        assertEquals("192.0.2.1", dig("late", "A"));
    }

    @Test
    void nameOfAnotherClusterIsLeftAloneUntilItsRecordIsDeleted() throws IOException {
        publisher("other", "taken.example.org", key, port, "192.0.2.9").publish(new Epoch(1));
        DnsPublisher ours = publisher("taken", "192.0.2.1");
        assertFails("publish.dns-foreign", () -> ours.publish(new Epoch(9)));
        PublishException foreign = assertFails("publish.dns-foreign", ours::checkPrerequisites);
        assertEquals("192.0.2.9", dig("taken", "A"));
        followAdvice(foreign);
        ours.checkPrerequisites();
    }

    @Test
    void checkOfThePrerequisitesChangesNothing() throws IOException {
        publisher("quiet", "192.0.2.1").publish(new Epoch(1));
        String serial = dig("", "SOA");
        assertTrue(serial.startsWith("ns.example.org."), serial);
        publisher("quiet", "192.0.2.2").checkPrerequisites();
        assertEquals(serial, dig("", "SOA"));
    }

    @Test
    void nameBelowAWildcardIsPublished() throws IOException {
        publisher("app.wild", "192.0.2.1").publish(new Epoch(1));
        assertEquals("192.0.2.1", dig("app.wild", "A"));
    }

    @Test
    void eachFaultOfTheServerIsFoundBeforehandAndNamed() throws IOException {
        assertFails("publish.dns-refused", publisher("locked", "192.0.2.1")::checkPrerequisites);
        assertFails("publish.dns-alias", publisher("alias", "192.0.2.1")::checkPrerequisites);
        assertFails(
                "publish.dns-no-zone",
                publisher("campus", "nms.example.net", key, port, "192.0.2.1")::checkPrerequisites);
        assertFails(
                "publish.dns-silent",
                publisher("campus", "nms.example.org", key, FreePorts.next(), "192.0.2.1")
                        ::checkPrerequisites);
        assertFails("publish.dns-key-rejected", withKey(newKey())::checkPrerequisites);
    }

    @Test
    void keyFileAsPeopleSaveItWorksOrIsNamedWithoutItsContent() throws IOException {
        String text = Files.readString(key);
        withKey("# from ns1\r\n" + text.replace("\n", "\r\n") + "\r\n\r\n").checkPrerequisites();
        withKey(text.replaceAll("\\s+", " ")).checkPrerequisites();
        assertFails("publish.dns-key-invalid", withKey("\ufeff" + text)::checkPrerequisites);
        PublishException other =
                assertFails(
                        "publish.dns-key-invalid", withKey("root:hunter2:1")::checkPrerequisites);
        assertFalse(other.getMessage().contains("hunter2"));
        assertFails(
                "publish.dns-key-missing",
                publisher("campus", "nms.example.org", directory.resolve("none"), port, "192.0.2.1")
                        ::checkPrerequisites);
    }

    private static DnsPublisher withKey(String content) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "key", ""), content);
        return publisher("campus", "nms.example.org", file, port, "192.0.2.1");
    }
}
