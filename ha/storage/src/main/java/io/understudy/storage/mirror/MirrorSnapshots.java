package io.understudy.storage.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.view.SplitReport.SplitTable;
import io.understudy.host.child.Children;
import io.understudy.host.file.MountCalls;
import io.understudy.os.threads.Threads;
import io.understudy.storage.mirror.process.MirrorCommand;
import io.understudy.storage.replica.DifferenceSink;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Shows a running copy's directories as they were at one moment. One reader at a time. */
public final class MirrorSnapshots {

    /** How long a moment is kept for the next directory of the same backup. */
    private static final Duration KEPT = Duration.ofSeconds(30);

    private static final Duration LOCK_LIMIT = Duration.ofHours(12);
    private static final int MAX_DIFFERENCES = 100_000;

    /** Reads a snapshot. */
    public interface Reader {
        /**
         * @param directories gives the place of a mirrored path
         */
        void read(Function<String, Path> directories) throws IOException;
    }

    private final MirrorPlace place;
    private final Children children;
    private final MirrorProcess process;
    private final MountedImage image;
    private final Lock lock = new ReentrantLock();
    private String moment = "";
    private long readings;

    MirrorSnapshots(MirrorPlace place, Children children, MirrorProcess process) {
        this.place = place;
        this.children = children;
        this.process = process;
        this.image = new MountedImage(place, MirrorReplica.SNAPSHOT);
    }

    /**
     * @param name readers that follow each other with the same name see the same moment
     * @param live is synced first
     */
    void read(String name, Optional<Path> live, Reader reader)
            throws IOException, InterruptedException {
        if (!lock.tryLock(LOCK_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new PhrasedIOException("host.comparison-running");
        }
        long reading = ++readings;
        try {
            if (!moment.equals(name)) {
                end();
                if (live.isPresent()) {
                    MountCalls.sync(live.get());
                }
                image.mount(process, MirrorCommand.SNAPSHOT, children);
                moment = name;
            }
            reader.read(image::resolve);
            // A file system whose device has failed can look empty.
            process.requireRunning();
            MountCalls.sync(image.root());
        } finally {
            lock.unlock();
            CompletableFuture.delayedExecutor(
                            KEPT.toSeconds(),
                            TimeUnit.SECONDS,
                            work -> Threads.start("understudy-mirror-snapshot", work))
                    .execute(() -> expire(reading));
        }
    }

    private void expire(long reading) {
        if (lock.tryLock()) {
            try {
                if (reading == readings && process.end().isEmpty()) {
                    end();
                }
            } catch (IOException e) {
                System.getLogger(MirrorSnapshots.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "a snapshot of " + place.instance() + " stays",
                                e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                lock.unlock();
            }
        }
    }

    private void end() throws IOException, InterruptedException {
        moment = "";
        for (Path point : image.mountPoints()) {
            MountCalls.detach(point, false);
        }
        image.abort();
        process.ask(MirrorReplica.ASK_LIMIT, MirrorCommand.END_SNAPSHOT);
    }

    /** Lists the files in which an image that was set aside differs from this copy. */
    List<SplitTable> compare(Path keptImage, DifferenceSink sink)
            throws IOException, InterruptedException {
        List<SplitTable> tables = new ArrayList<>();
        MountedImage kept = new MountedImage(place, "kept");
        try {
            kept.mount(keptImage, children);
            read(
                    UUID.randomUUID().toString(),
                    Optional.empty(),
                    current -> {
                        for (String path : kept.paths()) {
                            compare(path, kept.resolve(path), current.apply(path), sink)
                                    .ifPresent(tables::add);
                        }
                    });
        } finally {
            kept.unmount();
            kept.abort();
        }
        return tables;
    }

    private static Optional<SplitTable> compare(
            String path, Path loser, Path winner, DifferenceSink sink) throws IOException {
        List<Path> onlyLoser =
                files(
                        loser,
                        name -> !Files.exists(winner.resolve(name), LinkOption.NOFOLLOW_LINKS));
        List<Path> changed =
                files(loser, name -> differ(loser.resolve(name), winner.resolve(name)));
        List<Path> onlyWinner =
                files(
                        winner,
                        name -> !Files.exists(loser.resolve(name), LinkOption.NOFOLLOW_LINKS));
        if (onlyLoser.isEmpty() && changed.isEmpty() && onlyWinner.isEmpty()) {
            return Optional.empty();
        }
        sink.beginTable(path);
        sink.write("difference,file\n".getBytes(UTF_8), true);
        for (Map.Entry<String, List<Path>> kind :
                List.of(
                        Map.entry("only-loser", onlyLoser),
                        Map.entry("changed", changed),
                        Map.entry("only-winner", onlyWinner))) {
            for (Path name : kind.getValue().stream().limit(sink.rowLimit()).toList()) {
                sink.write(
                        (kind.getKey() + ",\"" + (path + "/" + name).replace("\"", "\"\"") + "\"\n")
                                .getBytes(UTF_8),
                        true);
            }
        }
        return Optional.of(
                new SplitTable(
                        path,
                        onlyLoser.size(),
                        changed.size(),
                        onlyWinner.size(),
                        sink.endTable()));
    }

    private static List<Path> files(Path root, Predicate<Path> wanted) throws IOException {
        try (Stream<Path> all = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
            return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .map(root::relativize)
                    .filter(wanted)
                    .limit(MAX_DIFFERENCES)
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static boolean differ(Path one, Path other) {
        try {
            return Files.exists(other, LinkOption.NOFOLLOW_LINKS)
                    && (!Files.isRegularFile(other, LinkOption.NOFOLLOW_LINKS)
                            || Files.mismatch(one, other) >= 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
