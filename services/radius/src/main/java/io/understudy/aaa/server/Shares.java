package io.understudy.aaa.server;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts packets of each address within a second, so that one cannot take the place of all. */
final class Shares {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final int most;
    private final Map<InetAddress, int[]> counts = new HashMap<>();
    private long began;

    /**
     * @param most packets of one address in a second
     */
    Shares(int most) {
        this.most = most;
    }

    boolean isWithin(InetAddress address, long nanos) {
        if (nanos - began >= SECOND) {
            counts.clear();
            began = nanos;
        }
        return ++counts.computeIfAbsent(address, a -> new int[1])[0] <= most;
    }
}
