package io.understudy.devices.job;

import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.inventory.DeviceTargets.Target;
import io.understudy.devices.inventory.GroupSettings;
import io.understudy.devices.job.JobBook.End;
import io.understudy.devices.job.JobBook.Open;
import io.understudy.devices.job.JobBook.Work;
import io.understudy.devices.store.SealedSettings;
import io.understudy.os.threads.Threads;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out the jobs of all nodes for as long as it holds the lock in the database. One thread
 * writes down what the devices' own threads report, many reports in one transaction, and says who
 * is next. When this process dies, the database lets the lock go, and another node goes on: a
 * device that was in work is pushed to again, which completes it.
 */
public final class JobWorker implements Closeable {

    private static final System.Logger LOG = System.getLogger(JobWorker.class.getName());
    private static final int MOST_AT_ONCE = 128;
    private static final long ROUND_MILLIS = 500;
    private static final long PAUSE_MILLIS = 1_000;

    /**
     * After it a former worker has noticed that it lost the lock, and speaks to devices no more: it
     * gives up on the database after five seconds.
     */
    private static final Duration FORMER_WORKER = Duration.ofSeconds(8);

    private final WritableCopy copy;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private final SealedSettings seal;
    private final DeviceTargets targets;
    private final Supplier<DeviceWork> crews;
    private final NightlyCheck nightly;
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final String node;
    private final BlockingQueue<Note> notes = new LinkedBlockingQueue<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Threads.create("device-jobs", this::run);
    private volatile boolean leading;

    /** Reports that wait to be written. Those of a lost lock are refused. */
    private record Note(Entry entry, CompletableFuture<Void> written) {}

    /** Something to be written down. */
    interface Entry {
        void write(JobBook book) throws SQLException;
    }

    /**
     * @param copy for this worker alone
     * @param crews makes what speaks to devices, anew each time the lock is taken
     */
    public JobWorker(
            WritableCopy copy,
            SealedSettings seal,
            DeviceTargets targets,
            Supplier<DeviceWork> crews,
            NightlyCheck nightly,
            Clock clock,
            LongSupplier nanoTime,
            String node) {
        this.copy = copy;
        this.seal = seal;
        this.targets = targets;
        this.crews = crews;
        this.nightly = nightly;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.node = node;
    }

    /** Begins to look for jobs. */
    public void start() {
        thread.start();
    }

