package io.understudy.host.guard;

import io.understudy.core.address.WireReport;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.GuardRenewals;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.RenewalOrder;
import io.understudy.core.time.Moment;
import io.understudy.host.address.AddressKeeper;
import io.understudy.host.address.HostAddresses;
import io.understudy.host.log.QueuedHandler;
import io.understudy.host.port.HostGate;
import io.understudy.host.port.LeasedAddresses;
import io.understudy.host.port.PortGate;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Enclosure;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTable;
import io.understudy.os.threads.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the registry of an app server's children and kills them when they may no longer run:
 *
 * <ul>
 *   <li>leased children, and whatever lives in a leased {@linkplain Enclosure enclosure}, when
 *       their instance's lease passes without renewal,
 *   <li>all children when the app server ends or its connection to the guard closes.
 * </ul>
 *
 * <p>An instance that may be {@linkplain Freezer frozen} is frozen first. While the app server
 * stands still, the guard {@linkplain GuardRenewals renews} its leases for a limited time. The time
 * of a suspend counts against a lease, and a peer that has taken over {@linkplain #supersede ends}
 * it.
 *
 * <p>It also kills an app server that hangs past the end of a lease: at once if a peer asks for it,
 * and otherwise after {@link #HANG_LIMIT}.
 *
 * <p>It kills whole trees, and only after comparing start times. It works while the app server
 * hangs: the thread {@code guard} waits for the next deadline. Safe for use by several threads.
 */
public final class Guard implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Guard.class.getName());
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** So long a renewal waits for those of other instances: the kernel is told all in one go. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A server that hangs this long is ended even if no peer can take over and asks for it. */
    private static final Duration HANG_LIMIT = Duration.ofSeconds(15);

    private final LongSupplier nanos;
    private final LongSupplier suspendedNanos;
    private final long hangLimitMillis;
    private final RegistryWriter registry;
    private final ReentrantLock lock = new ReentrantLock();
    private final Bell changed = new Bell(lock);
    private final LeaseEnds leases = new LeaseEnds();
    private final HostAddresses host;
    private final AddressKeeper addresses;
    private final LeasedAddresses gate;
    private final PortGate ports;
    private final Map<Long, GuardedChild> children = new LinkedHashMap<>();
    private final RememberedTrees trees = new RememberedTrees();
    private final Doomed doomed = new Doomed(trees);
    private final Stillness stillness = new Stillness();
    private final GuardedEnclosures enclosures = new GuardedEnclosures();
    private final Map<InstanceName, Epoch> epochs = new HashMap<>();

    /** Tenures that were ended here, until the app server has given them up too. */
    private final Map<InstanceName, Epoch> revoked = new HashMap<>();

    private final GuardRenewals renewals = new GuardRenewals();
    private final Freezer freezer;
    private final Sentinel sentinel;
    private final Thread thread;
    private Optional<ProcessId> jvm = Optional.empty();
    private boolean jvmAlive;
    private volatile boolean hung;
    private boolean connected;
    private boolean closed;
    private long lookedAt;
    private long roundAt;
    private long suspended;

    /**
     * Starts the thread.
     *
     * @param nanos the host's monotonic clock, as {@link System#nanoTime()}
     * @param suspendedNanos as {@link BootClock#suspendedNanos}
     * @param registry where the children are written down for the next launcher
     */
    public Guard(
            LongSupplier nanos, LongSupplier suspendedNanos, Registry registry, PortGate ports) {
        this(nanos, suspendedNanos, registry, ports, HANG_LIMIT);
    }

    Guard(
            LongSupplier nanos,
            LongSupplier suspendedNanos,
            Registry registry,
            PortGate ports,
            Duration hangLimit) {
        // The guard and its parts log while they hold the lock.
        QueuedHandler.install();
        this.nanos = nanos;
        this.suspendedNanos = suspendedNanos;
        this.suspended = suspendedNanos.getAsLong();
        this.hangLimitMillis = hangLimit.toMillis();
        this.sentinel = new Sentinel(registry.file());
        this.registry = new RegistryWriter(registry, sentinel);
        this.lookedAt = nanos.getAsLong();
        this.gate = HostGate.open(nanos);
        // Rings when another host claims an address that is here.
        this.host = new HostAddresses(nanos, () -> locked(() -> {}), ports.departures(), gate);
        this.addresses = host.keeper();
        this.ports = ports;
        this.freezer = new Freezer(addresses);
        this.thread = Threads.create("guard", this::enforce);
        thread.setPriority(Thread.MAX_PRIORITY);
        thread.start();
    }

    /** Notes that the app server runs as {@code process}; the one before must have ended. */
    public void jvmStarted(ProcessId process) {
        locked(
                () -> {
                    jvm = Optional.of(process);
                    jvmAlive = true;
                    hung = false;
                    connected = false;
                    stillness.reset();
                    registry.jvm(process);
                });
    }

    /**
     * Notes that the app server has ended and kills all its children, also those that it had
     * started and not yet told of: they are in its session.
     */
    public void jvmEnded() {
        locked(
                () -> {
                    jvmAlive = false;
                    jvm.ifPresent(doomed::add);
                    abandon("the server process has ended");
                    killDoomed();
                });
    }

    /** Returns whether the present app server has ever spoken to the guard. */
    public boolean hasConnected() {
        return ask(() -> connected);
    }

    /** Returns whether the app server holds no lease and has no child. */
    public boolean isIdle() {
        return ask(() -> leases.isEmpty() && children.isEmpty() && !enclosures.anyPopulated());
    }

    /** Notes that the app server speaks to the guard: its application works. */
    public void connectionOpened() {
        locked(() -> connected = true);
    }

    /** Notes that the app server no longer speaks to the guard and kills all its children. */
    public void connectionClosed() {
        locked(() -> abandon("the server process has let go of its guard"));
    }

    /** Notes that the app server said something. */
    void heard() {
        quietly(stillness::heard);
    }

    /** Notes that the app server says several times a second that it goes on. */
    void watchFromNow() {
        if (ask(() -> stillness.watch(nanos.getAsLong()))) {
            locked(() -> {});
        }
    }

    /**
     * Kills the app server and all its children if it has been still for most of a lease, and a
     * deadline has passed: it hangs, and a peer is ready to go on. Nothing otherwise. Returns at
     * once; {@link #isStopped()} says when all are gone.
     *
     * @param peer who asks, for the log
     */
    public void fence(String peer) {
        locked(() -> endIfHung(peer + " is ready to go on"));
    }

    private void endIfHung(String occasion) {
        if (jvmAlive && connected && stillness.tooLong() && leases.anyOver(nanos.getAsLong())) {
            long stillMillis = stillness.millis();
            hung = true;
            jvm.ifPresent(doomed::add);
            abandon("the server process hangs");
            killDoomed();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "ended the server process: it has been still for {0} ms, and {1}",
                    stillMillis,
                    occasion);
        }
    }

    /** Returns whether the last server process was ended because it hung. */
    public boolean isHung() {
        return hung;
    }

    /**
     * Sets an instance's lease. Zero kills its leased children at once, unless they are frozen; no
     * lease thaws them.
     *
     * @param validUntilNanos on the clock given at construction; 0: no lease
     * @return whether the instance was frozen or revoked in this epoch, before the renewal arrived
     */
    public boolean lease(InstanceName instance, Epoch epoch, long validUntilNanos) {
        return ask(
                () -> {
                    long now = now();
                    if (validUntilNanos != 0 && epoch.equals(revoked.get(instance))) {
                        return true;
                    }
                    revoked.remove(instance);
                    if (leases.takeExpired(instance, now)) {
                        expire(instance, now);
                    }
                    epochs.put(instance, epoch);
                    stillness.lease(instance, validUntilNanos == 0 ? 0 : validUntilNanos - now);
                    if (validUntilNanos == 0) {
                        renewals.cancel(instance);
                    }
                    if (leases.set(instance, validUntilNanos, now)) {
                        changed.ring();
                    } else if (roundAt - now > GATHER_NANOS) {
                        roundAt = now + GATHER_NANOS;
                        changed.nudge();
                    }
                    return validUntilNanos != 0
                            && freezer.epoch(instance).equals(Optional.of(epoch));
                });
    }

    /** Sets a lease whose epoch does not matter. */
    public void lease(InstanceName instance, long validUntilNanos) {
        lease(instance, Epoch.NONE, validUntilNanos);
    }

    private void expire(InstanceName instance, long now) {
        renewals.cancel(instance);
        if (freezer.mayFreeze(instance)) {
            freezer.freeze(instance, epochs.get(instance), enclosures.populated(instance), now);
            changed.ring();
        }
    }

    /**
     * Ends each lease of an earlier epoch than a peer holds, as if it had run out. This host has
     * stood still with all its clocks.
     *
     * @param peer who holds them, for the log
     */
    public void supersede(Map<InstanceName, Epoch> tenures, String peer) {
        locked(() -> tenures.forEach((instance, epoch) -> supersede(instance, epoch, peer)));
    }

    private void supersede(InstanceName instance, Epoch later, String peer) {
        long now = now();
        if (leases.isValid(instance, now) && epochs.get(instance).isBefore(later)) {
            revoke(instance, now, peer + " has taken over in epoch " + later);
        }
    }

    /** Counts a suspend against the leases, and returns whether the app server has any. */
    boolean checkLeases() {
        return ask(
                () -> {
                    now();
                    return !leases.isEmpty();
                });
    }

    /** Returns the time, after any suspend since the last call has shortened the leases. */
    private long now() {
        long now = nanos.getAsLong();
        long slept = suspendedNanos.getAsLong() - suspended;
        if (slept > 0) {
            suspended += slept;
            // Their answers would count from before the suspend.
            renewals.cancelAll();
            leases.shorten(slept);
            String why = "the host was suspended for " + slept / 1_000_000 + " ms";
            leases.takeExpired(now).forEach(instance -> revoke(instance, now, why));
            changed.ring();
        }
        return now;
    }

    /** The app server may not know yet, so its renewals in this epoch are refused. */
    private void revoke(InstanceName instance, long now, String why) {
        expire(instance, now);
        leases.end(instance, now);
        revoked.put(instance, epochs.get(instance));
        LOG.log(System.Logger.Level.WARNING, "ended the lease of {0}: {1}", instance, why);
    }

    /** Sets for how long an instance may stay frozen; with zero, the default, it is killed. */
    void freezeLimit(InstanceName instance, Duration limit) {
        locked(() -> freezer.setLimit(instance, limit));
    }

    /** Ends an instance's lease as if it had run out. Can be repeated. */
    FreezeStatus freeze(InstanceName instance) {
        return answer(
                () -> {
                    long now = now();
                    if (leases.isValid(instance, now) || leases.takeExpired(instance, now)) {
                        expire(instance, now);
                    }
                    lease(instance, 0);
                    freezer.check(now);
                    return freezer.status(instance);
                });
    }

    /** Lets a frozen instance run again; false if it is not frozen, or has no lease. */
    boolean thaw(InstanceName instance) {
        return ask(() -> leases.isValid(instance, now()) && freezer.thaw(instance));
    }

    /** Kills an instance's processes if they are frozen. */
    void discard(InstanceName instance) {
        locked(() -> freezer.kill(instance, "it cannot resume"));
    }

    /** Lets the guard renew a lease that is valid. */
    void delegate(RenewalOrder order) {
        quietly(
                () -> {
                    if (leases.isValid(order.instance(), nanos.getAsLong())) {
                        renewals.order(order);
                    }
                });
    }

    /** Returns when {@link #nextRenewal} has one; empty: not before the next order. */
    public Optional<Moment> renewalDue() {
        return answer(() -> renewals.due(new Moment(nanos.getAsLong())));
    }

    /** Returns the renewal to send to the other voters now, if one is due. */
    public Optional<LeaseRenewal> nextRenewal() {
        return answer(() -> renewals.next(new Moment(nanos.getAsLong())));
    }

    /** Takes a voter's answer to a renewal. */
    public void renewed(LeaseRenewal.Answer answer) {
        locked(
                () -> {
                    long now = now();
                    renewals.answered(answer, new Moment(now))
                            .forEach((instance, end) -> leases.renew(instance, end.nanos(), now));
                });
    }

    /** Returns the deadlines that are later than the app server knows. */
    Map<InstanceName, Long> renewedDeadlines() {
        return answer(
                () -> {
                    now();
                    return leases.renewed();
                });
    }

    /** Registers a child; a leased one of an instance without a valid lease is killed at once. */
    public void child(InstanceName instance, ProcessId process, ChildKind kind) {
        GuardedChild child = new GuardedChild(instance, process, kind);
        noted(
                () -> {
                    if (kind == ChildKind.LEASED) {
                        freezer.kill(instance, "another process of it was started");
                    }
                    children.put(process.pid(), child);
                });
    }

    /** Registers an enclosure: whatever lives in it, also what is not there yet, is a child. */
    public void group(InstanceName instance, String name, ChildKind kind) {
        Enclosure enclosure = Enclosure.of(name);
        noted(
                () -> {
                    if (freezer.holds(instance, enclosure)) {
                        freezer.kill(instance, "its control group is used again");
                    }
                    enclosures.add(enclosure, instance, kind);
                });
    }

    /** Forgets an enclosure in which nothing lives any more. */
    public void ungroup(String name) {
        noted(() -> enclosures.remove(Enclosure.of(name)));
    }

    WireReport heardOnTheWire(String renewalProblem) {
        return new WireReport(addresses.rivals(), ports.problem(), gate.problem(), renewalProblem);
    }

    /** Returns what keeps the instances' addresses; to be changed by {@link #noted} only. */
    AddressKeeper addresses() {
        return addresses;
    }

    /** Returns what opens and closes the instances' ports; to be changed by {@link #noted} only. */
    PortGate ports() {
        return ports;
    }

    /** Changes when a child must die; an unknown number is ignored: it may have been killed. */
    public void kind(long pid, ChildKind kind) {
        noted(() -> children.computeIfPresent(pid, (p, c) -> c.as(kind)));
    }

    /**
     * Forgets a child that the app server saw end, and kills what it left behind; one that still
     * lives stays registered.
     */
    public void gone(long pid) {
        locked(
                () -> {
                    GuardedChild child = children.get(pid);
                    if (child != null && !child.process().isAlive()) {
                        if (trees.survivors(child.process(), ProcessTable.read()).isEmpty()) {
                            forget(child.process());
                        } else {
                            doom(List.of(child), "left behind by a process that ended");
                        }
                    }
                });
    }

    /** Returns whether its thread does its rounds: without them nothing is enforced. */
    public boolean isEnforcing() {
        return thread.isAlive() && ask(() -> nanos.getAsLong() - lookedAt < 2 * LOOK_NANOS);
    }

    /** Returns whether the app server runs. */
    public boolean isJvmAlive() {
        return ask(() -> jvmAlive);
    }

    /**
     * Returns whether the app server is dead and nothing that it started lives any more; or whether
     * it has been started again and has not yet spoken to its guard: it has no child and no lease,
     * and the one before was gone with all its children. A quick restart is a proof of death too.
     */
    public boolean isStopped() {
        return ask(this::stopped);
    }

    private boolean stopped() {
        if (enclosures.anyPopulated() || addresses.anyHere()) {
            return false;
        }
        if (jvmAlive) {
            return !connected && children.isEmpty();
        }
        ProcessTable table = ProcessTable.read();
        return Stream.concat(jvm.stream(), children.values().stream().map(GuardedChild::process))
                .allMatch(p -> trees.survivors(p, table).isEmpty());
    }

    /**
     * Kills everything, waits up to five seconds until all is gone, and ends the thread.
     *
     * <p>What cannot be killed (a process that hangs in the kernel) stays in the registry's file,
     * and the next launcher refuses to start beside it.
     */
    @Override
    public void close() {
        locked(() -> abandon("the guard ends"));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        lock.lock();
        try {
            while ((!doomed.isEmpty() || enclosures.anyPopulated())
                    && end - System.nanoTime() > 0) {
                changed.await(Doomed.SOON_NANOS);
                killDoomed();
                enclosures.killUnless((instance, enclosure) -> false);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closed = true;
            enclosures.takeAway();
            changed.ring();
            lock.unlock();
        }
        registry.close();
        sentinel.close();
        Threads.join(thread, 5000);
        // Addresses that are still here go with their lifetime; ports are as if never guarded.
        host.close();
        gate.close();
        ports.close();
    }

    private boolean ask(BooleanSupplier question) {
        return answer(question::getAsBoolean);
    }

    private <T> T answer(Supplier<T> question) {
        lock.lock();
        try {
            return question.get();
        } finally {
            lock.unlock();
        }
    }

    private void locked(Runnable change) {
        quietly(change, changed::ring);
    }

    /** Without waking the guard's thread: for what lets it sleep on. */
    private void quietly(Runnable... changes) {
        lock.lock();
        try {
            List.of(changes).forEach(Runnable::run);
        } finally {
            lock.unlock();
        }
    }

    /** Changes what is written down for the next launcher, and looks after everything at once. */
    void noted(Runnable change) {
        locked(
                () -> {
                    change.run();
                    write();
                });
    }

    private void abandon(String why) {
        leases.clear();
        revoked.clear();
        renewals.cancelAll();
        freezer.abandon(why);
        stillness.reset();
        enclosures.abandon();
        addresses.releaseAll();
        doom(List.copyOf(children.values()), why);
    }

    private void enforce() {
        lock.lock();
        try {
            long nextLook = nanos.getAsLong() + LOOK_NANOS;
            while (!closed) {
                long now = lookedAt = now();
                leases.takeExpired(now).forEach(instance -> expire(instance, now));
                long frozenWait = freezer.check(now);
                doomExpired(now);
                killDoomed();
                boolean found =
                        enclosures.killUnless(
                                (instance, enclosure) ->
                                        leases.isValid(instance, now)
                                                || freezer.holds(instance, enclosure));
                if (nextLook - now <= 0) {
                    trees.look(children.values());
                    nextLook = now + LOOK_NANOS;
                }
                stillness.look(now);
                if (stillness.millis() >= hangLimitMillis) {
                    endIfHung("no peer has asked for that");
                }
                long wait = Math.min(nextLook - now, untilNextDeadline(now));
                wait = Math.min(wait, frozenWait);
                wait = Math.min(wait, addresses.tick(leases::validUntil));
                wait = Math.min(wait, ports.tick(leases::validUntil));
                if (!doomed.isEmpty() || found) {
                    wait = Math.min(wait, doomed.retryNanos());
                }
                roundAt = now + Math.max(wait, 1);
                sleep();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Until the next round or a change: looks only whether the app server goes on, which is cheap.
     */
    private void sleep() throws InterruptedException {
        while (roundAt - lookedAt > 0 && !changed.await(stillness.nextLook(roundAt - lookedAt))) {
            lookedAt = nanos.getAsLong();
            stillness.look(lookedAt);
        }
    }

    private void doomExpired(long now) {
        doom(
                children.values().stream()
                        .filter(c -> c.kind() == ChildKind.LEASED)
                        .filter(c -> !leases.isValid(c.instance(), now))
                        .filter(c -> !freezer.holds(c))
                        .toList(),
                "the lease is over");
    }

    private long untilNextDeadline(long now) {
        Stream<GuardedChild> leased =
                children.values().stream().filter(c -> c.kind() == ChildKind.LEASED);
        return leases.untilNextEnd(
                Stream.concat(leased.map(GuardedChild::instance), enclosures.leased()), now);
    }

    private void doom(Collection<GuardedChild> victims, String why) {
        List<GuardedChild> fresh = doomed.add(victims);
        if (!fresh.isEmpty()) {
            killDoomed();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "killed {0}: {1}",
                    fresh.stream().map(c -> c.instance() + ":" + c.process().pid()).toList(),
                    why);
        }
    }

    /** Again what is left of the doomed; forgets those of which nothing is left. */
    private void killDoomed() {
        doomed.kill().forEach(this::forget);
    }

    private void forget(ProcessId dead) {
        trees.forget(dead);
        children.values().removeIf(c -> c.process().equals(dead));
        write();
    }

    private void write() {
        registry.write(children.values(), enclosures.all(), addresses.wanted());
    }
}
