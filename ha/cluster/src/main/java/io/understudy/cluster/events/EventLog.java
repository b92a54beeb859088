package io.understudy.cluster.events;

import io.understudy.cluster.events.EventCatchUp.Outcome;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.register.RegisterConflict;
import io.understudy.cluster.register.RegisterVoter;
import io.understudy.cluster.register.SharedValue;
import io.understudy.cluster.register.Suffrage;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.EventView;
import io.understudy.os.threads.Loop;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The cluster's event log. Invariants:
 *
 * <ol>
 *   <li>Every member has the same event under the same number.
 *   <li>An event gets one number, however often it is proposed.
 *   <li>The events of one life of a member keep their order.
 *   <li>An event leaves the shared end of the log only when a majority has it in its files.
 * </ol>
 *
 * <p>Without a majority, events wait on the disk of the member that reports them and get their
 * numbers later. Two threads: one queues and proposes, one writes and catches up.
 */
public final class EventLog implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(EventLog.class.getName());

    /** The space of the log's register. */
    public static final String SPACE = "events";

    private static final Duration RESUBMIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
    private static final int MAXIMUM_TEXT = 2_000;
    private static final int MAXIMUM_DETAILS = 32;
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration LAST_WRITES = Duration.ofSeconds(2);
    private static final long FILE_BYTES = 1024 * 1024;
    private static final int FILE_COUNT = 40;

    /**
     * How fast the log works.
     *
     * @param limit for each round of calls
     * @param gather for how long an event waits for others before the members agree on them
     */
    public record Pace(Duration limit, Duration gather) {}

    private final NodeName self;
    private final Clock clock;
    private final Consumer<String> alarm;
    private final EventFiles files;
    private final EventCatchUp catchUp;
    private final RegisterVoter voter;
    private final SharedValue end;
    private final AtomicBoolean following = new AtomicBoolean();
    private final AtomicReference<String> newest = new AtomicReference<>();
    private final List<Consumer<EventView>> listeners = new CopyOnWriteArrayList<>();
    private final OwnEvents own;
    private final Loop writing;
    private boolean overflowed;

    /**
     * Opens the log's directory, makes it if there is none, and goes on where it was left.
     *
     * @param node this member
     * @param directory {@code DATA/events}, this member's own
     * @param server answers the others
     * @param client calls the others; closed by its owner
     * @param pace how long things may take
     * @param clock wall time for people
     * @param alarm gets a sentence for the operator when a file is damaged; must not block
     * @param suffrage whether this member's voter votes at all
     * @throws IOException if the directory cannot be read or made
     */
    public EventLog(
            NodeConfiguration node,
            Path directory,
            PeerServer server,
            PeerClient client,
            Pace pace,
            Clock clock,
            Consumer<String> alarm,
            Suffrage suffrage)
            throws IOException {
        this.self = node.name();
        this.clock = clock;
        this.alarm = alarm;
        this.voter = new RegisterVoter(SPACE, directory.resolve("voter"), alarm, suffrage);
        this.files =
                new EventFiles(
                        directory.resolve("log"),
                        new EventFiles.Limits(
                                FILE_BYTES, FILE_COUNT, Duration.ofDays(node.eventDays())),
                        clock,
                        alarm);
        EventQueue queue = new EventQueue(directory.resolve("queue.jsonl"));
        this.writing = new Loop("understudy-events-files-" + self);
        this.catchUp = new EventCatchUp(files, client);
        voter.noting(files::last);
        if (node.isVoter()) {
            voter.serve(server);
        }
        catchUp.serve(server);
        this.end = new SharedValue(SPACE, "end", node, voter, client, this::learned, pace.limit());
        end.start(server, LOOK_EVERY);
        this.own = new OwnEvents(self, queue, end, pace.gather(), alarm);
    }

    /**
     * Reports an event of this member, now. Returns at once; the event is on disk some milliseconds
     * later and numbered a moment after that, when a majority answers. Texts beyond 2,000
     * characters are cut.
     *
     * @param instance what it is about; null if about no instance
     * @param severity INFO, WARNING or ALARM
     * @param code stable code
     * @param details named values of the message; a {@link Phrase} keeps its code unless it is cut
     * @param message the English sentence
     */
    public void append(
            String instance, String severity, String code, Map<String, ?> details, String message) {
        Map<String, String> bounded = new TreeMap<>();
        Phrase.english(details).entrySet().stream()
                .limit(MAXIMUM_DETAILS)
                .forEach(entry -> bounded.put(entry.getKey(), cut(entry.getValue())));
        Map<String, Phrase> coded = Phrase.among(details);
        coded.entrySet()
                .removeIf(
                        entry -> !entry.getValue().toString().equals(bounded.get(entry.getKey())));
        String time = OffsetDateTime.now(clock).truncatedTo(ChronoUnit.MILLIS).toString();
        EventView event =
                new EventView(
                        0,
                        time,
                        self.value(),
                        instance,
                        severity,
                        code,
                        bounded,
                        cut(message),
                        coded);
        own.report(event);
    }

    private static String cut(String text) {
        return text == null || text.length() <= MAXIMUM_TEXT
                ? text
                : text.substring(0, MAXIMUM_TEXT) + "...";
    }

    /** Looks now for what others have appended. Any thread. */
    public void lookSoon() {
        end.lookSoon();
    }

    /** Returns at most {@code limit} events with numbers above {@code number}, in order. */
    public List<EventView> after(long number, int limit) {
        return files.after(number, limit);
    }

    /** Returns the last number that this member keeps; 0 if there is none. */
    public long last() {
        return files.last();
    }

    /** Adds a listener: it hears every numbered event once, in order, on the log's thread. */
    public void listen(Consumer<EventView> listener) {
        listeners.add(listener);
    }

    private void learned(String text) {
        newest.set(text);
        if (following.compareAndSet(false, true)) {
            writing.run(this::follow);
        }
    }

    /**
     * Listeners hear of each event that is on the disk, also if it was full before the last one.
     */
    private void write(List<EventView> events) throws IOException {
        try {
            files.append(events);
        } finally {
            events.stream()
                    .filter(event -> event.number() <= files.last())
                    .forEach(event -> listeners.forEach(listener -> listener.accept(event)));
        }
    }

    /** Writes what was agreed on; what is missing before it comes from the peers' files. */
    private void follow() {
        following.set(false);
        try {
            EventTail tail = EventTail.parse(newest.get());
            while (files.last() < tail.last()) {
                List<EventView> fresh = tail.after(files.last()).events();
                if (fresh.isEmpty() || fresh.get(0).number() > files.last() + 1) {
                    fresh = fetch();
                }
                if (fresh.isEmpty()) {
                    writing.runAfter(RETRY, this::follow);
                    return;
                }
                write(fresh);
            }
            overflowed = false;
        } catch (IOException e) {
            if (!overflowed) {
                overflowed = true;
                String why =
                        "Events cannot be written to the disk of %s (%s). Free disk space;"
                                + " the write is retried.";
                alarm.accept(why.formatted(self, e.getMessage()));
            }
            writing.runAfter(RETRY, this::follow);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<EventView> fetch() throws IOException, InterruptedException {
        List<EventView> fetched = new ArrayList<>();
        Outcome outcome = catchUp.fetch(fetched);
        if (outcome == Outcome.FORGOTTEN) {
            EventTail tail = EventTail.parse(newest.get());
            if (catchUp.fetchPastHole(fetched) == Outcome.FORGOTTEN) {
                fetched.addAll(tail.events());
            }
            if (!fetched.isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Events {0} to {1} are kept by no member any more.",
                        files.last() + 1,
                        fetched.get(0).number() - 1);
            }
        }
        return fetched;
    }

    /**
     * Returns the end of the log after a split: the winner's, as the loser resubmits its events.
     */
    public static String resolve(RegisterConflict conflict) {
        return conflict.winner().orElseGet(EventTail.EMPTY::text);
    }

    /**
     * Takes the events that this member numbered during a lost split out of its files, and queues
     * them for new numbers. Blocks.
     *
     * @param origin names the split, so that repeating this after a crash adds no event twice
     */
    public void resubmitDiverged(NodeName winner, String origin) throws IOException {
        long timeout = RESUBMIT_TIMEOUT.toMillis();
        FutureTask<Void> task =
                new FutureTask<>(
                        () -> {
                            long common = catchUp.lastInCommon(winner);
                            List<QueuedEvent> diverged =
                                    files.after(common, Integer.MAX_VALUE).stream()
                                            .map(
                                                    event ->
                                                            new QueuedEvent(
                                                                    origin, event.number(), event))
                                            .toList();
                            own.resubmit(diverged).get(timeout, TimeUnit.MILLISECONDS);
                            newest.set(EventTail.EMPTY.text());
                            files.truncateAfter(common);
                            return null;
                        });
        writing.run(task);
        try {
            task.get(timeout, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            task.cancel(false);
            throw new IOException("the events of the split cannot be queued again", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while queueing the events of a split");
        }
    }

    /** Numbers the waiting events before a shutdown; blocks for up to half a second. */
    public void flush() {
        own.flush();
    }

    /** Returns this member's voter. */
    public RegisterVoter voter() {
        return voter;
    }

    /** Lets this member's voter vote again after its file was damaged; an operator's act. */
    public CompletionStage<Boolean> readmit() {
        return end.readmit();
    }

    /**
     * Has the others learn what was reported last, if a majority answers within half a second;
     * writes it to disk, within two seconds, and ends the threads.
     */
    @Override
    public void close() {
        boolean done = own.close(LAST_WRITES);
        done &= writing.endWith(() -> {}, LAST_WRITES);
        if (!done) {
            LOG.log(System.Logger.Level.WARNING, "The last events may not be on disk");
        }
        end.close();
        voter.close();
    }
}