    private void run() {
        String told = "";
        try {
            do {
                try (JobBook book = new JobBook(copy, seal)) {
                    told = "";
                    do {
                        if (book.take()) {
                            lead(book);
                            break;
                        }
                        status.succeeded();
                    } while (book.isOpen() && !isClosing());
                } catch (SQLException e) {
                    status.failed(e);
                    String why = firstLine(e);
                    if (!why.equals(told)) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "jobs on devices wait for the database: {0}",
                                why);
                        told = why;
                    }
                } catch (RuntimeException e) {
                    LOG.log(System.Logger.Level.ERROR, "device jobs are restarted", e);
                }
            } while (!isClosing());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether this worker is to end; waits for that a moment. */
    private boolean isClosing() throws InterruptedException {
        return closing.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void lead(JobBook book) throws SQLException, InterruptedException {
        LOG.log(System.Logger.Level.INFO, "{0} carries out the jobs on devices", node);
        long since = nanoTime.getAsLong();
        Map<Long, Progress> all = new HashMap<>();
        DeviceWork crew = crews.get();
        nightly.forget();
        leading = true;
        try {
            while (closing.getCount() > 0 && book.isOpen()) {
                write(book);
                book.with(connection -> nightly.order(connection, clock.instant()));
                boolean othersAreSilent = nanoTime.getAsLong() - since > FORMER_WORKER.toNanos();
                List<Open> open = book.open();
                all.keySet().retainAll(open.stream().map(Open::id).toList());
                boolean changing = false;
                for (Open job : open) {
                    // Two jobs must not change a device at the same time.
                    if (!job.kind().changes() || !changing) {
                        Progress progress = all.get(job.id());
                        if (progress == null) {
                            progress = new Progress(book.devices(job));
                            all.put(job.id(), progress);
                            book.take(job.id(), node);
                        }
                        advance(book, job, progress, crew, othersAreSilent);
                    }
                    changing |= job.kind().changes();
                }
                book.commit();
                status.succeeded();
            }
        } finally {
            leading = false;
            refuse();
            crew.close();
        }
    }

    /** A report that came after the lock was lost is not written, and its device not changed. */
    private void refuse() {
        List<Note> late = new ArrayList<>();
        notes.drainTo(late);
        refuse(late);
    }

    private static void refuse(List<Note> late) {
        late.stream()
                .map(Note::written)
                .filter(written -> !written.isDone())
                .forEach(
                        written ->
                                written.completeExceptionally(
                                        new SQLException("another node may have this job now")));
    }

    private void write(JobBook book) throws SQLException, InterruptedException {
        Note first = notes.poll(ROUND_MILLIS, TimeUnit.MILLISECONDS);
        if (first == null) {
            return;
        }
        List<Note> now = new ArrayList<>();
        now.add(first);
        notes.drainTo(now);
        try {
            if (!write(book, now).isEmpty()) {
                // One that cannot be written must not end the work on all other devices.
                for (Note note : now) {
                    String why = write(book, List.of(note));
                    if (!why.isEmpty()) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "a report on a device cannot be written: {0}",
                                why);
                        note.written().completeExceptionally(new SQLException(why));
                    }
                }
            }
        } finally {
            // With the connection the lock is gone. Those that are written stay so.
            refuse(now);
        }
    }

    /**
     * Writes reports in one transaction.
     *
     * @return why none of them is written; empty if all are
     * @throws SQLException if the connection is lost
     */
    private static String write(JobBook book, List<Note> some) throws SQLException {
        try {
            for (Note note : some) {
                note.entry().write(book);
            }
            book.commit();
        } catch (SQLException | RuntimeException e) {
            book.rollBack();
            return firstLine(e);
        }
        some.forEach(note -> note.written().complete(null));
        return "";
    }

    /** Further lines may quote a row with its secret. */
    private static String firstLine(Exception e) {
        return String.valueOf(e.getMessage())
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("no reason");
    }

    private CompletableFuture<Void> note(Entry entry) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        notes.add(new Note(entry, written));
        if (!leading) {
            refuse();
        }
        return written;
    }

    /** The state of a job, by this worker's knowledge. */
    private static final class Progress {
        private final Map<Long, Work> devices;
        private final Set<Long> here = ConcurrentHashMap.newKeySet();

        private Progress(Map<Long, Work> devices) {
            this.devices = devices;
        }

        private void set(long device, WorkState state, End end) {
            devices.computeIfPresent(
                    device,
                    (id, work) ->
                            new Work(
                                    id,
                                    work.kind(),
                                    state,
                                    end == null ? null : end.trouble(),
                                    work.ways()));
        }

        private boolean isOver() {
            return devices.values().stream().allMatch(work -> work.state().isOver());
        }
    }

    private void advance(
            JobBook book, Open job, Progress progress, DeviceWork crew, boolean othersAreSilent)
            throws SQLException {
        if (othersAreSilent) {
            List<Long> abandoned =
                    progress.devices.values().stream()
                            .filter(work -> work.state() == WorkState.RUNNING)
                            .map(Work::device)
                            .filter(device -> !progress.here.contains(device))
                            .toList();
            book.set(job.id(), abandoned, WorkState.WAITING);
            abandoned.forEach(device -> progress.set(device, WorkState.WAITING, null));
        }
        Rollout next = next(job, progress);
        book.set(job.id(), next.leave(), WorkState.LEFT);
        next.leave().forEach(device -> progress.set(device, WorkState.LEFT, null));
        if (!next.begin().isEmpty()) {
            book.set(job.id(), next.begin(), WorkState.RUNNING);
            List<Target> now = book.with(connection -> targets.of(connection, next.begin()));
            book.commit();
            Set<Long> there = now.stream().map(Target::id).collect(Collectors.toSet());
            // Somebody may have removed one meanwhile.
            progress.devices
                    .keySet()
                    .removeIf(id -> next.begin().contains(id) && !there.contains(id));
            for (Target target : now) {
                progress.here.add(target.id());
                progress.set(target.id(), WorkState.RUNNING, null);
                begin(job, progress, crew, target);
            }
        }
        if (progress.isOver()) {
            book.close(job.id(), clock.instant());
        }
    }

    private static Rollout next(Open job, Progress progress) {
        Stream<Work> waiting =
                progress.devices.values().stream()
                        .filter(work -> work.state() == WorkState.WAITING);
        if (job.stopped()) {
            return new Rollout(List.of(), waiting.map(Work::device).toList());
        }
        if (!job.kind().changes()) {
            long free = MOST_AT_ONCE - progress.here.size();
            return new Rollout(
                    waiting.map(Work::device).limit(Math.max(0, free)).toList(), List.of());
        }
        return Rollout.of(
                progress.devices.values().stream()
                        .map(
                                work ->
                                        new Rollout.Place(
                                                work.device(),
                                                work.kind(),
                                                work.state(),
                                                Findings.isOwnMatter(work.trouble())))
                        .toList(),
                MOST_AT_ONCE);
    }

    private void begin(Open job, Progress progress, DeviceWork crew, Target target) {
        GroupSettings settings = job.settings().orElse(target.settings());
        JobReports reports =
                new JobReports() {
                    @Override
                    public CompletableFuture<Void> write(Entry entry) {
                        return note(entry);
                    }

                    @Override
                    public long job() {
                        return job.id();
                    }
                };
        List<String> ways = progress.devices.get(target.id()).ways();
        boolean wasCut = job.kind() == JobKind.PUSH && !ways.isEmpty();
        crew.begin(job.kind(), target, settings, ways, reports)
                .whenComplete(
                        (result, failure) -> {
                            DeviceWork.Result told =
                                    failure == null ? result : DeviceWork.failed(failure);
                            DeviceWork.Result known = wasCut ? told.afterACut() : told;
                            note(book -> end(book, job, progress, target.id(), settings, known));
                        });
    }

    private static void end(
            JobBook book,
            Open job,
            Progress progress,
            long device,
            GroupSettings settings,
            DeviceWork.Result result)
            throws SQLException {
        book.end(job.id(), device, result.end());
        // Beside settings that somebody has changed meanwhile it says nothing.
        boolean holds =
                book.settings(device)
                        .filter(now -> now.intent().equals(settings.intent()))
                        .isPresent();
        book.found(device, holds ? result.check() : null);
        progress.here.remove(device);
        progress.set(device, result.end().state(), result.end());
    }

    /** Ends; devices in work are left to another node, or to the next start. */
    @Override
    public void close() {
        closing.countDown();
        Threads.join(thread, 10_000);
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault();
    }
}
