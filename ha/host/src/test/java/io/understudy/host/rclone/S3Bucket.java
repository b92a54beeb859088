package io.understudy.host.rclone;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.os.process.Command;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A bucket of SeaweedFS on loopback, and a key that cannot delete in it. */
public final class S3Bucket implements AutoCloseable {
    public static final String REMOTE = "vault:backups/campus";

    private static final Path PROGRAM = Path.of("/opt/understudy-test-tools/servers/bin/weed");
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String IDENTITIES =
            """
            {"identities": [{"name": "owner", "actions": ["Admin"],
              "credentials": [{"accessKey": "owner", "secretKey": "the-secret-key"}]},
             {"name": "campus", "actions": ["Read:backups", "Write:backups", "List:backups"],
              "credentials": [{"accessKey": "campus", "secretKey": "the-secret-key"}]}]}
            """;

    private final Process server;
    private final String endpoint;

    public S3Bucket(Path directory) throws IOException {
        assumeTrue(Files.exists(PROGRAM), "there is no SeaweedFS; run bin/install-test-tools");
        Files.createDirectory(directory);
        List<String> command =
                new ArrayList<>(
                        List.of(
                                PROGRAM.toString(),
                                "server",
                                "-dir=" + directory,
                                "-ip=127.0.0.1",
                                "-s3",
                                "-s3.config="
                                        + Files.writeString(directory.resolve("keys"), IDENTITIES),
                                "-s3.port.iceberg=0",
                                "-master.volumeSizeLimitMB=64",
                                "-volume.max=20"));
        int port = FreePorts.block(8);
        endpoint = "http://127.0.0.1:" + port;
        for (String part : List.of("s3", "master", "volume", "filer")) {
            command.add("-%s.port=%d".formatted(part, port++));
            command.add("-%s.port.grpc=%d".formatted(part, port++));
        }
        command.add("-s3.localSocket=" + directory.resolve("s3.sock"));
        command.add("-filer.localSocket=" + directory.resolve("filer.sock"));
        server =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
    }

    /** Creates the bucket, and returns the key's configuration for rclone. */
    public String create() {
        String configuration = createWritable();
        denyReading("nothing");
        return configuration;
    }

    /** As {@link #create}, but the key can delete. */
    public String createWritable() {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> put("", "").equals("200"));
        return """
               [vault]
               type = s3
               provider = Other
               endpoint = %s
               access_key_id = campus
               secret_access_key = the-secret-key
               """
                .formatted(endpoint);
    }

    /** From now on, only the files that match these patterns cannot be read. */
    public void denyReading(String... patterns) {
        String policy =
                """
                {"Version": "2012-10-17", "Statement": [
                 {"Effect": "Deny", "Principal": "*", "Action": "s3:DeleteObject",
                  "Resource": "arn:aws:s3:::backups/*"},
                 {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject",
                  "Resource": [%s]}]}
                """;
        String resources =
                Stream.of(patterns)
                        .map(pattern -> "\"arn:aws:s3:::backups/campus/" + pattern + "\"")
                        .collect(Collectors.joining(", "));
        assertEquals("204", put("?policy=", policy.formatted(resources)));
    }

    public ProcessHandle process() {
        return server.toHandle();
    }

    private String put(String query, String body) {
        return Command.of(
                        "curl",
                        "--silent",
                        "--noproxy",
                        "*",
                        "--output",
                        "/dev/null",
                        "--write-out",
                        "%{http_code}",
                        "--request",
                        "PUT",
                        "--aws-sigv4",
                        "aws:amz:us-east-1:s3",
                        "--user",
                        "owner:the-secret-key",
                        "--header",
                        "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                        "--data",
                        body,
                        endpoint + "/backups" + query)
                .output(LIMIT)
                .orElse("")
                .strip();
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
