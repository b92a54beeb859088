package io.understudy.access.audit;

import io.understudy.access.api.AuditLog;
import io.understudy.access.audit.model.AuditRecord;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.cluster.log.PendingAudit;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes the audit records of this node and searches those of all nodes. */
public final class AuditTrail implements AuditLog, AutoCloseable {

    /** How often buffered refusals are written. */
    public static final Duration FLUSH_INTERVAL = Duration.ofMinutes(1);

    private static final System.Logger LOG = System.getLogger(AuditTrail.class.getName());
    private static final PeerEndpoint<AuditSearch, Found> SEARCH =
            PeerEndpoint.call("/audit", AuditSearch.class, Found.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** Further distinct refusals in a minute are merged, so that clients cannot fill the disk. */
    private static final int MAX_KINDS = 20;

    private final Path data;
    private final AuditFiles files;
    private final RestoredAuditLogs restored;
    private final PeerClient client;
    private final Supplier<List<NodeName>> nodes;
    private final BiConsumer<String, Map<String, String>> events;
    private final Clock wall;
    private final Map<Deed, Refusals> refusals = new LinkedHashMap<>();
    private volatile boolean failing;

    /** The first occurrence and the count of one kind of refusal. */
    private record Refusals(Instant first, int times) {}

    /** The response to a peer's search. */
    record Found(List<AuditRecord> records) {}

    /**
     * Creates the log and starts answering searches from other nodes.
     *
     * @param member this node
     * @param directory directly in the data directory
     * @param nodes the other members, without witnesses
     * @param events writes an alarm event from code and details
     */
    public AuditTrail(
            NodeName member,
            Path directory,
            PeerServer server,
            PeerClient client,
            Supplier<List<NodeName>> nodes,
            Clock wall,
            BiConsumer<String, Map<String, String>> events) {
        this.data = directory.toAbsolutePath().getParent();
        this.files = new AuditFiles(member.value(), directory, wall);
        this.restored = new RestoredAuditLogs(directory.resolve("restored"), wall);
        this.wall = wall;
        this.client = client;
        this.nodes = nodes;
        this.events = events;
        server.handle(SEARCH, request -> new Found(own(request.body())));
    }

    @Override
    public void requireWritable() throws RefusedException {
        try {
            files.check();
        } catch (IOException e) {
            throw new RefusedException(ErrorCode.NO_AUDIT, Phrase.of("no-record-can-be", e));
        }
    }

    @Override
    public void done(Deed deed) {
        write(deed, wall.instant(), 1);
    }

    private void write(Deed deed, Instant at, int times) {
        try {
            files.add(deed, at, times);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                failing = true;
                LOG.log(System.Logger.Level.ERROR, "the audit log cannot be written", e);
                events.accept("AUDIT_FAILED", Map.of("why", String.valueOf(e.getMessage())));
            }
        }
    }

    @Override
    public void refused(Deed deed) {
        synchronized (refusals) {
            Deed kind =
                    refusals.containsKey(deed) || refusals.size() < MAX_KINDS
                            ? deed
                            : new Deed("-", "-", "-", "-", "-", "", "", "REFUSED", "");
            refusals.merge(
                    kind,
                    new Refusals(wall.instant(), 1),
                    (before, one) -> new Refusals(before.first(), before.times() + 1));
        }
    }

    /** Returns a fault from a failed write until a trial write succeeds. May block on the disk. */
    public List<Fault> faults(NodeName node) {
        try {
            if (failing) {
                files.check();
                failing = false;
            }
            return List.of();
        } catch (IOException e) {
            return List.of(
                    Fault.of("AUDIT_FAILED", Severity.ALARM, node, data, Phrase.cause(e).asClause())
                            .onNode(node.value()));
        }
    }

    /** Writes the buffered refusals, and what commands did without the node. Blocks on the disk. */
    public void flush() {
        Map<Deed, Refusals> last;
        synchronized (refusals) {
            last = new LinkedHashMap<>(refusals);
            refusals.clear();
        }
        last.forEach((deed, kind) -> write(deed, kind.first(), kind.times()));
        try {
            PendingAudit.drain(data, this::addPending);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "audit records in " + data + " must wait", e);
        }
    }

    /** The log is in order of storage, so the comment has the command's own time. */
    private void addPending(PendingAudit one) throws IOException {
        files.add(
                new Deed(
                        one.who(),
                        "-",
                        "-",
                        "member.change",
                        one.command(),
                        "",
                        "",
                        one.outcome(),
                        one.time().toString()),
                wall.instant(),
                1);
    }

    /** Writes the buffered refusals. */
    @Override
    public void close() {
        flush();
    }

    private List<AuditRecord> own(AuditSearch wanted) {
        flush();
        try {
            return Stream.concat(files.search(wanted).stream(), restored.search(wanted).stream())
                    .sorted(AuditRecord.NEWEST_FIRST)
                    .limit(wanted.limit())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("The records of this member cannot be read.", e);
        }
    }

    @Override
    public Page search(AuditSearch wanted) {
        Map<NodeName, CompletionStage<Found>> asked = new LinkedHashMap<>();
        nodes.get().forEach(n -> asked.put(n, client.call(n, SEARCH, wanted, LIMIT)));
        List<AuditRecord> all = new ArrayList<>(own(wanted));
        List<String> silent = new ArrayList<>();
        asked.forEach(
                (name, answer) ->
                        PeerClient.answered(name, answer, LIMIT)
                                .ifPresentOrElse(
                                        found -> all.addAll(found.records()),
                                        () -> silent.add(name.value())));
        all.sort(AuditRecord.NEWEST_FIRST);
        boolean more = all.size() >= wanted.limit();
        List<AuditRecord> page = List.copyOf(all.subList(0, Math.min(all.size(), wanted.limit())));
        return new Page(page, more ? page.get(page.size() - 1).place() : "", silent);
    }
}
