package io.understudy.storage.mirror;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.time.DurationText;
import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitReport.SplitOutcome;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.host.child.Children;
import io.understudy.host.file.MountCalls;
import io.understudy.host.process.StopMode;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.mirror.block.CopyState;
import io.understudy.storage.mirror.process.MirrorCommand;
import io.understudy.storage.mirror.process.MirrorMain;
import io.understudy.storage.mirror.process.MirrorStatus;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.CopyHistory;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DifferenceSink;
import io.understudy.storage.replica.EpochRecord;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.Replica;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.StopResult;
import io.understudy.storage.replica.Upstream;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** This node's copy of an instance's mirror. */
public final class MirrorReplica implements Replica {

    static final Duration ASK_LIMIT = Duration.ofSeconds(30);

    /** A catch-up that has begun to be applied has to end first. */
    static final Duration CATCH_UP_LIMIT = Duration.ofHours(1);

    static final String LIVE = "live";
    static final String SNAPSHOT = "snapshot";

    private static final String NAME = MirrorConfiguration.NAME;
    private static final Duration END_LIMIT = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 10;

    /**
     * What a mirror needs from its node.
     *
     * @param key the same on both nodes, in hexadecimal
     * @param addresses this node's own, at which it accepts the standby
     * @param silenceLimit after which a connection counts as lost
     */
    public record Context(
            Children children,
            String key,
            List<String> addresses,
            Supplier<MirrorConfiguration> configuration,
            Supplier<Duration> silenceLimit,
            PathMoves.Quiesce quiesce,
            Clock wall) {}

    /** One run of the mirror's process. */
    private record Run(MirrorProcess process, MirrorUpkeep upkeep, MirrorSnapshots snapshots) {}

    private final MirrorPlace place;
    private final Context context;
    private final PathMoves moves;
    private final MountedImage image;
    private final EpochRecord epochs;

    /** Lets commands follow one another. */
    private final Lock commands = new ReentrantLock();

    /** Counts the commands that cut a {@link #standby} short. */
    private final AtomicLong interruptions = new AtomicLong();

    private volatile Optional<Run> run = Optional.empty();
    private volatile DatabaseRole role = DatabaseRole.STOPPED;
    private volatile Epoch followed = Epoch.NONE;
    private volatile boolean rebuildRequested;
    private volatile boolean movingIn;

    /** Whether it may hold something that the other node lacks, since it last followed. */
    private volatile boolean changed;

    /** Reads what is on disk; starts and changes nothing. */
    public MirrorReplica(MirrorPlace place, Context context) throws DatabaseException {
        this.place = place;
        this.context = context;
        this.moves = new PathMoves(place, context.children(), context.wall());
        this.image = new MountedImage(place, LIVE);
        this.epochs = new EpochRecord(NAME, place.root().resolve("epoch"));
    }

    private List<String> paths() {
        return context.configuration().get().paths();
    }

    private Optional<MirrorProcess> process() {
        return run.map(Run::process);
    }

    private MirrorProcess running() throws IOException {
        return process().orElseThrow(() -> new PhrasedIOException("mirror.stopped"));
    }

    private interface Step<T> {
        T run() throws IOException, DatabaseException, InterruptedException;
    }

    private <T> T command(Epoch epoch, Step<T> step)
            throws DatabaseException, InterruptedException {
        commands.lockInterruptibly();
        try {
            epochs.accept(epoch);
            return step.run();
        } catch (IOException e) {
            throw new DatabaseException(Trouble.describe(e), e);
        } finally {
            commands.unlock();
        }
    }

