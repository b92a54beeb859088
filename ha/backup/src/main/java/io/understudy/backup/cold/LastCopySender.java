package io.understudy.backup.cold;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.DurationText;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.node.access.LastCopy;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Makes the last copy of a planned move as an ordinary backup run, and verifies that the standby
 * has restored it. Clients are waiting, so nothing is retried: the first error ends the move.
 */
record LastCopySender(
        NodeAccess node, Places places, RunScheduler scheduler, CopyViews views, LiveRecord record)
        implements LastCopy {

    /** A copy fails after this long without progress. Building an index shows none. */
    private static final Duration STALL_LIMIT = Duration.ofMinutes(30);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(5);
    private static final int STATE_ATTEMPTS = 3;

    @Override
    public void check(InstanceName name) throws IOException, InterruptedException {
        InstanceConfiguration instance = instance(name);
        Map<String, CopiesView.Copy> there = standbyState(instance);
        for (String database : databases(instance)) {
            CopiesView.Copy copy = there.get(database);
            if (copy == null) {
                throw failure(Phrase.of("heard.last-copy-unknown", standby(instance), database));
            }
            if (copy.ownChanges()) {
                throw failure(
                        Phrase.of(
                                "heard.last-copy-own-changes",
                                ShellWord.of(database),
                                standby(instance),
                                name));
            }
        }
    }

    @Override
    public void make(InstanceName name, Consumer<Phrase> progress)
            throws IOException, InterruptedException {
        InstanceConfiguration instance = instance(name);
        List<String> databases = databases(instance);
        // An earlier backup would only delay this one.
        scheduler.runs().of(name).stream()
                .filter(run -> !run.ended() && run.request().kind() == CopyRequest.Kind.BACKUP)
                .forEach(scheduler::stopSoon);
        CopyRequest request =
                new CopyRequest(
                        CopyRequest.Kind.BACKUP,
                        name,
                        databases,
                        Optional.empty(),
                        false,
                        Run.MOVE);
        Run run = Run.begin(node, request, databases);
        run.servicesStopped(true);
        try {
            scheduler.begin(run);
            await(() -> run.view().parts(), progress);
        } finally {
            run.servicesStopped(false);
            if (!run.parts().stream().allMatch(RunPart::ended)) {
                scheduler.stopSoon(run);
            }
        }
        Map<String, String> sets = new LinkedHashMap<>();
        run.parts().forEach(part -> sets.put(part.database(), part.set().orElseThrow()));
        await(() -> restore(instance, sets), progress);
        recordHandOver(instance, sets);
    }

    /** The present state of each database. */
    private interface Parts {
        List<CopyRunView.Part> get() throws IOException, InterruptedException;
    }

    private void await(Parts source, Consumer<Phrase> progress)
            throws IOException, InterruptedException {
        List<String> before = List.of();
        long changed = node.nanos().getAsLong();
        while (true) {
            List<CopyRunView.Part> parts = source.get();
            if (allDone(parts)) {
                return;
            }
            progress.accept(describe(parts));
            List<String> now = parts.stream().map(part -> part.step() + part.bytes()).toList();
            if (!now.equals(before)) {
                before = now;
                changed = node.nanos().getAsLong();
            } else if (node.nanos().getAsLong() - changed > STALL_LIMIT.toNanos()) {
                throw failure(
                        Phrase.of("heard.last-copy-stalled", DurationText.format(STALL_LIMIT)));
            }
            TimeUnit.MILLISECONDS.sleep(POLL.toMillis());
        }
    }

    /**
     * Returns whether all parts are done.
     *
     * @throws IOException if one has failed, was stopped, or waits for another attempt
     */
    static boolean allDone(List<CopyRunView.Part> parts) throws IOException {
        for (CopyRunView.Part part : parts) {
            if (part.problem() != null) {
                throw failure(
                        Phrase.of("heard.last-copy-database", part.database(), part.problem()));
            }
        }
        return parts.stream().allMatch(LastCopySender::isDone);
    }

    private static boolean isDone(CopyRunView.Part part) {
        return part.state().equals(RunPart.State.DONE.name());
    }

    /** Describes a database that is being worked on, and how many are done. */
    static Phrase describe(List<CopyRunView.Part> parts) {
        List<CopyRunView.Part> open = parts.stream().filter(part -> !isDone(part)).toList();
        CopyRunView.Part part =
                open.stream()
                        .filter(one -> !one.step().equals(RunPart.Step.WAITING.name()))
                        .findFirst()
                        .orElse(open.get(0));
        Phrase step =
                switch (RunPart.Step.valueOf(part.step())) {
                    case WAITING, PREPARING -> Phrase.of("last-copy-preparing");
                    case DUMPING -> Phrase.of("last-copy-dumping");
                    case SENDING -> Phrase.of("last-copy-sending");
                    case LOADING, DRILLING, CHECKING, SWAPPING, ENDED ->
                            Phrase.of("last-copy-restoring");
                };
        return Phrase.of(
                "last-copy-progress",
                parts.size() - open.size(),
                parts.size(),
                part.database(),
                step,
                part.percent() == null ? "" : " " + part.percent() + "%");
    }

    /**
     * Asks the standby to make the sets live, which matters with {@code restore: manual}. {@link
     * #recordHandOver} verifies the result.
     */
    private List<CopyRunView.Part> restore(
            InstanceConfiguration instance, Map<String, String> sets) {
        NodeName standby = standby(instance);
        LastCopyReceiver.Request request = new LastCopyReceiver.Request(instance.name(), sets);
        return node.client()
                .tryAsk(standby, LastCopyReceiver.RESTORE, request, CALL_LIMIT)
                .map(LastCopyReceiver.Response::parts)
                .orElse(List.of());
    }

    /**
     * Verifies that the sets are live on the standby, and records that the databases here equal
     * them, so that the standby's later sets are restored here without an operator.
     */
    void recordHandOver(InstanceConfiguration instance, Map<String, String> sets)
            throws IOException, InterruptedException {
        InstanceName name = instance.name();
        Map<String, CopiesView.Copy> there = standbyState(instance);
        for (Map.Entry<String, String> set : sets.entrySet()) {
            CopiesView.Copy copy = there.get(set.getKey());
            if (copy == null || !set.getValue().equals(copy.restoredSet())) {
                throw failure(
                        Phrase.of("heard.last-copy-not-live", set.getKey(), standby(instance)));
            }
        }
        for (Map.Entry<String, String> set : sets.entrySet()) {
            LiveRecord.Live live = record.of(name, set.getKey());
            String taken = there.get(set.getKey()).restoredTime();
            record.keep(
                    name,
                    set.getKey(),
                    new LiveRecord.Live(
                            set.getValue(), taken, live.served(), false, live.before()));
        }
        node.served().handedOver(name, sets.keySet());
    }

    private Map<String, CopiesView.Copy> standbyState(InstanceConfiguration instance)
            throws IOException, InterruptedException {
        for (int attempt = 0; attempt < STATE_ATTEMPTS; attempt++) {
            Optional<CopyViews.Answer> answer = views.there(instance);
            if (answer.isPresent()) {
                return answer.get().copies();
            }
            TimeUnit.MILLISECONDS.sleep(POLL.toMillis());
        }
        throw failure(Phrase.of("heard.last-copy-silent", standby(instance)));
    }

    private InstanceConfiguration instance(InstanceName name) throws IOException {
        return places.instance(name).orElseThrow(() -> failure(Phrase.of("not-copied-here", name)));
    }

    private static List<String> databases(InstanceConfiguration instance) {
        return instance.copies().orElseThrow().moved().stream().map(ColdDatabase::name).toList();
    }

    private NodeName standby(InstanceConfiguration instance) {
        return instance.peerOf(node.node().name());
    }

    private static IOException failure(Phrase why) {
        return new IOException(why.toString());
    }
}
