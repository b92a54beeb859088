package io.understudy.presence.server;

import io.understudy.part.health.Health;
import io.understudy.part.health.PortProbe;
import io.understudy.part.health.ProbeTargets;
import io.understudy.part.told.ToldState;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.view.ServerReport;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that ejabberd answers at the client port and reaches the other nodes. The service restarts
 * a hung ejabberd itself, so the node is never asked to restart the service for it.
 */
final class PresenceHealth {

    private static final Duration TIMEOUT = Duration.ofMillis(2500);

    /** Gets a stream header and an error in reply, without taking a user's turn to log in. */
    private static final byte[] REQUEST = "<health-check></>".getBytes(StandardCharsets.US_ASCII);

    private final PresenceSettings settings;
    private final ToldState told;
    private final ServerKeeper keeper;

    PresenceHealth(PresenceSettings settings, ToldState told, ServerKeeper keeper) {
        this.settings = settings;
        this.told = told;
        this.keeper = keeper;
    }

    Health check() {
        ServerReport report = keeper.standing().report();
        return switch (report.state()) {
            case STARTING -> Health.of(Health.Status.WAITING, "heard.presence-starts");
            case BROKEN ->
                    Health.of(Health.Status.BLOCKED, "heard.presence-broken", report.trouble());
            case UPGRADING -> Health.of(Health.Status.WAITING, "heard.health-upgrading");
            case READY -> checkRunning(report);
        };
    }

    private Health checkRunning(ServerReport report) {
        Optional<InetSocketAddress> silent =
                PortProbe.findSilent(this::targets, settings.port(), TIMEOUT, PresenceHealth::send)
                        .filter(any -> !keeper.isAdmittingUsers());
        keeper.probed(silent.isEmpty());
        if (silent.isPresent()) {
            return PortProbe.noAnswer(Health.Status.BLOCKED, silent.get());
        }
        Optional<String> unreachable = keeper.standing().unreachable();
        if (unreachable.isPresent()) {
            return noLink(Health.Status.DEGRADED, unreachable.get());
        }
        return report.linked() || told.standsAlone()
                ? Health.HEALTHY
                : noLink(Health.Status.PEER_UNREACHABLE, told.otherNode().orElse(""));
    }

    private Health noLink(Health.Status status, String node) {
        return Health.of(status, "heard.health-presence-link", node, settings.linkPort());
    }

    private List<InetAddress> targets() {
        List<String> homes = keeper.standing().report().serves();
        List<String> served =
                homes.stream()
                        .filter(settings.homeAddresses()::containsKey)
                        .map(settings.homeAddresses()::get)
                        .toList();
        return ProbeTargets.of(
                ProbeTargets.parse(
                        Stream.concat(Stream.of(settings.address()), served.stream()).toList()),
                Stream.concat(told.addressesServedBy(settings.node()).stream(), served.stream())
                        .toList());
    }

    private static void send(InetSocketAddress target, Duration timeout) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(target, (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(REQUEST);
            if (socket.getInputStream().read() != '<') {
                throw new EOFException("no XMPP stream header");
            }
        }
    }
}
