package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A laptop at the port of a switch, each in a network of its own. */
@Tag("servers")
@Tag("full")
class WiredChainTest {

    private static final List<String> PROGRAMS =
            List.of("hostapd", "wpa_supplicant", "freeradius", "ip");

    @TempDir private Path directory;
    private final String mark = "aaa" + ProcessHandle.current().pid();
    private final String building = mark + "b";
    private final String laptop = mark + "l";
    private final List<String> networks = new ArrayList<>();

    @BeforeEach
    void connect() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "networks need root");
        for (String program : PROGRAMS) {
            assumeTrue(
                    List.of("/usr/sbin", "/sbin", "/usr/bin").stream()
                            .anyMatch(place -> Files.isExecutable(Path.of(place, program))),
                    program + " is not installed");
        }
        for (String network : List.of(building, laptop)) {
            run("ip", "netns", "add", network);
            networks.add(network);
        }
        run("ip", "-n", building, "link", "set", "lo", "up");
        run(
                "ip", "link", "add", "port1", "netns", building, "type", "veth", "peer", "name",
                "cable", "netns", laptop);
        run("ip", "-n", building, "link", "set", "port1", "up");
        run("ip", "-n", laptop, "link", "set", "cable", "up");
    }

    @AfterEach
    void disconnect() throws Exception {
        for (String network : networks) {
            run("ip", "netns", "delete", network);
        }
    }

    private String run(String... command) throws Exception {
        Path said = directory.resolve("said");
        int status =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start()
                        .waitFor();
        assertEquals(0, status, () -> String.join(" ", command) + ": " + text(said));
        return text(said);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void aLaptopLogsInByPeapIsAccountedUnderItsUsersNameAndIsCutOff() throws Exception {
        new TestAuthority(directory, "authority").sign("server", "radius.example");
        String said =
                run(
                        "ip",
                        "netns",
                        "exec",
                        building,
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WiredChain.class.getName(),
                        directory.toString(),
                        "PEAP",
                        "port1",
                        laptop,
                        "cable");
        assertTrue(said.strip().endsWith("switch-1 has ended the session"), said);
    }
}
