package io.understudy.node.task;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.TasksView;
import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.core.view.TasksView.TaskView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Collects the tasks of all nodes. Waits a few seconds for each. */
public final class ClusterTasks implements Supplier<TasksView> {
    private static final PeerEndpoint<Void, TasksView> LIST =
            PeerEndpoint.nodeCall("/tasks", Void.class, TasksView.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final TaskScheduler scheduler;
    private final PeerClient client;
    private final Supplier<List<NodeName>> peers;

    public ClusterTasks(
            TaskScheduler scheduler,
            PeerServer server,
            PeerClient client,
            Supplier<List<NodeName>> peers) {
        this.scheduler = scheduler;
        this.client = client;
        this.peers = peers;
        server.handle(LIST, request -> new TasksView(scheduler.views(), List.of()));
    }

    @Override
    public TasksView get() {
        Set<TaskView> tasks =
                new TreeSet<>(
                        Comparator.comparing(TaskView::kind).thenComparing(ClusterTasks::subject));
        tasks.addAll(scheduler.views());
        List<String> unanswered = new ArrayList<>();
        for (NodeName peer : peers.get()) {
            client.tryAsk(peer, LIST, null, TIMEOUT)
                    .ifPresentOrElse(
                            theirs -> tasks.addAll(theirs.tasks()),
                            () -> unanswered.add(peer.value()));
        }
        return new TasksView(List.copyOf(tasks), unanswered);
    }

    /** Any node may start a rehearsal, but each has a content check of its own. */
    private static String subject(TaskView task) {
        return task.kind() == TaskKind.CONTENT_CHECK
                ? task.node()
                : Objects.toString(task.instance(), "");
    }
}
