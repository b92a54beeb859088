package io.understudy.host.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Tells the launcher that the app server waits for a unit within that unit's own time limit, so
 * that a stop of the node or the host waits too. Each is a file whose time is its deadline.
 */
public final class SlowStops {

    private static final System.Logger LOG = System.getLogger(SlowStops.class.getName());
    private static final Path DIRECTORY = Path.of("/run/understudy/stopping");

    private SlowStops() {}

    /** Announces a stop that may take so long; zero ends it. */
    public static void set(String unit, Duration limit) {
        Path file = DIRECTORY.resolve(unit);
        try {
            if (limit.isZero()) {
                Files.deleteIfExists(file);
            } else {
                Files.createDirectories(DIRECTORY);
                Files.write(file, new byte[0]);
                Files.setLastModifiedTime(
                        file,
                        FileTime.from(Files.getLastModifiedTime(file).toInstant().plus(limit)));
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "a stop of the node does not wait for " + unit, e);
        }
    }

    public static boolean any(Clock wall) {
        long now = wall.millis();
        return Stream.ofNullable(DIRECTORY.toFile().listFiles())
                .flatMap(Stream::of)
                .anyMatch(file -> file.lastModified() > now);
    }
}