    @Override
    public DatabaseFacts observe() {
        DatabaseRole now = role;
        Optional<Run> current = run;
        Optional<MirrorStatus> seen = current.flatMap(one -> one.process().status());
        Optional<Phrase> end = current.flatMap(one -> one.process().end());
        if (now == DatabaseRole.STOPPED || current.isEmpty()) {
            return DatabaseFacts.stopped(NAME);
        }
        if (end.isPresent()) {
            return DatabaseFacts.of(NAME, DatabaseRole.FAILED, end);
        }
        if (now == DatabaseRole.RESYNCING || seen.filter(MirrorStatus::usable).isEmpty()) {
            return DatabaseFacts.resyncing(
                    NAME, seen.map(MirrorStatus::percent).orElse(0), Optional.empty());
        }
        MirrorStatus status = seen.get();
        boolean leads = now == DatabaseRole.PRIMARY;
        return new DatabaseFacts(
                NAME,
                now,
                leads && status.attached(),
                status.responsive(),
                status.synchronous() ? ReplicationMode.SYNCHRONOUS : ReplicationMode.ASYNCHRONOUS,
                OptionalLong.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Long.toString(status.position()),
                status.foreign() ? Optional.of(Phrase.of("mirror.foreign")) : Optional.empty(),
                Optional.of(status.error())
                        .filter(error -> leads && !error.isEmpty())
                        .map(error -> Phrase.of("mirror.no-standby", error)));
    }

    /** Returns why it is nearly full, if it is. Does not block. */
    public Optional<Phrase> full() {
        return run.flatMap(one -> one.upkeep().full());
    }

    /**
     * Returns whether directories are being copied into it, which takes as long as they are large.
     */
    public boolean isMovingIn() {
        return movingIn;
    }

    private MirrorProcess start() throws IOException, InterruptedException {
        if (process().filter(one -> one.end().isEmpty()).isEmpty()) {
            kill();
            moves.remember(paths());
            Files.createDirectories(place.copies().data(), PrivateFiles.NEW_DIRECTORY);
            DurableFile.syncDirectory(place.root());
            MirrorProcess process =
                    new MirrorProcess(place, context.children(), context.key(), rebuildRequested);
            rebuildRequested = false;
            run =
                    Optional.of(
                            new Run(
                                    process,
                                    new MirrorUpkeep(place, process, image),
                                    new MirrorSnapshots(place, context.children(), process)));
        }
        return running();
    }

    private void assume(MirrorCommand wanted, Epoch epoch, List<String> hosts)
            throws IOException, InterruptedException {
        Object[] arguments =
                Stream.concat(
                                Stream.of(
                                        context.silenceLimit().get().toMillis(),
                                        epoch.value(),
                                        context.configuration().get().port()),
                                hosts.stream())
                        .toArray();
        start().ask(CATCH_UP_LIMIT, wanted, arguments);
    }

    /**
     * A node that has never had an image makes one from its directories, whatever {@code create}
     * is.
     */
    @Override
    public void primary(Epoch epoch, ReplicationMode mode, boolean create, Duration limit)
            throws DatabaseException, InterruptedException {
        interruptions.incrementAndGet();
        command(
                epoch,
                () -> {
                    if (role == DatabaseRole.PRIMARY && running().end().isEmpty()) {
                        assume(MirrorCommand.LEAD, epoch, context.addresses());
                    } else {
                        promote(epoch);
                    }
                    return running()
                            .ask(
                                    ASK_LIMIT,
                                    MirrorCommand.SYNCHRONOUS,
                                    mode == ReplicationMode.SYNCHRONOUS);
                });
        role = DatabaseRole.PRIMARY;
    }

    private void promote(Epoch epoch) throws IOException, InterruptedException {
        try {
            mount(epoch, context.addresses());
            image.recordOwners();
            moves.arrange(image, paths(), context.quiesce());
            changed = true;
            run.orElseThrow()
                    .upkeep()
                    .serve(
                            paths().stream().map(place::onHost).toList(),
                            () -> MirrorImages.rounded(context.configuration().get().size()));
        } catch (IOException e) {
            // A failed process shows only as an I/O error of its device.
            Optional<Phrase> cause = process().flatMap(MirrorProcess::end);
            kill();
            throw cause.isPresent() ? new PhrasedIOException(cause.get(), e) : e;
        } finally {
            movingIn = false;
        }
    }

