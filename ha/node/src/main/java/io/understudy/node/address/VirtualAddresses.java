package io.understudy.node.address;

import io.understudy.core.address.Arrival;
import io.understudy.core.address.Confirmation;
import io.understudy.core.address.Rivalry;
import io.understudy.core.address.WireReport.Rival;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import io.understudy.core.view.ClusterView;
import io.understudy.host.child.GuardLink;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The addresses of one instance on this node. The guard has them come and go; they are here when
 * the kernel says so. Used by one thread at a time, but where said.
 */
public final class VirtualAddresses {

    private static final int NET_ADMIN = 12;
    private static final long LOOK = 2_000_000L;
    private static final long PLACE_MILLIS = 50;

    /** For coming, and for going. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** The guard restores a deleted address within a second; after this long it has failed to. */
    static final Duration MISSING_LIMIT = Duration.ofSeconds(5);

    private final InstanceName instance;
    private final NodeName self;
    private final GuardLink guard;
    private final LongSupplier nanos;
    private volatile Optional<Moment> hereSince = Optional.empty();
    private final Runnable came;
    private final Supplier<InstanceConfiguration> configured;
    private boolean taken;
    private OptionalLong missingSince = OptionalLong.empty();
    private final Map<VirtualAddress, Arrival> here = new ConcurrentHashMap<>();

    /** Where they are, or are to come: an interface is chosen when they are about to. */
    private volatile Map<IpAddress, VirtualAddress> placed = Map.of();

    /**
     * @param came run when they have come; must not block
     * @param configured the instance as it is configured now
     */
    public VirtualAddresses(
            InstanceName instance,
            NodeName self,
            GuardLink guard,
            LongSupplier nanos,
            Runnable came,
            Supplier<InstanceConfiguration> configured) {
        this.instance = instance;
        this.self = self;
        this.guard = guard;
        this.nanos = nanos;
        this.came = came;
        this.configured = configured;
    }

    /** Returns the addresses that are installed, and what is known of each. Any thread. */
    public Map<VirtualAddress, Arrival> here() {
        return Map.copyOf(here);
    }

    /**
     * Returns when the last of the addresses was confirmed; empty: not all are, or none is here.
     */
    public Optional<Moment> confirmed() {
        List<Optional<Moment>> all = here.values().stream().map(Arrival::confirmed).toList();
        return all.stream().allMatch(Optional::isPresent)
                ? all.stream().flatMap(Optional::stream).max(Comparator.naturalOrder())
                : Optional.empty();
    }

    /** Notes what became known of an address, if it is still here by the same arrival. */
    public boolean found(VirtualAddress address, Arrival before, Arrival after) {
        return here.replace(address, before, after);
    }

    /** Returns the addresses that are installed, for people. Any thread. */
    public List<ClusterView.Address> views() {
        Moment now = new Moment(nanos.getAsLong());
        Map<VirtualAddress, String> rivals =
                guard.heard().rivals().stream()
                        .filter(r -> Rivalry.isShown(r, now.nanos()))
                        .collect(Collectors.toMap(Rival::address, Rival::mac, (a, b) -> a));
        return here.entrySet().stream()
                .map(e -> view(e.getKey(), e.getValue(), now, rivals.get(e.getKey())))
                .sorted(Comparator.comparing(ClusterView.Address::address))
                .toList();
    }

    private ClusterView.Address view(
            VirtualAddress address, Arrival arrival, Moment now, String rival) {
        Optional<Confirmation> last = arrival.last();
        return new ClusterView.Address(
                address.toString(),
                self.value(),
                now.since(arrival.since()).toMillis(),
                last.map(c -> c.verdict().name()).orElse("PENDING"),
                last.flatMap(Confirmation::by).map(NodeName::value).orElse(null),
                last.flatMap(Confirmation::mac).orElse(null),
                arrival.confirmed().map(c -> c.since(arrival.since()).toMillis()).orElse(null),
                rival,
                last.map(Confirmation::why)
                        .filter(why -> !why.isEmpty())
                        .map(Phrase::plain)
                        .orElse(null));
    }

    /**
     * Returns what keeps the addresses from this host: nothing, or one failed fact. Any thread.
     *
     * @param unreachable why clients cannot reach this host
     */
    public List<ServiceFacts> facts(Optional<Phrase> unreachable) {
        List<ServiceFacts> unfit = HostFitness.facts(configured.get(), guard, self);
        return unfit.isEmpty() ? HostFitness.facts(lost().or(() -> unreachable)) : unfit;
    }

