package io.understudy.backup.set;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Sets for tests, here and in the tests of the transfer. */
public final class SetSamples {

    public static final InstanceName IMC = InstanceName.of("imc");
    public static final String DATABASE = "aclm_db";
    public static final Instant TAKEN = Instant.parse("2026-12-18T04:00:00.123Z");
    public static final SetSeal SEAL = SetSeal.of("5a".repeat(32));
    public static final SetSeal OTHER_CLUSTER = SetSeal.of("5b".repeat(32));

    private SetSamples() {}

    public static SetOrigin origin() {
        return origin(DATABASE);
    }

    public static SetOrigin origin(String database) {
        return new SetOrigin(
                "office",
                IMC,
                database,
                ColdDatabase.Engine.POSTGRESQL,
                "15.14",
                "0.1.0",
                NodeName.of("alpha"),
                7,
                TAKEN,
                "run-1",
                Map.of("encoding", "UTF8"),
                "");
    }

    public static SetId id(int number) {
        return SetId.of(TAKEN, NodeName.of("alpha"), number);
    }

    /** Returns lines as a dump has them: they compress, and no two blocks are alike. */
    public static byte[] dump(int bytes, long seed) {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder(bytes + 100);
        while (text.length() < bytes) {
            text.append(text.length())
                    .append('\t')
                    .append(Long.toHexString(random.nextLong()))
                    .append("\tan interface that went down and came up again\n");
        }
        return text.substring(0, bytes).getBytes(StandardCharsets.US_ASCII);
    }

    public static SetFolder folder(Path root, Optional<SetKey> key) {
        return new SetFolder(root, SEAL, key, System::nanoTime);
    }

    /** Writes a whole set. */
    public static Manifest write(SetFolder folder, SetId id, byte[] dump) throws IOException {
        try (SetWriter writer = folder.begin(id, origin())) {
            writer.readFrom(new ByteArrayInputStream(dump));
            return writer.finish(Map.of("public.acl", 3L), TAKEN.plusSeconds(9));
        }
    }

    /** Reads all of a whole set. */
    static Manifest verify(SetFolder folder, InstanceName instance, String database, SetId id)
            throws IOException {
        try (SetContent content = folder.content(instance, database, id, Duration.ZERO)) {
            return content.finish();
        }
    }

    public static SetKey key(Path directory, String text) throws IOException {
        Path file = directory.resolve("key-" + text);
        Files.writeString(file, text.repeat(32));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return SetKey.load(file);
    }
}
