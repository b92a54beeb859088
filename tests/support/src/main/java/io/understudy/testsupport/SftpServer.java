package io.understudy.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** OpenSSH with keys of its own, which serves SFTP to root. */
public final class SftpServer implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/sbin/sshd");

    private final Path directory;
    private final String address;
    private final int port = FreePorts.next();
    private final Process server;

    /** Starts it in the network namespace of the calling thread, and waits until it listens. */
    public SftpServer(Path directory, String address) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory);
        this.address = address;
        for (String key : List.of("host", "user")) {
            new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key)
                    .directory(directory.toFile())
                    .start()
                    .waitFor();
        }
        expectKey("host.pub");
        Files.createDirectories(Path.of("/run/sshd"));
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "-Def", "/dev/null"));
        for (String option :
                List.of(
                        "Port " + port,
                        "ListenAddress " + address,
                        "HostKey " + directory.resolve("host"),
                        "AuthorizedKeysFile " + directory.resolve("user.pub"),
                        "PasswordAuthentication no",
                        "StrictModes no",
                        "PidFile none",
                        "Subsystem sftp internal-sftp")) {
            command.add("-o" + option);
        }
        Path log = directory.resolve("log");
        server = new ProcessBuilder(command).redirectError(log.toFile()).start();
        for (int left = 600; !Files.readString(log).contains("Server listening"); left--) {
            if (left == 0 || server.waitFor(50, TimeUnit.MILLISECONDS)) {
                close();
                throw new IOException("sshd does not start: " + Files.readString(log));
            }
        }
    }

    public static boolean isPossible() {
        return Files.isExecutable(PROGRAM) && System.getProperty("user.name").equals("root");
    }

    /** Returns the rclone configuration of the remote {@code vault}. */
    public String configuration() {
        return """
               [vault]
               type = sftp
               host = %1$s
               port = %2$d
               user = root
               key_file = %3$s/user
               known_hosts_file = %3$s/known_hosts
               """
                .formatted(address, port, directory);
    }

    /** Makes clients expect a key: {@code host.pub}, or the wrong one {@code user.pub}. */
    public void expectKey(String name) throws IOException {
        Files.writeString(
                directory.resolve("known_hosts"),
                "[%s]:%d %s".formatted(address, port, Files.readString(directory.resolve(name))));
    }

    public ProcessHandle process() {
        return server.toHandle();
    }

    @Override
    public void close() {
        server.descendants().forEach(ProcessHandle::destroyForcibly);
        server.destroyForcibly().onExit().join();
    }
}
