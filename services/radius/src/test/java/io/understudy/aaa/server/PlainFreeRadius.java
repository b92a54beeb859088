package io.understudy.aaa.server;

import io.understudy.testsupport.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A FreeRADIUS on loopback whose users all have the password "right" and the VLAN 666. */
final class PlainFreeRadius implements Closeable {

    static final String SECRET = "of-the-home-server";

    private final int authPort = FreePorts.next();
    private final int acctPort = FreePorts.next();
    private final int tlsPort = FreePorts.next();
    private final Path directory;
    private Process process;

    /**
     * @param directory its parent has server.pem, server.key and authority.pem
     */
    PlainFreeRadius(Path directory) throws IOException {
        this.directory = Files.createDirectory(directory);
        try (InputStream template = getClass().getResourceAsStream("plain-radiusd.conf")) {
            Files.writeString(
                    directory.resolve("radiusd.conf"),
                    "auth_port = %d\nacct_port = %d\ntls_port = %d\nshared = %s\n"
                                    .formatted(authPort, acctPort, tlsPort, SECRET)
                            + new String(template.readAllBytes(), StandardCharsets.UTF_8));
        }
        start();
    }

    void start() throws IOException {
        Path log = directory.resolve("log");
        LogTail output = new LogTail(log);
        process =
                new ProcessBuilder("/usr/sbin/freeradius", "-f", "-d", ".")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
        output.awaitLine(LogTail.FREERADIUS_READY);
    }

    int authPort() {
        return authPort;
    }

    int acctPort() {
        return acctPort;
    }

    int tlsPort() {
        return tlsPort;
    }

    long pid() {
        return process.pid();
    }

    LogTail accounting() throws IOException {
        return new LogTail(directory.resolve("detail"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
