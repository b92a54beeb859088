package io.understudy.cluster.casting;

import io.understudy.cluster.heartbeat.HeartbeatListener;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.casting.OrderResult;
import io.understudy.core.casting.Transition;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.PeerFacts;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The casting vote of this node. Idle in a cluster with three voters. Thread-safe. */
public final class CastingService implements AutoCloseable {

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(3);

    private final Path data;
    private final Peering peering;
    private final LeaseVotes leases;
    private final List<Consumer<Transition>> listeners = new CopyOnWriteArrayList<>();
    private final List<SplitListener> splitListeners = new CopyOnWriteArrayList<>();
    private volatile Optional<CastingLoop> loop = Optional.empty();

    /** Registers the peer handlers, which refuse all calls until {@link #start}. */
    public CastingService(Path data, Peering peering, LeaseVotes leases) {
        this.data = data;
        this.peering = peering;
        this.leases = leases;
        Phrase idle = Phrase.of("peer.no-casting-vote");
        peering.server()
                .handle(
                        CastingLoop.STATUS,
                        request ->
                                loop.orElseThrow(() -> new PeerRefusal(idle))
                                        .polled(request.body()));
        peering.server()
                .handle(
                        CastingLoop.ARM,
                        request -> {
                            loop.orElseThrow(() -> new PeerRefusal(idle)).arm(request.body());
                            return null;
                        });
        peering.server()
                .handleChannel(
                        RegisterTransfer.CHANNEL,
                        channel ->
                                loop.orElseThrow(() -> new PhrasedIOException(idle))
                                        .sendRegisters(channel));
        peering.heartbeat()
                .listen(
                        new HeartbeatListener() {
                            @Override
                            public void contactChanged(PeerFacts facts) {
                                loop.ifPresent(CastingLoop::hurry);
                            }
                        });
    }

    /**
     * Starts the casting vote between the two voters of {@code node}.
     *
     * @throws IOException if the record cannot be read
     */
    public void start(NodeConfiguration node, CastingHost host) throws IOException {
        NodeName peer = node.voters().get(1 - node.voters().indexOf(node.name()));
        RegisterTransfer transfer =
                new RegisterTransfer(node.name(), peer, peering, leases, splitListeners);
        CastingFile file = CastingFile.open(data);
        try {
            CastingLoop started =
                    new CastingLoop(
                            node,
                            host,
                            file,
                            transfer,
                            transition ->
                                    listeners.forEach(listener -> listener.accept(transition)));
            started.start();
            loop = Optional.of(started);
        } catch (IOException e) {
            host.arbitration().close();
            file.close();
            throw e;
        }
    }

    /** Returns the present state; empty in a cluster with three voters. */
    public Optional<CastingState> state() {
        return loop.map(CastingLoop::state);
    }

    /** Returns why clients reach only the other node, if that is so. Does not block. */
    public Optional<Phrase> whyUnreachable() {
        return loop.filter(CastingLoop::isUnreachable)
                .map(running -> Phrase.of("heard.unreachable", peering.node().name()));
    }

    /** Takes the vote because an operator has declared the other node off. Blocks up to 5 s. */
    public OrderResult order() {
        return loop.map(CastingLoop::order).orElse(OrderResult.FAILED);
    }

    /**
     * Returns whether a database here may follow the other node's. It may not while it could hold
     * the writes of an unsettled split; this waits a few seconds for that to end.
     */
    public boolean mayFollowPeer() {
        return loop.map(running -> running.mayFollowPeer(SETTLE_TIMEOUT)).orElse(true);
    }

    /** Adds a listener that is called after each transition. It must not block. */
    public void listen(Consumer<Transition> listener) {
        listeners.add(listener);
    }

    /** Adds a listener for splits; call this before {@link #start}. */
    public void onSplit(SplitListener listener) {
        splitListeners.add(listener);
    }

    /** Stops without giving the vote, and leaves this member without a majority. */
    public void stop() throws IOException {
        Optional<CastingLoop> running = loop;
        loop = Optional.empty();
        if (running.isPresent()) {
            running.get().close();
        }
    }

    /** Gives the vote to the other node if it answers, then stops. */
    @Override
    public void close() throws IOException {
        loop.ifPresent(
                running -> {
                    peering.events().flush();
                    running.give();
                });
        stop();
    }
}
