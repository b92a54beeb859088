package io.understudy.cluster.heartbeat;

import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Pause;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the pauses of peers, which a virtual machine cannot measure itself. A process numbers its
 * beats, so after a silence the number shows whether it was cut off or has sent none. Used by the
 * heartbeat's thread.
 */
final class PeerPauses {

    /** A shorter silence costs no lease. */
    private static final int LEAST_INTERVALS = 3;

    private final long interval;
    private final Map<NodeName, Heard> latest = new HashMap<>();
    private final Map<NodeName, Gap> gaps = new HashMap<>();

    private record Heard(long boot, long counter, long at) {}

    /** A silence that has ended, and is not judged yet. */
    private record Gap(Heard before, long end) {}

    PeerPauses(Duration interval) {
        this.interval = interval.toNanos();
    }

    /**
     * Takes a beat, and returns the pause that it shows.
     *
     * @param receivers to how many members the peer beats
     */
    Optional<Pause> heard(NodeName peer, long boot, long counter, int receivers, long now) {
        Heard beat = new Heard(boot, counter, now);
        Heard before = latest.put(peer, beat);
        if (before == null || before.boot() != boot) {
            gaps.remove(peer);
            return Optional.empty();
        }
        Gap gap = gaps.get(peer);
        Optional<Pause> pause = Optional.empty();
        // Beats that were held up on their way come first, in a burst and without a hole.
        if (gap != null && now - gap.end() >= interval / 2) {
            gaps.remove(peer);
            pause = judge(peer, gap, beat, receivers);
        }
        if (now - before.at() >= LEAST_INTERVALS * interval) {
            gaps.put(peer, new Gap(before, now));
        }
        return pause;
    }

    private Optional<Pause> judge(NodeName peer, Gap gap, Heard beat, int receivers) {
        Heard before = gap.before();
        long running = (beat.counter() - before.counter()) * interval / receivers;
        long silence = gap.end() - before.at();
        return running < beat.at() - before.at() - silence / 3
                ? Optional.of(new Pause(peer, new Moment(before.at()), Duration.ofNanos(silence)))
                : Optional.empty();
    }
}
