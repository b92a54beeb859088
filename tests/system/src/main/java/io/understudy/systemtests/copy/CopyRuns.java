package io.understudy.systemtests.copy;

import io.understudy.core.view.CopyRunView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.NodeApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Asks nodes for backups and restores, and waits for them. */
public final class CopyRuns {

    private final Cluster cluster;

    /**
     * @param cluster whose nodes are asked
     */
    public CopyRuns(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Begins a run as soon as the node takes it.
     *
     * @param kind BACKUP, RESTORE, DRILL or BACK
     * @param databases which ones; empty: all
     * @throws AssertionError with the node's words if it never will
     */
    public CopyRunView begin(String node, String kind, String instance, List<String> databases) {
        String names = databases.stream().map(d -> '"' + d + '"').collect(Collectors.joining(", "));
        String body = "{\"kind\": \"" + kind + "\", \"databases\": [" + names + "]}";
        AtomicReference<String> last = new AtomicReference<>("");
        return Await.value(
                kind + " of " + instance + " begins",
                Cluster.SETTLE,
                () -> last + cluster.describe(),
                () -> {
                    try {
                        NodeApi.Answer answer = cluster.node(node).copy(instance, body);
                        if (answer.isFinal()) {
                            throw new AssertionError("no " + kind + " begins: " + answer.body());
                        }
                        last.set(answer.toString());
                        return answer.status() == 202
                                ? Optional.of(NodeApi.copyRun(answer))
                                : Optional.empty();
                    } catch (IOException down) {
                        last.set(down.toString());
                        return Optional.empty();
                    }
                });
    }

    /**
     * Waits until a run is done: of a backup, restored and live on the standby.
     *
     * @throws AssertionError if it ends otherwise, or not within {@code limit}
     */
    public CopyRunView awaitDone(CopyRunView begun, Duration limit) {
        return awaitDone(begun, limit, seen -> {});
    }

    /** As {@link #awaitDone(CopyRunView, Duration)}, and tells what is seen at every look. */
    CopyRunView awaitDone(CopyRunView begun, Duration limit, Consumer<CopyRunView> seen) {
        AtomicReference<CopyRunView> last = new AtomicReference<>(begun);
        Await.until(
                "the run is done",
                limit,
                () -> last + cluster.describe(),
                () -> {
                    cluster.node(begun.node())
                            .copyRun(begun.instance(), begun.id())
                            .ifPresent(last::set);
                    seen.accept(last.get());
                    return !last.get().state().equals("RUNNING");
                });
        if (!last.get().state().equals("DONE")) {
            throw new AssertionError("the run is not done: " + last);
        }
        return last.get();
    }
}
