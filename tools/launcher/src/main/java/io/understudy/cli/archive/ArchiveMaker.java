package io.understudy.cli.archive;

import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ChildPrefix;
import io.understudy.os.process.Command;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Makes the archives that do not fit, one after the other, as soon as a member runs: by processes
 * of the lowest priority that end with this one. What fails is left for the next start.
 */
public final class ArchiveMaker implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ArchiveMaker.class.getName());
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** Archives come after what the member does first. */
    private static final Duration SETTLE = Duration.ofSeconds(5);

    /** The largest takes an eighth of it; the rest is for who shares the disk. */
    private static final long LEAST_SPACE = 1L << 30;

    private final String java;
    private final BooleanSupplier ready;
    private final List<Job> jobs;
    private final Thread thread;

    /**
     * An archive to make.
     *
     * @param classes how to learn what it must hold
     * @param memory the bytes that must be free on the host, twice what the making takes
     */
    public record Job(ClassArchive archive, ClassList classes, long memory) {}

    /** Finds out what a process loads. */
    public interface ClassList {

        /**
         * Returns the lines for {@code -XX:SharedClassListFile}; none: nothing is known of it.
         *
         * @param runner for a process that loads it
         * @param scratch a file that may be written
         */
        List<String> read(Runner runner, Path scratch) throws IOException, InterruptedException;
    }

    /** Runs a virtual machine in the background. */
    public interface Runner {

        /** Returns whether it ended well, and in time. */
        boolean run(List<String> options) throws IOException, InterruptedException;
    }

    /**
     * @param java the program
     * @param ready whether the member runs
     */
    public ArchiveMaker(String java, BooleanSupplier ready, List<Job> jobs) {
        this.java = java;
        this.ready = ready;
        this.jobs = List.copyOf(jobs);
        this.thread = Threads.create("archives", this::work);
    }

    /** Begins; returns at once. */
    public ArchiveMaker start() {
        thread.start();
        return this;
    }

    private void work() {
        try {
            while (!ready.getAsBoolean()) {
                TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
            }
            TimeUnit.NANOSECONDS.sleep(SETTLE.toNanos());
            for (Job job : jobs) {
                if (!job.archive().fits()) {
                    make(job);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "starts stay as slow as they are", e);
        }
    }

    /** Makes one; does nothing if another process is at it, or the host has no room. */
    void make(Job job) throws IOException, InterruptedException {
        ClassArchive archive = job.archive();
        Files.createDirectories(archive.directory());
        if (archive.directory().toFile().getUsableSpace() < LEAST_SPACE
                || memory() < job.memory()) {
            return;
        }
        Path lock = archive.directory().resolve(archive.kind() + ".lock");
        try (FileChannel channel =
                        FileChannel.open(
                                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock held = channel.tryLock()) {
            if (held != null && !archive.fits()) {
                make(job, archive);
            }
        } catch (OverlappingFileLockException e) {
            LOG.log(System.Logger.Level.DEBUG, "another thread makes {0}", archive.file());
        }
    }

    private void make(Job job, ClassArchive archive) throws IOException, InterruptedException {
        Path classes = archive.directory().resolve(archive.kind() + ".classes");
        Path fresh = archive.directory().resolve(archive.kind() + ".new");
        try {
            List<String> lines = job.classes().read(this::run, classes);
            if (lines.isEmpty()) {
                return;
            }
            Files.write(classes, lines);
            Files.deleteIfExists(fresh);
            List<String> options = new ArrayList<>();
            options.add("-Xshare:dump");
            // By default a dump only interprets, and it searches hundreds of jars for each class.
            options.addAll(List.of("-Xmixed", "-XX:TieredStopAtLevel=1"));
            options.add("-Xmx256m");
            options.add("-Xlog:disable");
            options.add("-XX:SharedClassListFile=" + classes);
            options.add("-XX:SharedArchiveFile=" + fresh);
            options.addAll(archive.program());
            if (run(options) && Files.isRegularFile(fresh)) {
                archive.replaceBy(fresh);
                removeOthers(archive);
            }
        } finally {
            Files.deleteIfExists(classes);
            Files.deleteIfExists(fresh);
        }
    }

    /** Those of other versions of the JDK: each is large, and soon made again. */
    private static void removeOthers(ClassArchive archive) throws IOException {
        String own = archive.file().getFileName().toString();
        for (Path file : DurableFile.list(archive.directory())) {
            String name = file.getFileName().toString();
            if (name.startsWith(archive.kind() + "-") && !name.startsWith(own)) {
                Files.deleteIfExists(file);
            }
        }
    }

    private boolean run(List<String> options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        // The kernel ends it with this thread, however that ends.
        command.addAll(ChildPrefix.ofHost().words("class archive", Optional.empty()));
        command.addAll(prefix("nice", "-n", "19"));
        command.add(java);
        command.addAll(options);
        return Command.of(command).whenStarted(ArchiveMaker::sacrifice).run(LIMIT).succeeded();
    }

    /** Where memory runs out after all, the kernel takes this process and no other. */
    private static void sacrifice(ProcessHandle process) {
        try {
            Files.writeString(
                    Path.of("/proc", Long.toString(process.pid()), "oom_score_adj"), "1000");
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "it has ended, or this host does not allow it", e);
        }
    }

    private static List<String> prefix(String program, String... arguments) {
        Path path = Path.of("/usr/bin", program);
        return Files.isExecutable(path)
                ? Stream.concat(Stream.of(path.toString()), Stream.of(arguments)).toList()
                : List.of();
    }

    private static long memory() throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/meminfo"))) {
            return lines.filter(line -> line.startsWith("MemAvailable:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .findFirst()
                    .orElse(0);
        }
    }

    /** Ends what it has begun; nothing of it is left. */
    @Override
    public void close() {
        thread.interrupt();
        Threads.join(thread, 5_000);
    }
}
