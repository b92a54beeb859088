package io.understudy.backup.cold;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopyRunView;
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The standby's side of a last copy: restores its sets where that is not automatic, and remembers
 * that the takeover which follows loses nothing.
 */
final class LastCopyReceiver {

    static final PeerEndpoint<Request, Response> RESTORE =
            PeerEndpoint.call("/copies/last", Request.class, Response.class);

    /** A takeover within this time after a last copy belongs to the same move. */
    private static final Duration TAKEOVER_WITHIN = Duration.ofMinutes(10);

    /** On the wire: the set of each database. Repeated until all parts have ended. */
    record Request(InstanceName instance, Map<String, String> sets) {}

    /** On the wire: the state of each restore. */
    record Response(List<CopyRunView.Part> parts) {}

    private record Completed(Map<String, String> sets, long at) {}

    private final NodeAccess node;
    private final RunScheduler scheduler;
    private final LiveRecord record;
    private final Map<InstanceName, Completed> completed = new ConcurrentHashMap<>();

    LastCopyReceiver(NodeAccess node, RunScheduler scheduler, LiveRecord record) {
        this.node = node;
        this.scheduler = scheduler;
        this.record = record;
        node.server().handle(RESTORE, request -> restore(request.body()));
    }

    synchronized Response restore(Request request) throws IOException {
        List<CopyRunView.Part> parts = new ArrayList<>();
        for (Map.Entry<String, String> set : request.sets().entrySet()) {
            parts.add(restore(request.instance(), set.getKey(), set.getValue()).view());
        }
        if (parts.stream().allMatch(part -> part.state().equals(RunPart.State.DONE.name()))) {
            completed.put(
                    request.instance(), new Completed(request.sets(), node.nanos().getAsLong()));
        }
        return new Response(parts);
    }

    private RunPart restore(InstanceName instance, String database, String set) throws IOException {
        LiveRecord.Live live = record.of(instance, database);
        if (set.equals(live.set()) && !live.swapping()) {
            RunPart done = new RunPart(database, node.node().name(), node.nanos());
            done.done();
            return done;
        }
        Optional<RunPart> begun =
                scheduler.runs().of(instance).stream()
                        .filter(run -> run.request().kind() == CopyRequest.Kind.RESTORE)
                        .flatMap(run -> run.part(database).stream())
                        .filter(part -> part.set().equals(Optional.of(set)))
                        .findFirst();
        if (begun.isPresent()) {
            return begun.get();
        }
        List<String> databases = List.of(database);
        CopyRequest request =
                new CopyRequest(
                        CopyRequest.Kind.RESTORE,
                        instance,
                        databases,
                        Optional.of(set),
                        false,
                        Run.MOVE);
        Run run = Run.begin(node, request, databases);
        scheduler.begin(run);
        return run.part(database).orElseThrow();
    }

    /** Returns whether a database has just received a last copy, and so is not behind. */
    boolean isCurrent(InstanceName instance, String database) {
        Completed last = completed.get(instance);
        return last != null
                && last.sets().containsKey(database)
                && node.nanos().getAsLong() - last.at() < TAKEOVER_WITHIN.toNanos();
    }

    /** This node serves now: the last copy says nothing about its next takeover. */
    void forget(InstanceName instance) {
        completed.remove(instance);
    }
}
