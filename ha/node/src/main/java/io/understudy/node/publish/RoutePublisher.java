package io.understudy.node.publish;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.lease.Epoch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Verifies that BIRD or FRR announces routed addresses. It has nothing to change: the guard adds
 * and removes them with the lease, and the daemon follows the interface.
 */
record RoutePublisher(List<IpAddress> addresses) implements Publisher {

    private record Running(RoutingDaemon daemon, List<String> sessions) {}

    @Override
    public String method() {
        return "routed";
    }

    @Override
    public String target() {
        return addresses.stream().map(IpAddress::toString).collect(Collectors.joining(", "));
    }

    @Override
    public void checkPrerequisites() throws IOException {
        connectedDaemon();
    }

    @Override
    public void checkExpiry(Duration lease) throws IOException {
        for (RoutingDaemon daemon : RoutingDaemon.values()) {
            for (String session : daemon.establishedSessions().orElse(List.of())) {
                // Zero means that it never expires.
                Optional<Duration> hold =
                        daemon.holdTime(session)
                                .filter(time -> time.isZero() || time.compareTo(lease) > 0);
                if (hold.isPresent()) {
                    throw new PublishException(
                            "publish.hold-time", session, hold.get().toSeconds(), lease.toMillis());
                }
            }
        }
    }

    @Override
    public void publish(Epoch epoch) throws IOException {
        Running running = connectedDaemon();
        for (IpAddress address : addresses) {
            if (!running.daemon().announces(address, running.sessions())) {
                throw new PublishException("publish.not-announced", running.daemon(), address);
            }
        }
    }

    @Override
    public boolean isPublished(Epoch epoch) throws IOException {
        publish(epoch);
        return true;
    }

    private static Running connectedDaemon() throws IOException {
        PublishException problem = new PublishException("publish.no-daemon");
        for (RoutingDaemon daemon : RoutingDaemon.values()) {
            Optional<List<String>> sessions = daemon.establishedSessions();
            if (sessions.isPresent() && !sessions.get().isEmpty()) {
                return new Running(daemon, sessions.get());
            }
            if (sessions.isPresent()) {
                problem =
                        new PublishException("publish.no-session", daemon, daemon.statusCommand());
            }
        }
        throw problem;
    }
}
