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

/** OpenSSH on loopback with a key of its own, as a process of the test, before something real. */
final class OpenSshDoor implements AutoCloseable {

    private static final Path SERVER = Path.of("/usr/sbin/sshd");

    private final Path directory;
    private final int port;
    private Process server;

    OpenSshDoor(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        port = FreePorts.next();
        for (String key : new String[] {"host", "user"}) {
            run("ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-f", directory + "/" + key);
        }
        Files.createDirectories(Path.of("/run/sshd"));
    }

    /** Returns whether what stands behind the door can be run here: as root, and installed. */
    static boolean isPossible(String program) {
        return Files.isExecutable(SERVER)
                && Files.isExecutable(Path.of(program))
                && System.getProperty("user.name").equals("root");
    }

    static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes());
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + ": " + said);
        }
    }

    int port() {
        return port;
    }

    void open(String lastLine) throws IOException, InterruptedException {
        Path settings =
                Files.writeString(
                        directory.resolve("sshd_config"),
                        """
                        Port %d
                        ListenAddress 127.0.0.1
                        HostKey %s/host
                        AuthorizedKeysFile %s/user.pub
                        PermitRootLogin prohibit-password
                        PasswordAuthentication no
                        UsePAM no
                        StrictModes no
                        PidFile none
                        %s
                        """
                                .formatted(port, directory, directory, lastLine));
        Path log = directory.resolve("sshd.log");
        server =
                new ProcessBuilder(SERVER.toString(), "-D", "-e", "-f", settings.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        NetSnmp.await(() -> NetSnmp.said(log, "Server listening"), "sshd does not start");
    }

    DeviceAccess access(String kind, String hostKey) throws IOException {
        return new DeviceAccess(
                "edge-1",
                "127.0.0.1",
                port,
                kind,
                new DeviceKey.ShellUser(
                        "root",
                        HiddenWord.NONE,
                        new HiddenWord(Files.readString(directory.resolve("user"))),
                        HiddenWord.NONE,
                        hostKey,
                        false),
                Duration.ofSeconds(20),
                StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        if (server != null) {
            server.destroy();
            server.onExit().join();
        }
    }
}
