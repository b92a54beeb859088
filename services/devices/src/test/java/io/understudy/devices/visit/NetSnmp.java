package io.understudy.devices.visit;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * net-snmp as Debian packs it, as processes of the test on loopback: an agent, and receivers of
 * traps. All end with the test.
 */
final class NetSnmp {

    private static final Path AGENT = Path.of("/usr/sbin/snmpd");
    private static final Path RECEIVER = Path.of("/usr/sbin/snmptrapd");
    private static final String ENGINE = "0x80001f8804756e64657273";

    private final Path directory;
    private final int port;
    private final List<Process> receivers = new ArrayList<>();
    private Process agent;

    NetSnmp(Path directory) throws IOException {
        this.directory = directory;
        port = FreePorts.next();
        Files.createDirectories(directory.resolve("kept"));
        Files.writeString(
                directory.resolve("snmpd.conf"),
                """
                exactEngineID %s
                com2sec writers 127.0.0.1 wr1te
                group writing v2c writers
                createUser ops SHA-256 "opsAuthPass1" AES "opsPrivPass1"
                group writing usm ops
                view all included .1
                access writing "" any noauth exact all all all
                authtrapenable 1
                """
                        .formatted(ENGINE));
    }

    static boolean isInstalled() {
        return Files.isExecutable(AGENT) && Files.isExecutable(RECEIVER);
    }

    private Process start(Path log, Map<String, String> environment, String... command)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("MIBS", "");
        builder.environment().putAll(environment);
        return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Starts the agent, with what it kept when it was ended. */
    void startAgent() throws IOException, InterruptedException {
        Path kept = directory.resolve("kept");
        Path log = directory.resolve("agent.log");
        agent =
                start(
                        log,
                        Map.of(
                                "SNMP_PERSISTENT_DIR",
                                kept.toString(),
                                "SNMPCONFPATH",
                                directory + ":" + kept),
                        AGENT.toString(),
                        "-f",
                        "-Le",
                        "udp:127.0.0.1:" + port);
        await(() -> said(log, "NET-SNMP version"), "the agent does not start");
    }

    /** Ends the agent in good order: it keeps what is to last. */
    void endAgent() throws InterruptedException {
        agent.destroy();
        agent.waitFor();
    }

    /** Takes away what an agent that was ended has kept, as if its disk had been replaced. */
    void forget() throws IOException {
        Files.delete(directory.resolve("kept/snmpd.conf"));
    }

    /** Starts a receiver of traps, and returns the file in which it writes them down. */
    Path receiver(String address, int trapPort) throws IOException, InterruptedException {
        Path home = Files.createDirectories(directory.resolve("receiver-" + address));
        Path settings = home.resolve("snmptrapd.conf");
        Files.writeString(settings, "disableAuthorization yes\n");
        Path log = home.resolve("traps");
        receivers.add(
                start(
                        log,
                        Map.of("SNMP_PERSISTENT_DIR", home.toString()),
                        RECEIVER.toString(),
                        "-f",
                        "-Le",
                        "-On",
                        "-C",
                        "-c",
                        settings.toString(),
                        "udp:" + address + ":" + trapPort));
        await(() -> said(log, "NET-SNMP version"), "the receiver does not start");
        return log;
    }

    static boolean said(Path log, String words) {
        try {
            return Files.exists(log) && Files.readString(log).contains(words);
        } catch (IOException e) {
            return false;
        }
    }

    static void await(BooleanSupplier done, String otherwise) throws InterruptedException {
        for (int i = 0; i < 600; i++) {
            if (done.getAsBoolean()) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw new AssertionError(otherwise);
    }

    DeviceAccess access(DeviceKey key) {
        return new DeviceAccess(
                "core-1",
                "localhost",
                port,
                DeviceAccess.SNMP,
                key,
                Duration.ofSeconds(20),
                StandardCharsets.UTF_8);
    }

    static DeviceKey community(String name) {
        return new DeviceKey.SnmpCommunity(new HiddenWord(name));
    }

    static DeviceKey user(String password) {
        return new DeviceKey.SnmpUser(
                "ops", "SHA-256", new HiddenWord(password), "AES", new HiddenWord("opsPrivPass1"));
    }

    void end() throws InterruptedException {
        if (agent != null) {
            endAgent();
        }
        for (Process receiver : receivers) {
            receiver.destroy();
            receiver.waitFor();
        }
    }
}
