package io.understudy.backup.cold;

import io.understudy.backup.archive.RestoreRecord;
import io.understudy.backup.cold.LiveRecord.Live;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetContent;
import io.understudy.backup.set.SetException;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.source.ScratchDatabases;
import io.understudy.core.copy.CopyRefusal;
import io.understudy.core.copy.HostFacts;
import io.understudy.core.copy.RestoreGate;
import io.understudy.core.copy.RestoreGate.Word;
import io.understudy.core.view.CopySetView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.ServedRecord;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Loads sets beside live databases, checks them, and puts them in their place. What is live stays
 * as it is until everything of the set was found right.
 */
final class RestoreWork {

    /** For so long a set that comes in may stand still. */
    private static final Duration NEXT_BLOCK = Duration.ofMinutes(2);

    /** So much is told of what a restored database lacks, or of clients that were ended. */
    private static final int MOST_TOLD = 1000;

    private static final int MOST_LACKS = 20;

    /** So many tables are named whose rows were not all restored. */
    private static final int MOST_SHOWN = 3;

    private static final Set<SetException.Kind> SPOILT =
            Set.of(
                    SetException.Kind.DAMAGED,
                    SetException.Kind.ALTERED,
                    SetException.Kind.TRUNCATED);

    private final NodeAccess node;
    private final Places places;
    private final LiveRecord record;
    private final CheckCommand command = new CheckCommand();

    RestoreWork(NodeAccess node, Places places, LiveRecord record) {
        this.node = node;
        this.places = places;
        this.record = record;
    }

    /** Returns why a set must not be restored over the live database now; empty: it may be. */
    Optional<CopyRefusal> refusal(Cold cold, SetId id, SetOrigin origin, Word word)
            throws Exception {
        HostFacts.Engine facts = places.facts(cold.database());
        Live live = record.of(cold.instance(), cold.name());
        if (live.swapping() && id.text().equals(live.set())) {
            // It was decided and begun: only its end is missing.
            return Optional.empty();
        }
        RestoreGate.Origin theirs =
                new RestoreGate.Origin(
                        origin.cluster(),
                        origin.instance(),
                        origin.database(),
                        origin.engine(),
                        origin.engineVersion(),
                        origin.productVersion());
        RestoreGate.Origin ours =
                new RestoreGate.Origin(
                        node.node().clusterName(),
                        cold.instance(),
                        cold.name(),
                        cold.database().engine(),
                        facts.version(),
                        node.version());
        return RestoreGate.refusal(
                new RestoreGate.Candidate(id.text(), theirs, origin.taken(), true, true),
                new RestoreGate.Live(
                        ours,
                        node.node().name(),
                        node.serves(cold.instance()),
                        cold.restoredByItself(),
                        live.moment(),
                        ownChanges(cold) && !isNew(cold, facts)),
                word);
    }

    /** One that was added after a failover is not here yet, or was only just made. */
    private boolean isNew(Cold cold, HostFacts.Engine facts) throws EngineException {
        return !facts.exists()
                || places.engine(cold.database()).isEmpty(places.access(cold.database()));
    }

    /**
     * Returns whether this node served the instance since its live database was restored or handed
     * over.
     */
    boolean ownChanges(Cold cold) throws IOException {
        long served = record.of(cold.instance(), cold.name()).served();
        return node.served().epoch(cold.instance()) > served
                && !node.served().isHandedOver(cold.instance(), cold.name());
    }

    /** Loads a set, which may still be coming in, beside the live database. */
    void load(RunPart part, Cold cold, SetFolder folder, SetId id, Word word) throws Exception {
        try (SetContent content = folder.content(cold.instance(), cold.name(), id, NEXT_BLOCK)) {
            refuse(refusal(cold, id, folder.origin(cold.instance(), cold.name(), id), word));
            if (record.of(cold.instance(), cold.name()).equals(Live.UNKNOWN)
                    && RestoreRecord.read(node.data()).isEmpty()) {
                // From the first restore on, these two names are in use.
                scratch(cold).claim(Beside.INCOMING);
                scratch(cold).claim(Beside.PREVIOUS);
            }
            tried(part, cold, folder, id, () -> load(part, cold, content, Beside.INCOMING));
        }
    }

