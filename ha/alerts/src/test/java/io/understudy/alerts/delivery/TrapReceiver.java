package io.understudy.alerts.delivery;

import static org.junit.jupiter.api.Assertions.fail;

import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Net-SNMP's {@code snmptrapd} on loopback; what it gets is in its output. */
final class TrapReceiver implements AutoCloseable {

    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Path output;
    private final Process process;
    private final int port;

    /**
     * @param lines of its configuration, beside who may send
     */
    TrapReceiver(Path directory, String... lines) throws IOException, InterruptedException {
        port = FreePorts.next();
        output = directory.resolve("traps-" + port);
        Path settings = directory.resolve("snmptrapd-" + port + ".conf");
        List<String> all = new ArrayList<>(List.of(lines));
        all.add("disableAuthorization yes");
        Files.write(settings, all);
        ProcessBuilder command =
                new ProcessBuilder(
                        "snmptrapd",
                        "-f",
                        "-Lo",
                        "-On",
                        "-C",
                        "-c",
                        settings.toString(),
                        "udp:127.0.0.1:" + port);
        command.environment().put("SNMP_PERSISTENT_DIR", directory.toString());
        command.environment().put("MIBS", "");
        process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        await("NET-SNMP version");
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    String output() throws IOException {
        return Files.readString(output);
    }

    /** Waits until the output has a text, and returns all of it. */
    String await(String text) throws IOException, InterruptedException {
        long end = System.nanoTime() + LIMIT_NANOS;
        while (System.nanoTime() < end) {
            if (output().contains(text)) {
                return output();
            }
            Thread.sleep(50);
        }
        return fail("no '" + text + "' in: " + output());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
