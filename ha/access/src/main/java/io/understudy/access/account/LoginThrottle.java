package io.understudy.access.account;

import io.understudy.core.config.address.IpAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Throttles repeated login attempts with exponential backoff, up to {@link #LONGEST}. Accounts are
 * never locked.
 */
public final class LoginThrottle {

    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final Duration FORGOTTEN = Duration.ofHours(1);

    /** Maximum tracked clients; the least recently seen is evicted. */
    private static final int MOST = 4096;

    private static final int IPV6_PREFIX_BYTES = 8;

    private final int free;
    private final LongSupplier nanos;
    private final Map<String, Tries> all = new LinkedHashMap<>();

    private record Tries(int number, long last, long notBefore) {}

    /**
     * @param free the number of attempts without delay
     */
    public LoginThrottle(int free, LongSupplier nanos) {
        this.free = free;
        this.nanos = nanos;
    }

    /** Reduces an IPv6 address to its /64 prefix, because one client controls all of it. */
    public static String network(String address) {
        return IpAddress.parse(address.replaceFirst("%.*", ""))
                .filter(IpAddress::isV6)
                .map(ip -> Arrays.toString(Arrays.copyOf(ip.bytes(), IPV6_PREFIX_BYTES)))
                .orElse(address);
    }

    /**
     * Counts an attempt as failed until {@link #reset} is called.
     *
     * @return zero, or the remaining delay, in which case the attempt is not counted
     */
    public synchronized Duration attempt(String who) {
        long now = nanos.getAsLong();
        Tries before = all.remove(who);
        if (before == null || now - before.last() > FORGOTTEN.toNanos()) {
            before = new Tries(0, now, now);
        }
        boolean early = before.notBefore() - now > 0;
        Tries after =
                early
                        ? before
                        : new Tries(
                                before.number() + 1,
                                now,
                                now + waitAfter(before.number() + 1).toNanos());
        forgetOldest();
        all.put(who, after);
        return early ? Duration.ofNanos(before.notBefore() - now) : Duration.ZERO;
    }

    /** Withdraws the last attempt because the password could not be checked. */
    public synchronized void withdraw(String who) {
        all.computeIfPresent(
                who, (same, tries) -> new Tries(tries.number() - 1, tries.last(), tries.last()));
    }

    /** Resets the count after a successful login. */
    public synchronized void reset(String who) {
        all.remove(who);
    }

    private Duration waitAfter(int number) {
        if (number < free) {
            return Duration.ZERO;
        }
        Duration wait = Duration.ofSeconds(1L << Math.min(number - free, 20));
        return wait.compareTo(LONGEST) < 0 ? wait : LONGEST;
    }

    private void forgetOldest() {
        Iterator<String> oldest = all.keySet().iterator();
        while (all.size() >= MOST) {
            oldest.next();
            oldest.remove();
        }
    }
}