    /** Returns a problem if addresses that were taken have been missing for too long. */
    synchronized Optional<Phrase> lost() {
        List<VirtualAddress> missing = here.keySet().stream().filter(a -> !isHere(a)).toList();
        if (missing.isEmpty()) {
            missingSince = OptionalLong.empty();
            return Optional.empty();
        }
        long now = nanos.getAsLong();
        missingSince = OptionalLong.of(missingSince.orElse(now));
        return now - missingSince.getAsLong() < MISSING_LIMIT.toNanos()
                ? Optional.empty()
                : Optional.of(Phrase.of("heard.address-lost", list(missing)));
    }

    /** Has these ports open to other hosts only while the lease holds, whoever serves. */
    public void guardPorts(List<Integer> ports) {
        guard.ports(instance, ports);
    }

    /** Returns how the guarded ports are; empty where none are to be. Any thread. */
    public Optional<ClusterView.Ports> portView(boolean mayServe) {
        List<Integer> ports = configured.get().ports();
        if (ports.isEmpty()) {
            return Optional.empty();
        }
        Optional<Phrase> problem =
                guard.guarded()
                        ? Optional.of(guard.heard().ports())
                                .filter(why -> !why.isEmpty())
                                .map(Phrase::plain)
                        : Optional.of(Phrase.of("host.no-guard-listens"));
        String state = problem.isPresent() ? "OFF" : mayServe ? "OPEN" : "CLOSED";
        return Optional.of(new ClusterView.Ports(self.value(), ports, state, problem.orElse(null)));
    }

    /** Has the wire asked who has the addresses, which are about to come; waits for nothing. */
    public void expect() {
        guard.probe(place(wanted()));
    }

    /**
     * Has the addresses come; returns when all are on their interfaces. Those that are configured
     * meanwhile come as by {@link #changed}.
     *
     * @throws AddressException if one is not there in time, or no guard would take it away again
     * @throws InterruptedException if the thread is interrupted
     */
    public void take() throws AddressException, InterruptedException {
        synchronized (this) {
            taken = true;
        }
        List<ConfiguredAddress> known = wanted();
        if (!known.isEmpty()) {
            take(known);
        }
        if (!known.equals(wanted())) {
            changed();
        }
    }

    private void take(List<ConfiguredAddress> known) throws AddressException, InterruptedException {
        if (!guard.guarded()) {
            throw new AddressException(Phrase.of("host.addresses-unguarded", instance));
        }
        List<VirtualAddress> wanted = awaitPlaces(known);
        if (wanted.size() < known.size()) {
            throw new AddressException(
                    Phrase.of(
                            "host.no-interface", String.join(", ", configured.get().addresses())));
        }
        guard.addresses(instance, wanted, configured.get().duringMove());
        List<VirtualAddress> missing = await(wanted, true);
        if (!missing.isEmpty()) {
            guard.noAddresses(instance);
            throw new AddressException(
                    Phrase.of("host.address-late", list(missing), LIMIT.toMillis()));
        }
        // The guard announces an address when it installs it.
        Moment now = new Moment(nanos.getAsLong());
        hereSince = Optional.of(now);
        here.keySet().retainAll(wanted);
        wanted.forEach(address -> here.put(address, Arrival.at(now)));
        came.run();
    }

    /**
     * The configuration has other addresses now: where they are here, new ones come, missing ones
     * go, and the others stay as they are. What was taken away by {@link #drop} never comes back by
     * a change. Waits for nothing; any thread.
     */
    public synchronized void changed() {
        if (taken) {
            change();
        }
    }

    private void change() {
        // One that is here stays also while its interface is being configured anew.
        List<VirtualAddress> wanted =
                wanted().stream().flatMap(a -> card(a).or(() -> formerCard(a)).stream()).toList();
        placed = wanted.stream().collect(Collectors.toMap(VirtualAddress::address, a -> a));
        if (wanted.isEmpty()) {
            guard.noAddresses(instance);
        } else {
            guard.addresses(instance, wanted, configured.get().duringMove());
        }
        Moment now = new Moment(nanos.getAsLong());
        here.keySet().retainAll(wanted);
        wanted.forEach(address -> here.putIfAbsent(address, Arrival.at(now)));
        hereSince = wanted.isEmpty() ? Optional.empty() : hereSince.or(() -> Optional.of(now));
        came.run();
    }

    /**
     * Notes that the guard has frozen the instance, and keeps the addresses until {@link #take}.
     */
    public synchronized void suspended() {
        taken = false;
        here.clear();
        hereSince = Optional.empty();
    }

