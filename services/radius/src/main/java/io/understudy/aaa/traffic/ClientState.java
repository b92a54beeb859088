package io.understudy.aaa.traffic;

import io.understudy.aaa.policy.Device;
import io.understudy.part.health.ServiceFault;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The traffic of one configured client, which may be a subnet. Guarded by {@link ClientTraffic}.
 */
final class ClientState {

    static final int MAX_STREAKS = 32;

    private final Map<Source, FailureStreak> streaks = new HashMap<>();
    private Device device;
    private InetAddress lastSender;
    private volatile ClientActivity activity = ClientActivity.NONE;

    private record Source(Protocol protocol, InetAddress address) {}

    ClientState(Device device) {
        this.device = device;
    }

    /** Failures under an earlier secret or requirement say nothing about the new one. */
    void configure(Device current) {
        if (!Arrays.equals(current.secret(), device.secret())
                || current.messageAuthenticator() != device.messageAuthenticator()) {
            streaks.clear();
        }
        device = current;
    }

    void served(Protocol protocol, InetAddress from, Instant time) {
        lastSender = from;
        activity =
                new ClientActivity(
                        time,
                        activity.lastFailure(),
                        activity.failureCause(),
                        activity.failureAddress());
        FailureStreak streak = streaks.get(new Source(protocol, from));
        if (streak != null) {
            streak.succeeded();
        }
    }

    void verified(Protocol protocol, InetAddress from) {
        lastSender = from;
        FailureStreak streak = streaks.get(new Source(protocol, from));
        if (streak != null && streak.cause() == FailureCause.WRONG_SECRET) {
            streak.succeeded();
        }
    }

    void failed(Protocol protocol, InetAddress from, FailureCause cause, Instant time, long now) {
        lastSender = from;
        activity =
                new ClientActivity(
                        activity.lastSuccess(), time, cause.name(), from.getHostAddress());
        Source source = new Source(protocol, from);
        FailureStreak streak = streaks.get(source);
        if (streak == null && streaks.size() >= MAX_STREAKS) {
            // Stray packets must not keep the room from a device that fails all the time.
            streaks.values().stream()
                    .filter(other -> !other.isFault())
                    .forEach(other -> other.expireSoon(now));
            return;
        }
        if (streak == null || streak.hasEnded(now)) {
            streak = new FailureStreak(now);
            streaks.put(source, streak);
        }
        streak.failed(cause, now);
    }

    void servedAnywhere(Instant time, long now) {
        // The database rounds this node's own times to microseconds.
        boolean newer =
                Stream.of(activity.lastSuccess(), activity.lastFailure())
                        .allMatch(own -> own == null || time.isAfter(own.plusMillis(1)));
        if (newer) {
            expireSoon(now);
        }
    }

    void expireSoon(long now) {
        streaks.values().forEach(streak -> streak.expireSoon(now));
    }

    /**
     * Drops what has ended or belongs to another client by now; returns false if nothing is left.
     */
    boolean review(Function<InetAddress, Optional<Device>> devices, long now) {
        Function<InetAddress, Optional<Device>> own =
                address ->
                        devices.apply(address)
                                .filter(found -> found.address().equals(device.address()));
        streaks.entrySet()
                .removeIf(
                        one ->
                                one.getValue().hasEnded(now)
                                        || own.apply(one.getKey().address()).isEmpty());
        Optional<Device> current = own.apply(lastSender);
        current.ifPresent(this::configure);
        return current.isPresent() || !streaks.isEmpty();
    }

    /** Returns one fault for all its addresses, which describes the one with the most failures. */
    Optional<ServiceFault> fault() {
        List<Source> failing =
                streaks.keySet().stream().filter(source -> streaks.get(source).isFault()).toList();
        long addresses = failing.stream().map(Source::address).distinct().count();
        return failing.stream()
                .max(Comparator.comparingLong(source -> streaks.get(source).failures()))
                .map(worst -> describe(worst, addresses));
    }

    private ServiceFault describe(Source source, long addresses) {
        FailureStreak streak = streaks.get(source);
        return new ServiceFault(
                ServiceFault.Kind.CLIENT,
                device.name(),
                streak.cause().name(),
                Map.of(
                        "range",
                        device.address(),
                        "address",
                        source.address().getHostAddress(),
                        "addresses",
                        Long.toString(addresses),
                        "protocol",
                        source.protocol().name(),
                        "count",
                        Long.toString(streak.failures())));
    }

    ClientActivity activity() {
        return activity;
    }
}
