package io.understudy.host.port;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.instance.InstanceName;
import io.understudy.host.address.AddressMoves;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Resets the connections to addresses that have just left this host, until their clients have
 * learned where they are. A new connection gets no answer, and is tried again after a second (RFC
 * 6298, section 2), unless its instance has {@code during-move: refuse}.
 */
final class LeftAddresses implements AddressMoves {

    private static final System.Logger LOG = System.getLogger(LeftAddresses.class.getName());

    /** Longer than a lease and a move, and than the first announcements from the other host. */
    private static final long LASTS = TimeUnit.SECONDS.toNanos(3);

    private static final long MILLI = 1_000_000;

    /** Reserved for documentation (RFC 5737). */
    private static final IpAddress NOBODY = IpAddress.parse("192.0.2.0").orElseThrow();

    private final PortKernel kernel;
    private final LongSupplier nanos;
    private final Map<IpAddress, Long> until = new HashMap<>();
    private final Map<InstanceName, List<IpAddress>> refusing = new HashMap<>();
    private boolean supported = true;
    private boolean due;
    private boolean complained;

    LeftAddresses(PortKernel kernel, LongSupplier nanos) {
        this.kernel = kernel;
        this.nanos = nanos;
    }

    /**
     * Tries the rule once, so that no move waits for a kernel that cannot have it: {@code reject}
     * at prerouting needs Linux 5.9. The trial rule matches no packet.
     */
    void probe() {
        try {
            kernel.refuse(Map.of(), Set.of());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "this process cannot use nf_tables", e);
            return;
        }
        try {
            kernel.refuse(Map.of(NOBODY, 1L), Set.of());
            kernel.refuse(Map.of(), Set.of());
        } catch (IOException e) {
            supported = false;
            LOG.log(
                    System.Logger.Level.INFO,
                    "this kernel cannot reject connections to an address that has just moved away"
                            + " (Linux 5.9 can), so such a client retries a second later: {0}",
                    e.getMessage());
        }
    }

    @Override
    public void left(VirtualAddress address) {
        if (!supported) {
            return;
        }
        until.put(address.address(), nanos.getAsLong() + LASTS);
        due = true;
    }

    /** Tells the kernel of what has left since it was told last. */
    void tick() {
        if (due) {
            tell();
        }
    }

    @Override
    public void comes(VirtualAddress address) {
        Long end = until.remove(address.address());
        // When the time is over the kernel has forgotten it, and asking would only delay it.
        if (end != null && end - nanos.getAsLong() > 0) {
            tell();
        }
    }

    private void tell() {
        due = false;
        long now = nanos.getAsLong();
        until.values().removeIf(end -> end - now < MILLI);
        Map<IpAddress, Long> millis = new HashMap<>();
        until.forEach((address, end) -> millis.put(address, (end - now) / MILLI));
        try {
            kernel.refuse(
                    millis,
                    refusing.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        } catch (IOException e) {
            System.Logger.Level level =
                    complained ? System.Logger.Level.DEBUG : System.Logger.Level.INFO;
            complained = true;
            LOG.log(
                    level,
                    "the kernel does not refuse connections to addresses that have left; their"
                            + " clients may wait a second longer, and those of an address that"
                            + " comes back at once may be refused for three: {0}",
                    e.getMessage());
        }
    }

    /** Ends it for all that have left. */
    void close() {
        if (!until.isEmpty()) {
            until.clear();
            tell();
        }
    }

    void refuseNew(InstanceName instance, List<IpAddress> addresses) {
        if (addresses.isEmpty()) {
            refusing.remove(instance);
        } else {
            refusing.put(instance, addresses);
        }
    }
}
