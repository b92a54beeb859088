package io.understudy.core.peer;

import java.util.List;
import java.util.stream.Stream;

/**
 * Finds an MTU black hole in one direction of a path. Each round sends packets of {@link #sizes},
 * and {@link #after} takes the largest that the peer acknowledged. Sizes are bytes of an IP packet.
 *
 * <ol>
 *   <li>One acknowledged packet of the full MTU ends all suspicion.
 *   <li>A black hole is a sharp limit: in {@link #CONFIRMATIONS} rounds one size passes, and
 *       nothing larger does. Random loss, at any rate, does that in at most half of the answered
 *       rounds, and in a third if two larger sizes are sent.
 *   <li>A round without an answer proves nothing: the peer may be dead, or too old to answer.
 * </ol>
 *
 * @param mtu the largest packet that the sender believes to pass
 * @param passes the largest size that is taken to pass
 * @param step how much more is tried in this round
 * @param confirmed rounds in which {@code passes} was the largest size acknowledged
 * @param unanswered the latest rounds without any answer
 * @param limit the result: the largest size that passes a black hole; 0 if none is known
 */
public record MtuSearch(int mtu, int passes, int step, int confirmed, int unanswered, int limit) {

    /** The smallest probe, of about a heartbeat's size. */
    public static final int SMALLEST = 128;

    /** The largest probe: a jumbo frame. Larger ones could fill the heartbeat's receive buffer. */
    public static final int LARGEST = 9216;

    private static final int CONFIRMATIONS = 20;
    private static final int MAX_UNANSWERED = 10;

    /** Returns a search that suspects nothing. */
    public static MtuSearch of(int mtu) {
        int size = Math.max(SMALLEST, Math.min(mtu, LARGEST));
        return new MtuSearch(size, size, 0, 0, 0, 0);
    }

    /** Returns how much of a packet is headers: IP, and UDP or ICMP. */
    public static int headerBytes(boolean ipv6) {
        return ipv6 ? 48 : 28;
    }

    /** Returns the sizes to send, largest first, so that a full queue does not favour the small. */
    public List<Integer> sizes() {
        return Stream.of(mtu, passes + step, passes).distinct().toList();
    }

    /** Returns whether a result is near, so that the next round should follow soon. */
    public boolean isUrgent() {
        return passes < mtu && passes != limit && unanswered == 0;
    }

    /**
     * Returns the search after a round.
     *
     * @param largest the largest size that was acknowledged; 0 if none was
     */
    public MtuSearch after(int largest) {
        if (largest >= mtu) {
            return of(mtu);
        }
        if (largest > passes) {
            return new MtuSearch(mtu, largest, nextStep(largest), 0, 0, limit);
        }
        if (largest == passes) {
            int count = Math.min(confirmed + 1, CONFIRMATIONS);
            int found = count == CONFIRMATIONS ? passes : limit;
            return new MtuSearch(mtu, passes, nextStep(passes), count, 0, found);
        }
        if (passes < mtu && unanswered + 1 < MAX_UNANSWERED) {
            return new MtuSearch(mtu, passes, step, confirmed, unanswered + 1, limit);
        }
        return passes == SMALLEST
                ? of(mtu)
                : new MtuSearch(mtu, SMALLEST, widestStep(SMALLEST), 0, 0, limit);
    }

    /** A binary search that starts over at its end, and so makes up for lost probes. */
    private int nextStep(int from) {
        return step > 1 ? Math.min(step / 2, widestStep(from)) : widestStep(from);
    }

    private int widestStep(int from) {
        return Integer.highestOneBit(mtu - from - 1);
    }
}
