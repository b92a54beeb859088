package io.understudy.storage.mirror;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.time.DurationText;
import io.understudy.host.file.MountCalls;
import io.understudy.host.load.HostLoad;
import io.understudy.os.threads.Threads;
import io.understudy.storage.mirror.process.MirrorCommand;
import io.understudy.storage.mirror.process.MirrorMain;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongSupplier;

/** Looks after a mirror whose process runs: ends one that hangs, syncs it, and lets it grow. */
final class MirrorUpkeep implements AutoCloseable {

    private static final Duration TICK = MirrorMain.TICK;
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(3);

    /** The kernel alone would keep writes that nobody syncs for up to 30 s. */
    private static final Duration SYNC_EVERY = Duration.ofSeconds(1);

    private static final Duration GROW_RETRY = Duration.ofSeconds(10);
    private static final Duration GROW_LIMIT = Duration.ofHours(1);
    private static final int GROW_AT_PERCENT = 80;

    private final MirrorPlace place;
    private final MirrorProcess process;
    private final MountedImage image;

    /** One each for the process, the syncs and the size: the last two may wait for the standby. */
    private final ScheduledExecutorService threads =
            Threads.scheduler(3, Threads.named("understudy-mirror-upkeep"));

    /** Held for reading by whatever uses the mount. */
    private final ReadWriteLock using = new ReentrantReadWriteLock();

    private volatile boolean serving;
    private volatile Optional<Phrase> full = Optional.empty();
    private long reports;
    private int silentTicks;
    private long accountsRevision;
    private int ticksUntilGrowth;
    private long grownFor;

    MirrorUpkeep(MirrorPlace place, MirrorProcess process, MountedImage image) {
        this.place = place;
        this.process = process;
        this.image = image;
        every(TICK, this::watchProcess);
    }

    private void every(Duration pause, Runnable work) {
        var unused =
                threads.scheduleWithFixedDelay(
                        work, pause.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Counts ticks rather than time, because this process may have stood still too. */
    private void watchProcess() {
        long now = process.reports();
        silentTicks = now == reports && now > 0 ? silentTicks + 1 : 0;
        reports = now;
        Duration limit = HostLoad.THIS_HOST.extend(SILENCE_LIMIT);
        if (TICK.multipliedBy(silentTicks).compareTo(limit) > 0) {
            process.kill(Phrase.of("mirror.silent", DurationText.format(limit)));
        }
    }

    /** The directories are mounted from now on. */
    void serve(List<Path> mountPoints, LongSupplier leastSize) {
        serving = true;
        every(SYNC_EVERY, () -> whileServing(() -> sync(mountPoints)));
        every(TICK, () -> whileServing(() -> watchSize(leastSize.getAsLong())));
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private void whileServing(Task task) {
        using.readLock().lock();
        try {
            if (serving) {
                task.run();
            }
        } catch (IOException e) {
            process.kill(Phrase.of("mirror.failed", Trouble.describe(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            using.readLock().unlock();
        }
    }

    private void sync(List<Path> mountPoints) throws IOException {
        Object device = Files.getAttribute(image.root(), "unix:dev");
        for (Path point : mountPoints) {
            if (!device.equals(Files.getAttribute(point, "unix:dev"))) {
                throw new PhrasedIOException("mirror.unmounted", point);
            }
        }
        MountCalls.sync(image.root());
        if (!Files.isWritable(image.root())) {
            throw new PhrasedIOException("mirror.damaged");
        }
        long revision = image.accountsRevision();
        if (revision != accountsRevision && MountCalls.usage(image.root()).percent() < 100) {
            image.recordOwners();
            accountsRevision = revision;
        }
    }

    private void watchSize(long leastSize) throws IOException, InterruptedException {
        int percent = MountCalls.usage(image.root()).percent();
        long size = process.status().orElseThrow().size();
        if (percent < GROW_AT_PERCENT && size >= leastSize) {
            full = Optional.empty();
        } else if (--ticksUntilGrowth < 0) {
            try {
                // After a failure or a takeover, the file system may not fill the image yet.
                boolean filled = grownFor == size;
                grow(
                        Math.max(
                                leastSize,
                                filled && percent >= GROW_AT_PERCENT ? grownSize(size) : size));
            } catch (IOException e) {
                full = Optional.of(Phrase.of("mirror.cannot-grow", percent, Trouble.describe(e)));
                ticksUntilGrowth = (int) GROW_RETRY.dividedBy(TICK);
            }
        }
    }

    private long grownSize(long size) throws IOException {
        long next = MirrorImages.grown(size, Files.getFileStore(place.root()).getUsableSpace());
        if (next == size) {
            throw new PhrasedIOException("mirror.no-space", place.root());
        }
        return next;
    }

    void grow(long size) throws IOException, InterruptedException {
        process.ask(GROW_LIMIT, MirrorCommand.GROW, size);
        image.fillDevice(GROW_LIMIT);
        grownFor = size;
    }

    /** Returns why it is nearly full, if it is. */
    Optional<Phrase> full() {
        return full;
    }

    /** Returns when nothing here uses the mount any more. */
    void stopServing() {
        serving = false;
        using.writeLock().lock();
        using.writeLock().unlock();
    }

    @Override
    public void close() {
        serving = false;
        threads.shutdown();
    }
}
