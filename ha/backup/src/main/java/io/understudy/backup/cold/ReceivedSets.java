package io.understudy.backup.cold;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.cold.LiveRecord.Live;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetException;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.transfer.Acceptance;
import io.understudy.backup.transfer.TransferException;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRequest;
import io.understudy.core.copy.CopyRefusal;
import io.understudy.core.copy.CopyRefusal.Code;
import io.understudy.core.copy.RestoreGate.Word;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopyRunView;
import io.understudy.node.access.NodeAccess;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Sets that come in are restored by themselves while they arrive, tried out, or kept until an
 * operator says what to do.
 */
public final class ReceivedSets implements Acceptance {

    /** Where the sender asks how its set gets on. */
    static final PeerEndpoint<Question, CopyRunView.Part> ARRIVAL =
            PeerEndpoint.call("/copies/arrival", Question.class, CopyRunView.Part.class);

    /**
     * A restore that failed here is tried again after so long, while there is nothing newer; each
     * time after twice as long, up to some {@link #LONGEST}.
     */
    private static final long AGAIN = Duration.ofMinutes(1).toNanos();

    private static final long LONGEST = Duration.ofHours(1).toNanos();

    private static final System.Logger LOG = System.getLogger(ReceivedSets.class.getName());

    /** When a set was last tried, and how long to wait before the next time. */
    private record Try(long at, long pause) {}

    /** On the wire. */
    record Question(InstanceName instance, String database, SetId set) {}

    private final NodeAccess node;
    private final Places places;
    private final RunScheduler scheduler;
    private final RestoreWork restore;
    private final LiveRecord record;
    private final Executor threads;
    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private final Map<String, Try> tried = new ConcurrentHashMap<>();

    ReceivedSets(
            NodeAccess node,
            Places places,
            RunScheduler scheduler,
            RestoreWork restore,
            LiveRecord record,
            Executor threads) {
        this.node = node;
        this.places = places;
        this.scheduler = scheduler;
        this.restore = restore;
        this.record = record;
        this.threads = threads;
        node.server().handle(ARRIVAL, this::answer);
    }

    @Override
    public SetFolder accept(NodeName from, SetId id, SetOrigin origin) throws TransferException {
        NodeName self = node.node().name();
        Optional<Cold> cold =
                places.find(origin.instance(), origin.database())
                        .filter(c -> c.standbyOf(from).equals(Optional.of(self)));
        if (cold.isEmpty()) {
            throw new TransferException(
                    TransferException.Kind.REFUSED,
                    Phrase.of(
                            "heard.copy-takes-none",
                            self,
                            origin.database(),
                            origin.instance(),
                            from),
                    Phrase.of("heard.do-compare"));
        }
        try {
            return places.restores(cold.get().plan());
        } catch (IOException e) {
            Failure trouble = Failure.of(e);
            throw new TransferException(
                    TransferException.Kind.REFUSED, trouble.cause(), trouble.next(), e);
        }
    }

    @Override
    public void arriving(NodeName from, SetId id, SetOrigin origin) {
        threads.execute(() -> consider(id, origin, false));
    }

    @Override
    public void complete(NodeName from, Manifest manifest) {
        threads.execute(() -> consider(manifest.id(), manifest.origin(), true));
    }

    /**
     * Looks for sets that are whole and not restored, as after a restart. To be called now and
     * then.
     */
    void look() {
        for (var instance : places.instances()) {
            if (!node.serves(instance.name())) {
                Cold.all(instance).forEach(this::look);
            }
        }
    }