    private void mount(Epoch epoch, List<String> addresses)
            throws IOException, InterruptedException {
        if (role == DatabaseRole.PRIMARY
                || place.state().filter(state -> state.identity() != 0).isEmpty()) {
            kill();
        }
        if (place.state().filter(state -> state.identity() != 0).isEmpty()) {
            moves.requireOriginals(paths());
            changed = true;
            movingIn = true;
            moves.remember(paths());
            moves.forgetStaged();
            DurableFile.removeTree(place.copies().data());
            long size = MirrorImages.sizeFor(paths().stream().map(place::onHost).toList());
            MirrorImages.create(
                    place,
                    Math.max(size, MirrorImages.rounded(context.configuration().get().size())));
        }
        assume(MirrorCommand.LEAD, epoch, addresses);
        SplitCopies.unmark(place.copies());
        image.mount(running(), MirrorCommand.MOUNT, context.children());
        makeRoom();
    }

    /** Grows if the directories that it lacks would not fit. */
    private void makeRoom() throws IOException, InterruptedException {
        List<String> whole = image.paths();
        List<Path> lacking =
                paths().stream().filter(path -> !whole.contains(path)).map(place::onHost).toList();
        movingIn = !lacking.isEmpty();
        changed |= movingIn;
        if (movingIn && !whole.isEmpty()) {
            long needed = MirrorImages.bytesOf(lacking);
            if (needed > MountCalls.usage(image.root()).freeBytes()) {
                run.orElseThrow()
                        .upkeep()
                        .grow(
                                running().status().orElseThrow().size()
                                        + MirrorImages.rounded(2 * needed));
            }
        }
    }

    /**
     * Copies the directories that it lacks while their application runs, so that the {@link
     * #primary} after its stop is short.
     *
     * @param wanted more paths than a running primary has, or else those of the configuration
     */
    public void stage(Epoch epoch, List<String> wanted)
            throws DatabaseException, InterruptedException {
        if (role == DatabaseRole.PRIMARY) {
            // Without the lock, because the ledger's commands go on meanwhile.
            try {
                moves.stage(image, wanted);
            } catch (IOException e) {
                throw new DatabaseException(Trouble.describe(e), e);
            }
            return;
        }
        command(
                epoch,
                () -> {
                    try {
                        mount(epoch, List.of());
                        image.recordOwners();
                        moves.stage(image, wanted);
                        image.unmount();
                        return null;
                    } finally {
                        kill();
                    }
                });
    }

    @Override
    public boolean abortPromotion(Epoch epoch) throws IOException, InterruptedException {
        kill();
        return !changed;
    }

    @Override
    public StandbyResult standby(Epoch epoch, Upstream upstream, Duration limit, Progress progress)
            throws DatabaseException, InterruptedException {
        long interrupted = interruptions.incrementAndGet();
        return command(
                epoch,
                () -> {
                    if (role == DatabaseRole.PRIMARY || rebuildRequested || mustBeKept(upstream)) {
                        kill();
                    }
                    Optional<String> aside =
                            mustBeKept(upstream) ? Optional.of(setAside()) : Optional.empty();
                    boolean seeded = place.state().filter(CopyState::usable).isEmpty();
                    moves.forgetStaged();
                    if (!follow(epoch, upstream, limit, interrupted)) {
                        kill();
                        aside = Optional.of(setAside());
                        seeded = true;
                        var unused = follow(epoch, upstream, limit, interrupted);
                    }
                    moves.mark(paths());
                    changed = false;
                    role = DatabaseRole.STANDBY;
                    Phrase why =
                            aside.isPresent()
                                    ? Phrase.of("mirror.foreign")
                                    : Phrase.of("mirror.no-copy");
                    return new StandbyResult(
                            seeded, seeded ? Optional.of(why) : Optional.empty(), aside);
                });
    }

