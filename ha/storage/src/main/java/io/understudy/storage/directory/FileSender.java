package io.understudy.storage.directory;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.storage.directory.FileConnection.Round;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Runs the rounds of one directory for one epoch of the active node, on a thread of its own. */
final class FileSender implements Runnable {

    private static final System.Logger LOG = System.getLogger(FileSender.class.getName());

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    /** While nothing changes, and a change would be reported at once. */
    private static final Duration QUIET_PAUSE = Duration.ofSeconds(4);

    private static final Duration FIRST_RETRY = Duration.ofMillis(100);

    /** A pause is so many times as long as a round, which bounds the cost of scanning. */
    private static final int PAUSE_FACTOR = 9;

    /** Lets a writer close its file before a quick round. */
    private static final Duration QUICK_DELAY = Duration.ofMillis(10);

    /** Quick rounds are on average at least so far apart, and may get ahead by the burst. */
    private static final Duration QUICK_SPACING = Duration.ofMillis(500);

    private static final Duration QUICK_BURST = Duration.ofSeconds(15);

    /** A full round finds what was changed on the standby. */
    private static final Duration FULL_ROUND_EVERY = Duration.ofHours(1);

    /**
     * @param round the number of the last complete round; 0 if there is none
     * @param began when that round began, on the monotonic clock
     */
    record Status(
            boolean connected,
            long round,
            OptionalLong began,
            long entries,
            Optional<Phrase> problem) {}

    private final ReplicatedDirectory directory;
    private final FileContext context;
    private final long epoch;

    private volatile Status status =
            new Status(false, 0, OptionalLong.empty(), 0, Optional.empty());
    private volatile FileConnection connection;
    private volatile boolean stopped;
    private final long takeoverMillis;
    private final ChangeWatcher watcher = new ChangeWatcher(this::wake);
    private volatile boolean finishing;

    /** When the quick rounds so far are paid for. */
    private long quickPaidAt;

    private long wantedRound;
    private long wantedFullRound;
    private long endedRound;
    private Duration retry = FIRST_RETRY;

    FileSender(ReplicatedDirectory directory, FileContext context, long epoch) {
        this.directory = directory;
        this.context = context;
        this.epoch = epoch;
        this.quickPaidAt = context.nanos().getAsLong();
        this.takeoverMillis = context.wall().millis();
    }

    long epoch() {
        return epoch;
    }

    Status status() {
        FileConnection current = connection;
        if (current != null) {
            current.closeIfStalled();
        }
        return status;
    }

    /**
     * Asks for a round that begins after now, and returns its number.
     *
     * @param full whether it compares with the standby's disk instead of the index
     */
    synchronized long requestRound(boolean full) {
        wantedRound = directory.rounds().get() + 1;
        wantedFullRound = full ? wantedRound : wantedFullRound;
        notifyAll();
        return wantedRound;
    }

    private synchronized boolean isFullRequested(long round) {
        return wantedFullRound >= round;
    }

    private synchronized boolean isRequested() {
        return wantedRound > status.round();
    }

