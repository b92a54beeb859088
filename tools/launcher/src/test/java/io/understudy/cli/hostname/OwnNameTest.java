package io.understudy.cli.hostname;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.host.NetworkNamespace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a host with a name, files and a network of the test's own (namespaces). */
class OwnNameTest {

    /** The shell's preparations for the command that it is given. */
    private static final String NAMELESS =
            "set -e; hostname no-such-host; mount --make-rprivate /;"
                    + " mount --bind \"$0/hosts\" /etc/hosts;"
                    + " mount --bind \"$0/resolv.conf\" /etc/resolv.conf; exec \"$@\"";

    @TempDir private Path directory;

    @Test
    @Tag("full")
    void aVirtualMachineAsksNoNameServerForItAndLooksUpOthersAsEver() throws Exception {
        assertTrue(
                ask(List.of()).startsWith("UnknownHostException"),
                "the case that is meant: the name leads to no address");
        assertEquals(
                "localhost/127.0.0.1 other/10.99.6.1",
                ask(OwnName.withoutLookUp(directory)).strip());
    }

    @Test
    void isFoundOutWithinTheLimitWhenNoNameServerAnswers() {
        CountDownLatch never = new CountDownLatch(1);
        assertFalse(
                OwnName.resolves(
                        () -> {
                            never.await();
                            return null;
                        },
                        Duration.ofMillis(20)));
        assertFalse(
                OwnName.resolves(
                        () -> {
                            throw new UnknownHostException("no-such-host");
                        },
                        Duration.ofSeconds(20)));
        assertTrue(OwnName.resolves(InetAddress::getLoopbackAddress, Duration.ofSeconds(20)));
    }

    /** Has a virtual machine say what it finds there. */
    private String ask(List<String> options) throws IOException {
        assumeTrue(
                "root".equals(System.getProperty("user.name"))
                        && Files.exists(Path.of("/usr/bin/unshare")),
                "namespaces need root and unshare");
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n10.99.6.1 other\n");
        Files.writeString(directory.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
        List<String> command =
                new ArrayList<>(List.of("unshare", "--uts", "--mount", "--net", "/bin/sh", "-c"));
        command.addAll(List.of(NAMELESS, directory.toString()));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(AskingMain.class.getName());
        return NetworkNamespace.run(command);
    }
}