    private void look(Cold cold) {
        try {
            List<Manifest> sets = places.restores(cold.plan()).sets(cold.instance(), cold.name());
            if (!sets.isEmpty()) {
                Manifest newest = sets.get(0);
                Try last = tried.get(newest.id().text());
                if (last == null || node.nanos().getAsLong() - last.at() > last.pause()) {
                    consider(newest.id(), newest.origin(), true);
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "sets of " + cold + " cannot be listed", e);
        }
    }

    /** A set that was being restored when this process was killed is looked at anew. */
    void forgetCut() {
        for (Run run : scheduler.runs().all()) {
            if (!run.ended() && run.request().by().equals(Run.ARRIVED)) {
                for (RunPart part : run.parts()) {
                    part.stopped(Phrase.of("heard.copy-ended"), Phrase.of("heard.do-anew"));
                }
                run.end(node.wall().instant());
                scheduler.runs().note(run);
            }
        }
    }

    /** One at a time: the end of a transfer and the regular look may find the same set. */
    private synchronized void consider(SetId id, SetOrigin origin, boolean whole) {
        Optional<Cold> found = places.find(origin.instance(), origin.database());
        if (found.isEmpty()
                || part(origin.instance(), origin.database(), id, r -> !r.ended()).isPresent()) {
            return;
        }
        Cold cold = found.get();
        try {
            Live live = record.of(cold.instance(), cold.name());
            if (id.text().equals(live.set()) && !live.swapping()) {
                return;
            }
            Optional<CopyRefusal> refusal = restore.refusal(cold, id, origin, Word.NONE);
            if (refusal.isEmpty()) {
                tries(id);
                endOlder(cold, id);
                begin(CopyRequest.Kind.RESTORE, cold, id);
            } else if (whole) {
                keep(cold, id, refusal.get());
            }
        } catch (Exception e) {
            tries(id);
            LOG.log(System.Logger.Level.WARNING, "set " + id + " cannot be restored now", e);
        }
    }

    /**
     * A set that was coming in when its sender was killed in the middle of the dump never comes to
     * an end. A newer set shows that, and need not wait until the restore of the older one finds
     * out.
     */
    private void endOlder(Cold cold, SetId newer) throws IOException {
        SetFolder folder = places.restores(cold.plan());
        for (Run run : scheduler.runs().of(cold.instance())) {
            RunPart part = run.part(cold.name()).filter(p -> !p.ended()).orElse(null);
            if (part == null || !run.request().by().equals(Run.ARRIVED)) {
                continue;
            }
            SetId id = new SetId(part.set().orElseThrow());
            if (id.compareTo(newer) >= 0 || Places.manifest(folder, cold, id).isPresent()) {
                continue;
            }
            if (part.begun()) {
                folder.giveUp(cold.instance(), cold.name(), id);
            } else {
                part.stopped(Phrase.of("heard.copy-newer", newer), Phrase.of("heard.do-nothing"));
            }
        }
    }

    /** A set that is not restored is at least tried out; an operator may have to decide. */
    private void keep(Cold cold, SetId id, CopyRefusal refusal) throws IOException {
        if (refusal.code() == Code.OWN_CHANGES && told.add(id.text())) {
            cold.tell(node, "WARNING", "COPY_WAITS", Map.of("set", id.text()));
        }
        boolean tries = refusal.code() == Code.OWN_CHANGES || refusal.code() == Code.SWITCHED_OFF;
        SetFolder folder = places.restores(cold.plan());
        if (tries && folder.drill(cold.instance(), cold.name(), id).isEmpty()) {
            tries(id);
            begin(CopyRequest.Kind.DRILL, cold, id);
        }
    }

    /**
     * Notes that a set is tried. Its arrival and its end, shortly after one another, are one try.
     */
    private void tries(SetId id) {
        long now = node.nanos().getAsLong();
        tried.merge(
                id.text(),
                new Try(now, AGAIN),
                (before, first) ->
                        now - before.at() < before.pause()
                                ? new Try(now, before.pause())
                                : new Try(now, Math.min(2 * before.pause(), LONGEST)));
    }

    private void begin(CopyRequest.Kind kind, Cold cold, SetId id) throws IOException {
        List<String> database = List.of(cold.name());
        Optional<String> set = Optional.of(id.text());
        CopyRequest request =
                new CopyRequest(kind, cold.instance(), database, set, false, Run.ARRIVED);
        scheduler.begin(Run.begin(node, request, database));
    }

    /** Returns the newest part that is about a set. */
    private Optional<RunPart> part(
            InstanceName instance, String database, SetId id, Predicate<Run> of) {
        return scheduler.runs().of(instance).stream()
                .filter(of)
                .flatMap(r -> r.part(database).stream())
                .filter(p -> p.set().equals(Optional.of(id.text())))
                .findFirst();
    }

    /** Returns a part for the sender, or null where nothing can be said yet. */
    private CopyRunView.Part answer(PeerRequest<Question> request) throws Exception {
        Question question = request.body();
        InstanceName instance = question.instance();
        SetId id = question.set();
        Optional<RunPart> running = part(instance, question.database(), id, r -> !r.ended());
        if (running.isPresent()) {
            return running.get().view();
        }
        Optional<Cold> cold = places.find(instance, question.database());
        if (cold.isEmpty()) {
            return null;
        }
        RunPart part = new RunPart(question.database(), node.node().name(), node.nanos());
        part.set(id.text());
        Live live = record.of(instance, question.database());
        if (id.text().equals(live.set()) && !live.swapping()) {
            part.done();
            return part.view();
        }
        Optional<RunPart> ended = part(instance, question.database(), id, r -> true);
        if (ended.filter(p -> p.state() == RunPart.State.FAILED).isPresent()) {
            return ended.get().view();
        }
        try {
            return refused(cold.get(), id, part);
        } catch (EngineException e) {
            part.failed(e.failure());
            return part.view();
        }
    }

    private CopyRunView.Part refused(Cold cold, SetId id, RunPart part) throws Exception {
        Optional<Manifest> set = Places.manifest(places.restores(cold.plan()), cold, id);
        if (set.isEmpty()) {
            return null;
        }
        Optional<CopyRefusal> refusal = restore.refusal(cold, id, set.get().origin(), Word.NONE);
        if (refusal.isEmpty()) {
            return null;
        }
        if (refusal.get().code() == Code.SWITCHED_OFF) {
            part.done();
        } else {
            part.stopped(refusal.get().message(), refusal.get().next());
        }
        return part.view();
    }

    /** Returns whether a set did not come in whole: nobody needs to hear of that here. */
    static boolean cut(Exception e) {
        return e instanceof SetException set
                && (set.kind() == SetException.Kind.UNFINISHED
                        || set.kind() == SetException.Kind.STALLED);
    }
}