    /** Returns whether that round, or a later one, was complete by the deadline. */
    synchronized boolean awaitRound(long round, long deadline) throws InterruptedException {
        while (status.connected() && endedRound < round && !stopped) {
            long left = deadline - context.nanos().getAsLong();
            if (left <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return status.round() >= round;
    }

    /** The services have stopped. */
    void finishing() {
        finishing = true;
    }

    private synchronized void wake() {
        notifyAll();
    }

    /** Ends the rounds; does not wait. */
    synchronized void stop() {
        stopped = true;
        if (connection != null) {
            connection.close();
        }
        notifyAll();
    }

    @Override
    public void run() {
        try (watcher) {
            while (!stopped) {
                long roundsBefore = directory.rounds().get();
                directory.indexLock().lockInterruptibly();
                try {
                    connect();
                } catch (IOException | RuntimeException e) {
                    failed(e);
                } finally {
                    directory.indexLock().unlock();
                }
                // A standby that was only away is found soon; a failing round is repeated rarely.
                boolean roundFailed = directory.rounds().get() > roundsBefore;
                retry =
                        shorter(
                                retry.multipliedBy(2),
                                roundFailed ? LONGEST_PAUSE : SHORTEST_PAUSE);
                pause(retry, () -> false);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void connect() throws IOException, InterruptedException {
        String origin = directory.state().open();
        if (Files.exists(directory.state().standbyMarker())) {
            FileTree tree = new FileTree(directory.state().root(), context.wall());
            if (!directory.hasReceived()
                    || new StandbyChanges(directory.state(), tree, takeoverMillis).exist()) {
                origin = directory.state().renewOrigin();
            }
            Files.delete(directory.state().standbyMarker());
        }
        Optional<FileConnection> opened = context.connector().connect();
        if (opened.isEmpty()) {
            return;
        }
        try (FileConnection current = opened.get()) {
            connection = current;
            if (stopped) {
                return;
            }
            new Handshake(context.instance().value(), directory.wirePath(), epoch, origin)
                    .write(current.out());
            current.out().flush();
            current.awaitAccepted();
            update(true, status.problem());
            sendRounds(current);
        }
    }

    private void sendRounds(FileConnection current) throws IOException, InterruptedException {
        long fullDue = context.nanos().getAsLong();
        boolean previousSkipped = false;
        boolean mapped = false;

        Exclusions exclusions = Exclusions.NONE;
        Optional<String> lacking = Optional.empty();
        while (!stopped) {
            long round = directory.rounds().incrementAndGet();
            long began = context.nanos().getAsLong();
            Exclusions before = exclusions;
            exclusions = directory.exclusions();
            boolean full =
                    began - fullDue >= 0 || !exclusions.equals(before) || isFullRequested(round);
            SendRound.Result result =
                    new SendRound(
                                    directory.state(),
                                    current,
                                    context.wall(),
                                    exclusions,
                                    isRequested(),
                                    watcher)
                            .run(
                                    epoch,
                                    full ? Round.FULL : finishing ? Round.LAST : Round.REGULAR,
                                    lacking);
            long ended = context.nanos().getAsLong();
            if (full) {
                fullDue = ended + FULL_ROUND_EVERY.toNanos();
            }
            retry = FIRST_RETRY;

            boolean repaired = !full && lacking.isPresent() && !lacking.equals(result.lacking());
            lacking = result.lacking();
            if (repaired) {
                // The standby names only one entry; a full round repairs the others.
                fullDue = ended;
                continue;
            }
            ended(round, began, result, previousSkipped);
            previousSkipped = result.skipped().isPresent();
            long due = ended + pauseAfter(Duration.ofNanos(ended - began)).toNanos();
            mapped |= result.mapped();
            if (!previousSkipped && lacking.isEmpty()) {
                if (!result.changed() && !mapped && !finishing) {
                    pause(
                            shorter(QUIET_PAUSE, directory.maxLag().dividedBy(8)),
                            () -> isRoundWanted() || !watcher.isQuiet());
                }
                lacking = sendQuickRounds(current, exclusions, due);
            }
            pause(Duration.ofNanos(due - context.nanos().getAsLong()), this::isRoundWanted);
        }
    }

    /**
     * Sends reported changes until a regular round is due, and returns {@link
     * SendRound.Result#lacking}.
     */
    private Optional<String> sendQuickRounds(
            FileConnection current, Exclusions exclusions, long due)
            throws IOException, InterruptedException {
        LongSupplier nanos = context.nanos();
        while (true) {
            pause(
                    Duration.ofNanos(due - nanos.getAsLong()),
                    () -> isRoundWanted() || watcher.hasChanges());
            long wait =
                    Math.max(
                            QUICK_DELAY.toNanos(),
                            quickPaidAt - QUICK_BURST.toNanos() - nanos.getAsLong());
            pause(Duration.ofNanos(Math.min(wait, due - nanos.getAsLong())), this::isRoundWanted);
            long began = nanos.getAsLong();
            if (stopped
                    || finishing
                    || isRoundWanted()
                    || began - due >= 0
                    || !watcher.hasOnlySmallChanges(
                            TreeRoot.of(directory.state().root()).directory())
                    || !exclusions.equals(directory.exclusions())) {
                return Optional.empty();
            }
            SendRound.Result result =
                    new SendRound(
                                    directory.state(),
                                    current,
                                    context.wall(),
                                    exclusions,
                                    false,
                                    watcher)
                            .run(epoch, Round.QUICK, Optional.empty());
            quickPaidAt =
                    began
                            + Math.max(0, quickPaidAt - began)
                            + Math.max(
                                    QUICK_SPACING.toNanos(),
                                    (nanos.getAsLong() - began) * PAUSE_FACTOR);
            if (result.skipped().isPresent() || result.lacking().isPresent()) {
                return result.lacking();
            }
        }
    }

    private synchronized boolean isRoundWanted() {
        return wantedRound > directory.rounds().get();
    }

    /** The lag peaks at two rounds and a pause, which must stay well below the limit. */
    private Duration pauseAfter(Duration round) {
        Duration room = directory.maxLag().dividedBy(2).minus(round.multipliedBy(2));
        Duration wanted = shorter(shorter(round.multipliedBy(PAUSE_FACTOR), room), LONGEST_PAUSE);
        return wanted.compareTo(SHORTEST_PAUSE) < 0 ? SHORTEST_PAUSE : wanted;
    }

    private static Duration shorter(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? first : second;
    }

    private synchronized void ended(
            long round, long began, SendRound.Result result, boolean previousSkipped) {
        endedRound = round;
        if (result.skipped().isEmpty()) {
            status =
                    new Status(
                            true,
                            round,
                            OptionalLong.of(began),
                            result.entries(),
                            Optional.empty());
            notifyAll();
        } else {
            // A file that is being written is usually done by the next round.
            update(true, result.skipped().filter(reason -> previousSkipped));
        }
    }

    /** The standby reports its own errors, and the heartbeat reports its absence. */
    private void failed(Exception e) {
        Optional<Phrase> problem = Optional.empty();
        if (e instanceof PhrasedIOException phrased) {
            problem = Optional.of(Phrase.cause(phrased));
        } else if (e instanceof FileSystemException || e instanceof RuntimeException) {
            Phrase cause = Trouble.describe(e);
            problem = Optional.of(Phrase.of("heard.files-failed", directory.path(), cause));
        }
        if (!stopped && (status.connected() || !problem.equals(status.problem()))) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "replication of {0} is interrupted: {1}",
                    directory.path(),
                    Trouble.of(e));
        }
        update(false, problem);
    }

    private synchronized void update(boolean connected, Optional<Phrase> problem) {
        status = new Status(connected, status.round(), status.began(), status.entries(), problem);
        notifyAll();
    }

    private synchronized void pause(Duration time, BooleanSupplier until)
            throws InterruptedException {
        long end = context.nanos().getAsLong() + time.toNanos();
        while (!stopped && !until.getAsBoolean()) {
            long left = end - context.nanos().getAsLong();
            if (left <= 0) {
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}
