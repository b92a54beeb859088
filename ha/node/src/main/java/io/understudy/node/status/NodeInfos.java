package io.understudy.node.status;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.info.HaInfo;
import io.understudy.core.info.Machine;
import io.understudy.core.info.ServerInfo;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.InfoView;
import io.understudy.core.view.SavedInfos;
import io.understudy.json.Json;
import io.understudy.node.face.Infos;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * What this node says of itself, and the file in its data directory that says it when it is down.
 */
public final class NodeInfos implements AutoCloseable, Infos {

    private static final System.Logger LOG = System.getLogger(NodeInfos.class.getName());

    private static final int CALM = 6;

    private final NodeConfiguration node;
    private final Path data;
    private final Supplier<ClusterView> view;
    private final Supplier<List<GroupConfiguration>> groups;
    private final Clock wall;
    private final Machine machine = Firmware.machine();
    private final AtomicBoolean saving = new AtomicBoolean();
    private final int starts;
    private long savedNews = Long.MIN_VALUE;
    private int passedOver;

    /**
     * Counts this start; what an earlier process saved stays until {@link #save}.
     *
     * @param wall the time for people, and the zone
     */
    public NodeInfos(
            NodeConfiguration node,
            Path data,
            Supplier<ClusterView> view,
            Supplier<List<GroupConfiguration>> groups,
            Clock wall) {
        this.node = node;
        this.data = data;
        this.view = view;
        this.groups = groups;
        this.wall = wall;
        this.starts = load(data).map(SavedInfos::starts).orElse(0) + 1;
    }

    /** Returns what a node saved in {@code data}, if it can be read. */
    static Optional<SavedInfos> load(Path data) {
        try {
            Path file = data.resolve(SavedInfos.FILE);
            return Files.exists(file)
                    ? Optional.of(Json.LENIENT.readValue(file.toFile(), SavedInfos.class))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the last saved state cannot be read", e);
            return Optional.empty();
        }
    }

    @Override
    public InfoView haInfo() {
        return ha(view.get());
    }

    private InfoView ha(ClusterView seen) {
        return HaInfo.of(node, seen, groups.get(), machine);
    }

    @Override
    public InfoView serverInfo() {
        return server(view.get(), databaseBytes(data));
    }

    private InfoView server(ClusterView seen, Optional<Long> databaseBytes) {
        Runtime process = Runtime.getRuntime();
        ZoneId zone = wall.getZone();
        OffsetDateTime started =
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime())
                        .atZone(zone)
                        .toOffsetDateTime()
                        .truncatedTo(ChronoUnit.SECONDS);
        java.util.logging.Level level = Logger.getLogger("").getLevel();
        return ServerInfo.of(
                node,
                seen,
                groups.get(),
                new ServerInfo.Surroundings(
                        machine,
                        started.toString(),
                        zone.getId(),
                        OffsetDateTime.now(wall).getOffset().getId(),
                        starts - 1,
                        process.totalMemory() - process.freeMemory(),
                        process.totalMemory(),
                        process.maxMemory(),
                        databaseBytes,
                        level == null ? "INFO" : level.getName(),
                        node.eventDays()));
    }

    /** Returns how much the databases in a data directory take; empty: there are none. */
    public static Optional<Long> databaseBytes(Path data) {
        Path directory = data.resolve("databases");
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return Optional.of(files.mapToLong(NodeInfos::size).sum());
        } catch (IOException | java.io.UncheckedIOException cameAndWent) {
            return Optional.empty();
        }
    }

    /** Databases delete files while they are counted. */
    private static long size(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.size(file) : 0;
        } catch (IOException gone) {
            return 0;
        }
    }

    /**
     * Writes what is known now on a thread of {@code workers}; never blocks, never throws. With no
     * news only every sixth time, for what changes by itself: of hundreds of instances it is much.
     *
     * @param news any number that is another one when there is something new; by one thread only
     */
    public void saveOn(Executor workers, long news) {
        if (news == savedNews && ++passedOver < CALM) {
            return;
        }
        savedNews = news;
        passedOver = 0;
        try {
            workers.execute(this::save);
        } catch (RejectedExecutionException busyOrEnding) {
            savedNews = Long.MIN_VALUE;
            LOG.log(System.Logger.Level.DEBUG, "the state is saved the next time");
        }
    }

    /** Writes what is known now; does nothing while an earlier call still writes. */
    void save() {
        save(false);
    }

    private void save(boolean stopped) {
        if (!saving.compareAndSet(false, true)) {
            return;
        }
        try {
            // Once for both: of hundreds of instances a view is much.
            ClusterView seen = view.get();
            SavedInfos infos =
                    new SavedInfos(starts, stopped, ha(seen), server(seen, Optional.empty()));
            DurableFile.publish(
                    data.resolve(SavedInfos.FILE),
                    Json.LENIENT.writeValueAsString(infos),
                    DurableFile.PRIVATE);
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the state could not be saved", e);
        } finally {
            saving.set(false);
        }
    }

    /** Saves the state at the end of this node. */
    @Override
    public void close() {
        save(true);
    }
}
