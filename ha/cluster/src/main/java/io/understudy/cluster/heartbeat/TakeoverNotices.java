package io.understudy.cluster.heartbeat;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerException;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Tells a silent peer's guard in which epochs this node serves, until the guard has answered. A
 * virtual machine that was paused with all its clocks has no other way to know that its leases are
 * over. The nodes' TLS rules out forged and replayed notices. Thread-safe; nothing blocks.
 */
public final class TakeoverNotices {

    /** Has a node's guard end its leases of earlier epochs. A guard of 1.1 does not know it. */
    public static final PeerEndpoint<Notice, Void> SUPERSEDE =
            PeerEndpoint.call("/guard/supersede", Notice.class, Void.class);

    private static final Duration LIMIT = Duration.ofSeconds(3);

    private final PeerClient client;
    private final int guardPort;
    private final Map<NodeName, Notice> answered = new ConcurrentHashMap<>();
    private final Set<Attempt> underWay = ConcurrentHashMap.newKeySet();
    private volatile Function<NodeName, Map<InstanceName, Epoch>> tenures = peer -> Map.of();

    /** The sender's epoch, by instance. */
    public record Notice(Map<String, Long> epochs) {

        /** Returns the notice of these tenures. */
        public static Notice of(Map<InstanceName, Epoch> tenures) {
            Map<String, Long> epochs = new HashMap<>();
            tenures.forEach((instance, epoch) -> epochs.put(instance.value(), epoch.value()));
            return new Notice(epochs);
        }

        /** The reverse of {@link #of}. */
        public Map<InstanceName, Epoch> tenures() {
            Map<InstanceName, Epoch> tenures = new HashMap<>();
            epochs.forEach((name, epoch) -> tenures.put(InstanceName.of(name), new Epoch(epoch)));
            return tenures;
        }
    }

    /** An attempt at a silent host waits a second for nothing, and must not hold up the next. */
    private record Attempt(NodeName peer, boolean hostAnswers) {}

    TakeoverNotices(PeerClient client, int guardPort) {
        this.client = client;
        this.guardPort = guardPort;
    }

    /** Names the tenures that a peer is told of; must not block. None until this is called. */
    public void announce(Function<NodeName, Map<InstanceName, Epoch>> source) {
        tenures = source;
    }

    /** Sends the notice, unless the guard has it or the same attempt is under way. */
    void send(NodeName peer, boolean hostAnswers) {
        if (!hostAnswers) {
            // It may return from a snapshot of its memory, which lacks the notice.
            answered.remove(peer);
        }
        Notice notice = Notice.of(tenures.apply(peer));
        Attempt attempt = new Attempt(peer, hostAnswers);
        if (notice.epochs().isEmpty()
                || notice.equals(answered.get(peer))
                || !underWay.add(attempt)) {
            return;
        }
        client.callOnNewConnection(peer, guardPort, SUPERSEDE, notice, LIMIT)
                .whenComplete(
                        (nothing, error) -> {
                            if (error == null || isUnknownThere(error)) {
                                answered.put(peer, notice);
                            }
                            underWay.remove(attempt);
                        });
    }

    private static boolean isUnknownThere(Throwable error) {
        return error.getCause() instanceof PeerException e && e.kind() == PeerException.Kind.FAILED;
    }
}