    private ScratchDatabases scratch(Cold cold) throws EngineException {
        return new ScratchDatabases(
                node.data(),
                cold.database(),
                places.engine(cold.database()),
                places.access(cold.database()));
    }

    /** Compares what was loaded beside the live database with what the set says. */
    void check(RunPart part, Cold cold, SetFolder folder, Manifest set) throws Exception {
        tried(part, cold, folder, set.id(), () -> check(part, cold, set, Beside.INCOMING));
    }

    /**
     * Does a part of a restore. If it fails that is kept with the set: one that was restored before
     * stays as long as no later one is known to be as good.
     */
    private void tried(RunPart part, Cold cold, SetFolder folder, SetId id, Callable<Manifest> step)
            throws Exception {
        long began = node.nanos().getAsLong();
        try {
            step.call();
        } catch (Exception e) {
            if (tells(part, e)) {
                try {
                    drilled(cold, folder, id, began, Phrase.cause(e));
                } catch (IOException unwritten) {
                    e.addSuppressed(unwritten);
                }
            }
            throw e;
        }
    }

    /**
     * Returns whether a failure says something of the set: not if it was stopped or cut, or cannot
     * be read with the key, or by the version, that is here.
     */
    private static boolean tells(RunPart part, Exception e) {
        return !part.stopping() && !(e instanceof SetException set && !SPOILT.contains(set.kind()));
    }

    private Manifest load(RunPart part, Cold cold, SetContent content, Beside beside)
            throws Exception {
        Access access = places.access(cold.database());
        try (LoadingDump load = places.engine(cold.database()).load(access, beside)) {
            part.under(load::close);
            boolean drill = beside == Beside.DRILL;
            RunPart.Step step = drill ? RunPart.Step.DRILLING : RunPart.Step.LOADING;
            part.enter(step, null, content::position);
            Feeding.feed(content, load);
            Manifest manifest = content.finish();
            load.finish();
            if (!load.lacks().isEmpty()) {
                Phrase what =
                        Phrase.list(load.lacks().stream().limit(MOST_LACKS).toList()).orElseThrow();
                Map<String, ?> details = Map.of("set", manifest.id().text(), "what", what);
                cold.tell(node, "WARNING", "COPY_LACKS", details);
            }
            return manifest;
        }
    }

    private void tellEnded(Cold cold, List<String> clients) {
        if (!clients.isEmpty()) {
            cold.tell(node, "WARNING", "COPY_CLIENTS_ENDED", Map.of("clients", told(clients)));
        }
    }

    private static String told(List<String> all) {
        String text = String.join("; ", all);
        return text.substring(0, Math.min(MOST_TOLD, text.length()));
    }

    private void refuse(Optional<CopyRefusal> refusal) throws BackupRefusedException {
        if (refusal.isPresent()) {
            throw new BackupRefusedException(refusal.get().message(), refusal.get().next());
        }
    }

    /**
     * Compares what was loaded with what the set says; the operator's command has the last word.
     *
     * @return the set
     */
    private Manifest check(RunPart part, Cold cold, Manifest set, Beside beside) throws Exception {
        part.enter(beside == Beside.DRILL ? RunPart.Step.DRILLING : RunPart.Step.CHECKING);
        Snapshots engine = places.engine(cold.database());
        Access access = places.access(cold.database());
        Map<String, Long> rows = engine.rows(access, beside);
        if (!rows.equals(set.rows())) {
            throw new BackupRefusedException(
                    Phrase.of("heard.copy-rows", set.id(), differences(set.rows(), rows)),
                    Phrase.of("heard.do-engines"));
        }
        command.run(cold.database(), beside.of(cold.name()), access);
        return set;
    }

    /** Returns what two counts of a database's rows differ in, for people. */
    static Phrase differences(Map<String, Long> said, Map<String, Long> found) {
        TreeSet<String> tables = new TreeSet<>(said.keySet());
        tables.addAll(found.keySet());
        tables.removeIf(table -> Objects.equals(said.get(table), found.get(table)));
        Phrase shown =
                tables.stream()
                        .limit(MOST_SHOWN)
                        .map(
                                t ->
                                        Phrase.of(
                                                "backup.rows-differ",
                                                t,
                                                count(found, t),
                                                count(said, t)))
                        .reduce((first, second) -> Phrase.of("joined.comma", first, second))
                        .orElse(Phrase.plain(""));
        int more = tables.size() - MOST_SHOWN;
        return more > 0 ? Phrase.of("backup.and-more", shown, more) : shown;
    }

