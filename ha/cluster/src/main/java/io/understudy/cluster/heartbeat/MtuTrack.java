package io.understudy.cluster.heartbeat;

import io.understudy.core.node.NodeName;
import io.understudy.core.peer.BlackHole;
import io.understudy.core.peer.MtuSearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The MTU probes on one path to a peer. Only {@link #found} is for other threads. */
final class MtuTrack {

    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration URGENT_ROUND = Duration.ofMillis(250);
    private static final int RESPONSE_TIMES_PER_ROUND = 4;
    private static final Duration ANSWER_LIFETIME = Duration.ofSeconds(30);

    private final NodeName self;
    private final NodeName peer;
    private MtuSearch search;
    private long round;
    private long sentAt;
    private int largest;
    private MtuProbe answer;
    private long answeredAt;
    private volatile List<BlackHole> found = List.of();

    MtuTrack(NodeName self, NodeName peer, int mtu) {
        this.self = self;
        this.peer = peer;
        this.search = MtuSearch.of(mtu);
    }

    MtuSearch search() {
        return search;
    }

    /** Forgets all that was measured. */
    void restart(int mtu) {
        search = MtuSearch.of(mtu);
        round = 0;
        answer = null;
        found = List.of();
    }

    boolean isDue(Duration responseTime, long now) {
        long waited = now - sentAt;
        return round == 0
                || waited >= (search.isUrgent() ? URGENT_ROUND : ROUND).toNanos()
                        && waited >= RESPONSE_TIMES_PER_ROUND * responseTime.toNanos();
    }

    /** Ends the round under way, if any, and begins the next. */
    void begin(long next, long now) {
        if (round != 0) {
            search = search.after(largest);
        }
        round = next;
        sentAt = now;
        largest = 0;
        List<BlackHole> holes = new ArrayList<>();
        if (answer != null && now - answeredAt < ANSWER_LIFETIME.toNanos()) {
            holes.add(new BlackHole(self, peer, search.limit(), search.mtu(), answer.mtu()));
            holes.add(new BlackHole(peer, self, answer.limit(), answer.mtu(), search.mtu()));
        }
        found = holes.stream().filter(hole -> hole.limit() != 0).toList();
    }

    /** Takes an answer, unless it is late or replayed. */
    void answered(MtuProbe probe, long now) {
        if (probe.round() == round) {
            largest = Math.max(largest, probe.size());
            answer = probe;
            answeredAt = now;
        }
    }

    /** Returns the black holes of both directions. */
    List<BlackHole> found() {
        return found;
    }
}