    /** Returns whether the image may hold acknowledged writes that the primary lacks. */
    private boolean mustBeKept(Upstream upstream) throws IOException {
        long led = place.state().filter(CopyState::usable).map(CopyState::ledEpoch).orElse(0L);
        if (led != 0 && upstream.lossEpoch().isEmpty()) {
            throw new PhrasedIOException("mirror.ledger-unknown");
        }
        return SplitCopies.isMarked(place.copies())
                || (led != 0 && !upstream.hasAllAcknowledgedIn(new Epoch(led)));
    }

    private String setAside() throws IOException {
        place.copies().setAside();
        List<Path> kept = place.copies().setAsideCopies();
        return kept.get(kept.size() - 1).toString();
    }

    /** Returns when it has caught up, or false if the primary has another mirror. */
    private boolean follow(Epoch epoch, Upstream upstream, Duration limit, long interrupted)
            throws IOException, InterruptedException {
        assume(MirrorCommand.FOLLOW, epoch, upstream.hosts());
        followed = epoch;
        MirrorProcess process = running();
        long work = -1;
        long deadline = 0;
        while (true) {
            process.requireRunning();
            MirrorStatus status = process.status().orElseThrow();
            if (status.attached() || status.foreign()) {
                return status.attached();
            }
            role = DatabaseRole.RESYNCING;
            if (status.work() != work) {
                work = status.work();
                deadline = System.nanoTime() + limit.toNanos();
            }
            if (interrupted != interruptions.get() || System.nanoTime() - deadline > 0) {
                throw new PhrasedIOException(
                        "mirror.not-following",
                        upstream.node(),
                        status.error(),
                        Integer.toString(upstream.port()));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    @Override
    public void requestRebuild() {
        rebuildRequested = true;
    }

    @Override
    public void replicate(Epoch epoch, ReplicationMode mode, Duration limit)
            throws DatabaseException, InterruptedException {
        command(
                epoch,
                () -> {
                    MirrorProcess process = running();
                    boolean before = process.status().orElseThrow().synchronous();
                    boolean wanted = mode == ReplicationMode.SYNCHRONOUS;
                    process.ask(limit, MirrorCommand.SYNCHRONOUS, wanted);
                    if (wanted && !confirms(MirrorCommand.CONFIRM, limit)) {
                        process.ask(limit, MirrorCommand.SYNCHRONOUS, before);
                        throw new PhrasedIOException(
                                "mirror.not-confirmed", DurationText.format(limit));
                    }
                    return null;
                });
    }

    private boolean confirms(MirrorCommand command, Duration limit)
            throws IOException, InterruptedException {
        return Boolean.parseBoolean(
                running().ask(limit.plus(END_LIMIT), command, limit.toMillis()));
    }

    @Override
    public void partnerChanged() {
        // It keeps nothing for a standby, and accepts any that has the key and the epoch.
    }

    /** A primary's standby connects anew by itself. */
    @Override
    public void pathsChanged(Upstream upstream, Optional<String> lost)
            throws DatabaseException, InterruptedException {
        if (role == DatabaseRole.STANDBY) {
            command(
                    followed,
                    () -> {
                        if (role == DatabaseRole.STANDBY) {
                            assume(MirrorCommand.FOLLOW, followed, upstream.hosts());
                        }
                        return null;
                    });
        }
    }

    @Override
    public void expectCreation() {
        // The markers in the directories tell whether there has been an image.
    }

    @Override
    public void leaveBehind(boolean served) throws DatabaseException, InterruptedException {
        try {
            kill();
            moves.retire(served);
        } catch (IOException e) {
            throw new DatabaseException(Trouble.describe(e), e);
        }
    }

    @Override
    public void prepareStop(Epoch epoch, Duration limit) {
        // It is synced every second.
    }

    @Override
    public StopResult stop(Epoch epoch, StopMode mode, Duration limit)
            throws DatabaseException, InterruptedException {
        interruptions.incrementAndGet();
        Optional<Run> stopping = run;
        if (mode == StopMode.KILL) {
            // Without the disk or the lock, for which a command may be waiting.
            stopping.ifPresent(one -> one.process().kill(Phrase.of("mirror.stopped")));
            abortQuietly();
            return new StopResult(false, false, false, "");
        }
        CompletableFuture<Void> overdue = new CompletableFuture<>();
        var unused =
                overdue.orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS)
                        .exceptionally(
                                late -> {
                                    stopping.ifPresent(
                                            one ->
                                                    one.process()
                                                            .kill(
                                                                    Phrase.of(
                                                                            "mirror.silent",
                                                                            DurationText.format(
                                                                                    limit))));
                                    return null;
                                });
        commands.lockInterruptibly();
        try {
            if (role != DatabaseRole.PRIMARY) {
                return new StopResult(true, false, false, "");
            }
            run.orElseThrow().upkeep().stopServing();
            image.unmount();
            return new StopResult(
                    true,
                    true,
                    confirms(MirrorCommand.FINISH, limit.dividedBy(2)),
                    observe().position());
        } catch (IOException e) {
            log("did not stop in order", e);
            return new StopResult(false, false, false, "");
        } finally {
            overdue.complete(null);
            abortQuietly();
            commands.unlock();
        }
    }

    private void abortQuietly() throws InterruptedException {
        try {
            kill();
        } catch (IOException e) {
            // Its process has ended, so nothing reaches the image.
            log("cannot be unmounted", e);
        }
    }

    private void log(String what, IOException cause) {
        System.getLogger(MirrorReplica.class.getName())
                .log(
                        System.Logger.Level.WARNING,
                        "the mirror of " + place.instance() + " " + what,
                        cause);
    }

    /** Ends the process, and removes its mounts or those of an earlier run of this node. */
    private void kill() throws IOException, InterruptedException {
        Optional<Run> ending = run;
        role = DatabaseRole.STOPPED;
        run = Optional.empty();
        ending.ifPresent(one -> one.process().kill(Phrase.of("mirror.stopped")));
        ending.ifPresent(one -> one.upkeep().close());
        image.abort();
        new MountedImage(place, SNAPSHOT).abort();
        if (ending.isPresent()) {
            ending.get().process().awaitEnd(END_LIMIT);
        }
    }

    /**
     * Reads the directories as they were at one moment, while they are in use.
     *
     * @param moment readers that follow each other with the same name see the same one
     */
    public void readSnapshot(String moment, MirrorSnapshots.Reader reader)
            throws IOException, InterruptedException {
        run.filter(any -> role == DatabaseRole.PRIMARY)
                .orElseThrow(() -> new PhrasedIOException("storage.not-primary", NAME))
                .snapshots()
                .read(moment, Optional.of(image.root()), reader);
    }

    @Override
    public SplitDatabase compareSetAside(SplitCopy copy, DifferenceSink sink)
            throws IOException, InterruptedException {
        MirrorSnapshots current =
                run.orElseThrow(() -> new PhrasedIOException("mirror.stopped")).snapshots();
        return new SplitDatabase(
                copy.instance(),
                NAME,
                SplitOutcome.COMPARED,
                null,
                current.compare(Path.of(copy.path(), MirrorMain.IMAGE), sink));
    }

    @Override
    public CopyHistory history() {
        return new MirrorHistory(place);
    }

    @Override
    public Contents contents() {
        return new MirrorContents(process());
    }

    @Override
    public StandbyProgress standbyProgress() {
        return new StandbyProgress() {
            @Override
            public Mark written() {
                return new MirrorContents(process()).written();
            }

            /** The standby applies each write before it confirms it. */
            @Override
            public Mark received() {
                return () -> true;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void close() {
        try {
            abortQuietly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