    private static Object count(Map<String, Long> rows, String table) {
        return rows.containsKey(table) ? rows.get(table) : Phrase.of("backup.no-rows");
    }

    /** Puts what was loaded and checked in the place of the live database. */
    void swap(RunPart part, Cold cold, Manifest set, Word word) throws Exception {
        part.enter(RunPart.Step.SWAPPING);
        long seen = node.served().epoch(cold.instance());
        refuse(refusal(cold, set.id(), set.origin(), word));
        Snapshots engine = places.engine(cold.database());
        Access access = places.access(cold.database());
        Live before = record.of(cold.instance(), cold.name());
        Live replaced = places.facts(cold.database()).exists() ? before.alone() : null;
        Live next =
                new Live(
                        set.id().text(),
                        set.origin().taken().toString(),
                        seen,
                        true,
                        before.swapping() ? before.before() : replaced);
        List<String> ended = new ArrayList<>();
        ServedRecord.Replacement replacement =
                () -> {
                    record.keep(cold.instance(), cold.name(), next);
                    engine.swap(access, ended::add);
                    record.keep(cold.instance(), cold.name(), next.whole());
                };
        boolean done = node.served().replace(cold.instance(), seen, replacement);
        tellEnded(cold, ended);
        if (!done) {
            throw new BackupRefusedException(
                    Phrase.of("heard.copy-serves-since", cold.instance(), set.id()),
                    Phrase.of("heard.do-none-replaced"));
        }
    }

    /** Lets the live database and the one that the last restore replaced change places. */
    void back(Cold cold) throws Exception {
        long seen = node.served().epoch(cold.instance());
        if (node.serves(cold.instance())) {
            throw new BackupRefusedException(
                    Phrase.of("heard.copy-in-use", cold.instance()),
                    Phrase.of("heard.do-switchover", cold.instance()));
        }
        Live now = record.of(cold.instance(), cold.name());
        Live then = now.before() == null ? Live.UNKNOWN : now.before();
        Live next = new Live(then.set(), then.taken(), then.served(), false, now.alone());
        Access access = places.access(cold.database());
        List<String> ended = new ArrayList<>();
        ServedRecord.Replacement replacement =
                () -> {
                    node.served().forgetHandOver(cold.instance(), cold.name());
                    places.engine(cold.database()).back(access, ended::add);
                    record.keep(cold.instance(), cold.name(), next);
                };
        boolean done = node.served().replace(cold.instance(), seen, replacement);
        tellEnded(cold, ended);
        if (!done) {
            throw new BackupRefusedException(
                    Phrase.of("heard.copy-serves-now", cold.instance()),
                    Phrase.of("heard.do-none-replaced"));
        }
    }

    /** Loads a set into a scratch database, counts and checks it, and keeps what came of it. */
    void drill(RunPart part, Cold cold, SetFolder folder, SetId id) throws Exception {
        long began = node.nanos().getAsLong();
        ScratchDatabases scratch = scratch(cold);
        scratch.claim(Beside.DRILL);
        try (SetContent content = folder.content(cold.instance(), cold.name(), id, NEXT_BLOCK)) {
            Callable<Manifest> drill =
                    () -> {
                        Manifest set = load(part, cold, content, Beside.DRILL);
                        return check(part, cold, set, Beside.DRILL);
                    };
            tried(part, cold, folder, id, drill);
            drilled(cold, folder, id, began, null);
        } finally {
            scratch.drop(Beside.DRILL);
        }
    }

    /** Keeps how a set did; a restore is a drill too. */
    void drilled(Cold cold, SetFolder folder, SetId id, long began, Phrase problem)
            throws IOException {
        long millis = TimeUnit.NANOSECONDS.toMillis(node.nanos().getAsLong() - began);
        String now = node.wall().instant().toString();
        CopySetView.Drill drill =
                new CopySetView.Drill(id.text(), now, problem == null, millis, problem);
        node.backupVerified(
                Optional.of(cold.instance()),
                cold.name() + " " + id.text(),
                Optional.ofNullable(problem));
        folder.drilled(cold.instance(), cold.name(), id, drill);
    }
}
