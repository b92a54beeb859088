package io.understudy.host.port;

import io.understudy.core.config.address.IpAddress;
import io.understudy.host.address.AddressGate;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The gate for addresses: tells the kernel each deadline that has moved, all in one go. A deadline
 * so far ahead that the address's lifetime ends before it is not told. Where the kernel refuses it,
 * {@link #problem} says so, and it is tried again.
 *
 * <p>For one thread at a time, but {@link #problem}, which any may ask.
 */
public final class LeasedAddresses implements AddressGate, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(LeasedAddresses.class.getName());
    private static final long TRY_AGAIN = TimeUnit.SECONDS.toNanos(5);
    private static final long MILLI = 1_000_000;

    private final GateKernel kernel;
    private final LongSupplier nanos;
    private final Map<IpAddress, Long> told = new HashMap<>();
    private final Set<IpAddress> free = new HashSet<>();
    private boolean made;
    private boolean complained;
    private long tryAt;
    private volatile String problem;

    /**
     * @param problem why a trial of the kernel failed; empty if it did not
     */
    LeasedAddresses(GateKernel kernel, String problem, LongSupplier nanos) {
        this.kernel = kernel;
        this.problem = problem;
        this.nanos = nanos;
        this.tryAt = nanos.getAsLong();
    }

    /** Returns why this host ends addresses by whole seconds only; empty if it has the gate. */
    public String problem() {
        return problem;
    }

    @Override
    public void gone(IpAddress address) {
        if (told.remove(address) != null) {
            free.add(address);
        }
    }

    @Override
    public void keep(Map<IpAddress, Long> until) {
        long now = nanos.getAsLong();
        Map<IpAddress, Long> moved = new HashMap<>();
        until.forEach(
                (address, end) -> {
                    if (end - now > GateKernel.LINGERS.toNanos()) {
                        gone(address);
                    } else if (!end.equals(told.get(address))) {
                        moved.put(address, end);
                        free.remove(address);
                    }
                });
        if ((moved.isEmpty() && free.isEmpty()) || now - tryAt < 0) {
            return;
        }
        try {
            tell(moved, until);
            problem = "";
            complained = false;
        } catch (IOException e) {
            tryAt = now + TRY_AGAIN;
            complain(e);
        }
        free.clear();
    }

    private void tell(Map<IpAddress, Long> moved, Map<IpAddress, Long> all) throws IOException {
        try {
            pass(moved);
        } catch (IOException e) {
            // The gate goes if it cannot be renewed: it would silence addresses whose leases hold.
            LOG.log(System.Logger.Level.DEBUG, "the packet filter is recreated", e);
            Map<IpAddress, Long> again = new HashMap<>(all);
            again.keySet().removeIf(a -> !told.containsKey(a) && !moved.containsKey(a));
            told.clear();
            kernel.clear();
            pass(again);
        }
    }

    private void pass(Map<IpAddress, Long> until) throws IOException {
        made = true;
        long now = nanos.getAsLong();
        Map<IpAddress, Long> millis = new HashMap<>();
        until.forEach((address, end) -> millis.put(address, Math.max(1, (end - now) / MILLI)));
        kernel.pass(millis, free);
        told.putAll(until);
    }

    private void complain(IOException e) {
        problem = String.valueOf(e.getMessage());
        // One of the two tables may have been made.
        clear();
        if (!complained) {
            complained = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the kernel ends addresses by whole seconds only: {0}; to the millisecond it"
                            + " needs CAP_NET_ADMIN and nf_tables with the families inet and arp",
                    problem);
        }
    }

    private void clear() {
        try {
            if (made) {
                kernel.clear();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the gate stays; its elements end by themselves", e);
        }
        made = false;
    }

    /** Removes the gate, unless an address could not be taken away: that one falls silent. */
    @Override
    public void close() {
        if (told.isEmpty()) {
            clear();
        }
        kernel.close();
    }
}
