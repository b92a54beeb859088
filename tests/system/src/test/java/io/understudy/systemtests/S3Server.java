package io.understudy.systemtests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** SeaweedFS on the client's host, as the manual's rclone configuration describes it. */
final class S3Server implements AutoCloseable {
    static final Path PROGRAM = Path.of("/opt/understudy-test-tools/servers/bin/weed");

    private static final String IDENTITIES =
            """
            {"identities": [{"name": "owner", "actions": ["Admin"],
              "credentials": [{"accessKey": "owner", "secretKey": "the-secret-key"}]},
             {"name": "campus", "actions": ["Read:backups", "Write:backups", "List:backups"],
              "credentials": [{"accessKey": "campus", "secretKey": "the-secret-key"}]}]}
            """;

    private final Process process;

    /**
     * @param directory keeps the objects from one server to the next
     */
    S3Server(BareHosts hosts, Path directory) throws IOException {
        Path identities = Files.writeString(directory.resolve("identities.json"), IDENTITIES);
        List<String> command =
                List.of(
                        PROGRAM.toString(),
                        "server",
                        "-dir=" + directory,
                        "-ip=10.77.0.4",
                        "-s3",
                        "-s3.config=" + identities,
                        "-master.volumeSizeLimitMB=256",
                        "-volume.max=20",
                        "-volume.preStopSeconds=0");
        process =
                new ProcessBuilder(hosts.lab().place(BareHosts.CLIENT).command(command))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
                        .start();
    }

    @Override
    public void close() {
        process.destroy();
        if (process.onExit().completeOnTimeout(null, 30, TimeUnit.SECONDS).join() == null) {
            process.destroyForcibly();
        }
    }
}