    /**
     * Has the addresses go; returns when none is left.
     *
     * @throws AddressException if one is still there
     * @throws InterruptedException if the thread is interrupted
     */
    public void drop() throws AddressException, InterruptedException {
        synchronized (this) {
            taken = false;
        }
        List<ConfiguredAddress> known = wanted();
        if (known.isEmpty() || !guard.guarded()) {
            return;
        }
        here.clear();
        guard.noAddresses(instance);
        hereSince = Optional.empty();
        List<VirtualAddress> wanted =
                known.stream().flatMap(a -> formerCard(a).or(() -> card(a)).stream()).toList();
        List<VirtualAddress> left = await(wanted, false);
        if (!left.isEmpty()) {
            throw new AddressException(Phrase.of("host.address-remains", list(left)));
        }
    }

    /**
     * Returns since when all addresses are here and announced, by the monotonic clock; empty where
     * none are. Any thread.
     */
    public Optional<Moment> hereSince() {
        return hereSince;
    }

    private List<VirtualAddress> await(List<VirtualAddress> wanted, boolean here)
            throws InterruptedException {
        long end = nanos.getAsLong() + LIMIT.toNanos();
        while (true) {
            List<VirtualAddress> wrong = wanted.stream().filter(a -> isHere(a) != here).toList();
            if (wrong.isEmpty() || nanos.getAsLong() - end > 0) {
                return wrong;
            }
            LockSupport.parkNanos(LOOK);
            if (Thread.interrupted()) {
                throw new InterruptedException("waiting for " + list(wrong));
            }
        }
    }

    /** Those for which this host has an interface, on it. */
    private List<VirtualAddress> place(List<ConfiguredAddress> known) {
        List<VirtualAddress> found = known.stream().flatMap(a -> card(a).stream()).toList();
        placed = found.stream().collect(Collectors.toMap(VirtualAddress::address, a -> a));
        return found;
    }

    /** The interface with the subnet has none for a moment while the network service restarts. */
    private List<VirtualAddress> awaitPlaces(List<ConfiguredAddress> known)
            throws InterruptedException {
        long end = nanos.getAsLong() + LIMIT.toNanos();
        while (true) {
            List<VirtualAddress> found = place(known);
            if (found.size() == known.size() || nanos.getAsLong() - end > 0) {
                return found;
            }
            TimeUnit.MILLISECONDS.sleep(PLACE_MILLIS);
        }
    }

    private List<ConfiguredAddress> wanted() {
        return configured.get().virtualAddresses();
    }

    private Optional<VirtualAddress> card(ConfiguredAddress address) {
        return HostInterfaces.place(self, address);
    }

    private Optional<VirtualAddress> formerCard(ConfiguredAddress address) {
        return Optional.ofNullable(placed.get(address.address()));
    }

    private static String list(List<VirtualAddress> addresses) {
        return addresses.stream().map(VirtualAddress::toString).collect(Collectors.joining(", "));
    }

    /** Returns whether this process, and so its guard, may change addresses (capabilities(7)). */
    public static boolean permitted() {
        return Permission.GIVEN;
    }

    /** Asked for all the time; a process keeps what it was started with. */
    private static final class Permission {
        private static final boolean GIVEN = read();
    }

    static boolean read() {
        // A thread that is interrupted reads it whole too; a stream of lines would end in between.
        try {
            return Files.readString(Path.of("/proc/self/status"))
                    .lines()
                    .filter(line -> line.startsWith("CapEff:"))
                    .map(line -> Long.parseUnsignedLong(line.substring(7).trim(), 16))
                    .anyMatch(set -> (set >> NET_ADMIN & 1) == 1);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the hardware address of the address's interface, lower case with colons; empty where
     * there is none, as on the loopback.
     */
    public static Optional<String> hardwareAddress(VirtualAddress address) {
        try {
            NetworkInterface device = NetworkInterface.getByName(address.device());
            byte[] mac = device == null ? null : device.getHardwareAddress();
            return Optional.ofNullable(mac)
                    .map(bytes -> HexFormat.ofDelimiter(":").formatHex(bytes));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    /** Returns whether this host has the address's interface. */
    static boolean hasDevice(VirtualAddress address) {
        return device(address).isPresent();
    }

    /** Returns whether the kernel has the address on its interface now. */
    public static boolean isHere(VirtualAddress address) {
        byte[] bytes = address.address().bytes();
        return device(address).stream()
                .flatMap(NetworkInterface::inetAddresses)
                .anyMatch(a -> Arrays.equals(a.getAddress(), bytes));
    }

    private static Optional<NetworkInterface> device(VirtualAddress address) {
        try {
            return Optional.ofNullable(NetworkInterface.getByName(address.device()));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }
}
