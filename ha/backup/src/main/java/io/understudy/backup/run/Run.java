package io.understudy.backup.run;

import io.understudy.backup.api.CopyRequest;
import io.understudy.core.copy.RestoreGate.Word;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopyRunView;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * The record of one backup, restore or verification, with a part for each database. Thread safe.
 */
public final class Run {

    /** Stands for the schedule where a run says who began it. */
    public static final String SCHEDULE = "SCHEDULE";

    /** Stands for a planned move where a run says who began it. */
    public static final String MOVE = "MOVE";

    /** Stands for a set that came in where a run says who began it. */
    public static final String ARRIVED = "ARRIVAL";

    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS");

    /** Tells apart what begins in the same millisecond. */
    private static final AtomicInteger COUNT = new AtomicInteger();

    /**
     * The run as it is kept on disk.
     *
     * @param warnings what a cluster backup leaves out; null in files of earlier releases
     * @param stores what a cluster backup includes; null if unknown
     * @param failureCodes by database; null in files of earlier releases
     */
    record Kept(
            CopyRunView run,
            String set,
            boolean replaceOwn,
            List<Phrase> warnings,
            List<String> stores,
            Map<String, String> failureCodes) {}

    private final String id;
    private final CopyRequest request;
    private final NodeName node;
    private final Instant begun;
    private final Map<String, RunPart> parts = new LinkedHashMap<>();
    private volatile List<Phrase> warnings = List.of();
    private volatile List<String> stores;
    private volatile Instant ended;
    private volatile boolean servicesStopped;

    public Run(
            String id,
            CopyRequest request,
            Collection<String> databases,
            NodeName node,
            Instant begun,
            LongSupplier nanos) {
        this.id = id;
        this.request = request;
        this.node = node;
        this.begun = begun;
        databases.forEach(d -> parts.put(d, new RunPart(d, node, nanos)));
        request.set().ifPresent(set -> parts.values().forEach(p -> p.set(set)));
    }

    /** Begins one under a new name: they sort by their beginning. */
    public static Run begin(NodeAccess node, CopyRequest request, Collection<String> databases) {
        Instant now = node.wall().instant();
        NodeName name = node.node().name();
        String id =
                "%s-%s-%d"
                        .formatted(
                                MOMENT.format(now.atOffset(ZoneOffset.UTC)),
                                name,
                                COUNT.incrementAndGet() % 1000);
        return new Run(id, request, databases, name, now, node.nanos());
    }

    /** Makes one from what was kept. */
    public Run(Kept kept, LongSupplier nanos) {
        CopyRunView run = kept.run();
        this.id = run.id();
        this.node = NodeName.of(run.node());
        this.begun = Instant.parse(run.begun());
        this.ended = run.ended() == null ? null : Instant.parse(run.ended());
        this.request =
                new CopyRequest(
                        CopyRequest.Kind.valueOf(run.kind()),
                        InstanceName.of(run.instance()),
                        run.parts().stream().map(CopyRunView.Part::database).toList(),
                        Optional.ofNullable(kept.set()),
                        kept.replaceOwn(),
                        run.by());
        run.parts().forEach(p -> parts.put(p.database(), RunPart.of(p, node, nanos)));
        warnings = Objects.requireNonNullElse(kept.warnings(), List.of());
        stores = kept.stores();
        if (kept.failureCodes() != null) {
            parts.forEach((name, part) -> part.failureCode(kept.failureCodes().get(name)));
        }
    }

    Kept kept() {
        Map<String, String> codes = new LinkedHashMap<>();
        parts.forEach((name, part) -> part.failureCode().ifPresent(code -> codes.put(name, code)));
        return new Kept(
                view(), request.set().orElse(null), request.replaceOwn(), warnings, stores, codes);
    }

    public String id() {
        return id;
    }

    public CopyRequest request() {
        return request;
    }

    /** Returns what an operator has said about what a restore may replace. */
    public Word word() {
        if (request.by().equals(ARRIVED)) {
            return Word.NONE;
        }
        return request.replaceOwn() ? Word.REPLACE_OWN : Word.THIS_SET;
    }

    /** Returns whether this node has stopped the services for this run and still has the lease. */
    public boolean servicesStopped() {
        return servicesStopped;
    }

    public void servicesStopped(boolean stopped) {
        servicesStopped = stopped;
    }

    public InstanceName instance() {
        return request.instance();
    }

    public Instant begun() {
        return begun;
    }

    public Collection<RunPart> parts() {
        return parts.values();
    }

    public Optional<RunPart> part(String database) {
        return Optional.ofNullable(parts.get(database));
    }

    public JobKey key(RunPart part) {
        return new JobKey(id, part.database());
    }

    public List<Phrase> warnings() {
        return warnings;
    }

    public void warnings(List<Phrase> found) {
        warnings = List.copyOf(found);
    }

    public Optional<List<String>> stores() {
        return Optional.ofNullable(stores);
    }

    public void stores(List<String> included) {
        stores = included;
    }

    public Optional<Instant> endedAt() {
        return Optional.ofNullable(ended);
    }

    public boolean ended() {
        return ended != null;
    }

    public void end(Instant when) {
        ended = when;
    }

    public CopyRunView view() {
        var shown = new ArrayList<CopyRunView.Part>();
        parts.values().forEach(p -> shown.add(p.view()));
        return new CopyRunView(
                id,
                request.instance().value(),
                node.value(),
                request.kind().name(),
                state().name(),
                request.by(),
                begun.toString(),
                ended == null ? null : ended.toString(),
                shown);
    }

    /** The worst of its parts; it runs until all have ended. */
    private RunPart.State state() {
        if (ended == null) {
            return RunPart.State.RUNNING;
        }
        if (parts.values().stream().anyMatch(p -> p.state() == RunPart.State.FAILED)) {
            return RunPart.State.FAILED;
        }
        boolean stopped = parts.values().stream().anyMatch(p -> p.state() == RunPart.State.STOPPED);
        return stopped ? RunPart.State.STOPPED : RunPart.State.DONE;
    }
}
