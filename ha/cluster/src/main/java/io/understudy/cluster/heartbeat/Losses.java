package io.understudy.cluster.heartbeat;

import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Loss;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * How each peer was lost, by what its host answers: a port that refuses, one that accepts, and one
 * that says nothing are three different facts. Any thread.
 */
final class Losses {

    /** A server that is started again opens its port some time before it is heard. */
    private static final long START_NANOS = 120_000_000_000L;

    /** One answer that is late or lost does not mean that a host is off. */
    private static final long SILENT_NANOS = 2_000_000_000L;

    private final LongSupplier nanoTime;
    private final Map<NodeName, Found> found = new HashMap<>();

    /**
     * The state of one peer, as far as it is known.
     *
     * @param startedAt since when its server is being started again; null: it is not
     * @param answeredAt when its host answered anything last
     */
    private record Found(Loss loss, Long startedAt, long answeredAt) {}

    Losses(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized Optional<Loss> of(NodeName peer) {
        Found now = found.get(peer);
        if (now == null) {
            return Optional.empty();
        }
        boolean late =
                now.startedAt() != null && nanoTime.getAsLong() - now.startedAt() > START_NANOS;
        return Optional.of(late ? Loss.LATE : now.loss());
    }

    synchronized void forget(NodeName peer) {
        found.remove(peer);
    }

    /** The member has ended, and no guard lives that would start it again. */
    synchronized void ended(NodeName peer) {
        found.put(peer, new Found(Loss.ENDED, null, nanoTime.getAsLong()));
    }

    /** The member has ended, and its guard lives: it is being started again. */
    synchronized void guarded(NodeName peer, boolean hung) {
        long now = nanoTime.getAsLong();
        Found before = found.get(peer);
        boolean starting = before != null && before.startedAt() != null;
        // The guard forgets that the server hung as soon as it has started another one.
        boolean didHang = hung || starting && before.loss() == Loss.HUNG;
        found.put(
                peer,
                new Found(
                        didHang ? Loss.HUNG : Loss.RESTARTING,
                        starting ? before.startedAt() : Long.valueOf(now),
                        now));
    }

    /** A process listens and is not heard: it hangs, or was started a moment ago. */
    synchronized void accepted(NodeName peer) {
        long now = nanoTime.getAsLong();
        Found before = found.get(peer);
        if (before != null && before.startedAt() != null) {
            found.put(peer, new Found(before.loss(), before.startedAt(), now));
        } else if (before != null && before.loss() == Loss.ENDED) {
            found.put(peer, new Found(Loss.RESTARTING, now, now));
        } else {
            found.put(peer, new Found(Loss.HANGING, null, now));
        }
    }

    /** Its host says nothing: what was under way there is so no more. */
    synchronized void silent(NodeName peer) {
        long now = nanoTime.getAsLong();
        long answered = found.containsKey(peer) ? found.get(peer).answeredAt() : now - SILENT_NANOS;
        if (now - answered >= SILENT_NANOS) {
            found.put(peer, new Found(Loss.SILENT, null, answered));
        }
    }
}
