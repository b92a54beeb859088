package io.understudy.node.container;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.ImageView;
import io.understudy.node.face.ImageView.PullState;
import io.understudy.node.face.RefusedException;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;

/** Reports and pulls a container service's image on both of its nodes. Thread-safe. */
public final class ContainerImages implements AutoCloseable {

    private static final PeerEndpoint<Request, Report> IMAGE =
            PeerEndpoint.nodeCall("/service/image", Request.class, Report.class);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(5);
    private static final Duration PULL_LIMIT = Duration.ofMinutes(30);
    private static final int PULL_THREADS = 2;
    private static final int QUEUED_PULLS = 32;

    /**
     * On the wire.
     *
     * @param pull the image to pull; null to ask only
     */
    record Request(String instance, String service, String pull) {}

    /**
     * On the wire.
     *
     * @param survey null until the node has checked the service
     * @param pull the node's latest pull for the service, or null
     */
    record Report(String node, ContainerSurvey survey, Pull pull) {
        boolean isPulling() {
            return pull != null && pull.state() == PullState.RUNNING;
        }
    }

    /** On the wire; {@code imageId} is set when it is done, and {@code problem} if it failed. */
    record Pull(String image, PullState state, String imageId, Phrase problem) {
        static Pull failed(String image, Phrase problem) {
            return new Pull(image, PullState.FAILED, null, problem);
        }
    }

    private final NodeName self;
    private final Children children;
    private final ContainerMonitor monitor;
    private final PeerClient client;
    private final Map<String, Pull> pulls = new ConcurrentHashMap<>();
    private final ExecutorService threads =
            Threads.shrinking("understudy-image-pull", PULL_THREADS, QUEUED_PULLS);

    /** Answers other nodes from now on. */
    public ContainerImages(
            NodeName self,
            Children children,
            ContainerMonitor monitor,
            PeerServer server,
            PeerClient client) {
        this.self = self;
        this.children = children;
        this.monitor = monitor;
        this.client = client;
        server.handle(IMAGE, request -> answer(request.body()));
    }

    /**
     * Returns the image and the latest pull on each node.
     *
     * @throws RefusedException if the other node does not answer
     */
    public ImageView view(InstanceConfiguration instance, String service) throws RefusedException {
        return PullOutcome.view(instance.name().value(), service, ask(instance, service, null));
    }

    /**
     * Starts pulling on both nodes and returns at once. A pull of the same image is joined.
     *
     * @throws RefusedException if the other node does not answer, or another image is being pulled
     */
    public ImageView pull(InstanceConfiguration instance, String service, String image)
            throws RefusedException {
        for (Report report : ask(instance, service, null)) {
            if (report.isPulling() && !report.pull().image().equals(image)) {
                throw new RefusedException(
                        ErrorCode.WRONG_STATE,
                        Phrase.of("container.pull-busy", report.node(), report.pull().image()),
                        Phrase.of("container.pull-busy.next"));
            }
        }
        return PullOutcome.view(instance.name().value(), service, ask(instance, service, image));
    }

    /** Returns the reports, the home node's first. This node acts only after the other has. */
    private List<Report> ask(InstanceConfiguration instance, String service, String pull)
            throws RefusedException {
        Request request = new Request(instance.name().value(), service, pull);
        NodeName peer = instance.peerOf(self);
        List<Report> reports = new ArrayList<>();
        if (!instance.alone()) {
            try {
                reports.add(client.ask(peer, IMAGE, request, CALL_LIMIT));
            } catch (IOException e) {
                throw new RefusedException(
                        ErrorCode.PEER_NOT_READY,
                        Phrase.of("container.peer-silent", peer, Trouble.describe(e).asClause()),
                        Phrase.of("container.peer-silent.next", peer));
            }
        }
        reports.add(instance.home().equals(self) ? 0 : reports.size(), answer(request));
        return reports;
    }

    /** Returns the reports of the nodes that answer, the home node's first. */
    List<Report> reports(InstanceConfiguration instance, String service) {
        Request request = new Request(instance.name().value(), service, null);
        return Stream.of(instance.home(), instance.backup())
                .distinct()
                .flatMap(
                        node ->
                                node.equals(self)
                                        ? Stream.of(answer(request))
                                        : client.tryAsk(node, IMAGE, request, CALL_LIMIT).stream())
                .toList();
    }

    private Report answer(Request request) {
        for (InstanceConfiguration instance : monitor.instances()) {
            for (ServiceConfiguration service : instance.services()) {
                if (instance.name().value().equals(request.instance())
                        && service.name().equals(request.service())
                        && service.container().isPresent()) {
                    String key = instance.name() + "/" + service.name();
                    if (request.pull() != null) {
                        begin(key, service.container().get(), request.pull());
                    }
                    // Read first: a pull is done only after the survey has its result.
                    Pull pull = pulls.get(key);
                    return new Report(
                            self.value(), monitor.survey(instance, service).orElse(null), pull);
                }
            }
        }
        return new Report(self.value(), null, null);
    }

    private synchronized void begin(String key, ContainerConfiguration container, String image) {
        if (pulls.containsKey(key) && pulls.get(key).state() == PullState.RUNNING) {
            return;
        }
        pulls.put(key, new Pull(image, PullState.RUNNING, null, null));
        ContainerEngine engine = ContainerEngine.of(container.runtime(), children, PULL_LIMIT);
        try {
            threads.execute(() -> pulls.put(key, fetch(engine, image)));
        } catch (RejectedExecutionException e) {
            pulls.put(key, Pull.failed(image, Phrase.of("host.stopping-or-overloaded")));
        }
    }

    private Pull fetch(ContainerEngine engine, String image) {
        try {
            engine.pull(image);
            Optional<ContainerEngine.Image> pulled = engine.image(image);
            if (pulled.isEmpty()) {
                throw new PhrasedIOException(
                        "container.no-image", image, engine.runtime().program());
            }
            monitor.refresh();
            return new Pull(image, PullState.DONE, pulled.get().id(), null);
        } catch (IOException | RuntimeException e) {
            return Pull.failed(image, Phrase.cause(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Pull.failed(image, Phrase.of("service.node-stopping"));
        }
    }

    /** Cancels the pulls. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
