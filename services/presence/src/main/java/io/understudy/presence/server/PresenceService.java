package io.understudy.presence.server;

import io.understudy.part.control.ControlRoutes;
import io.understudy.part.control.ControlServer;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.health.Health;
import io.understudy.part.health.MonitoredService;
import io.understudy.part.health.PortProbe;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.round.RepeatedWork;
import io.understudy.part.store.WritableCopy;
import io.understudy.part.told.ToldState;
import io.understudy.presence.home.ServedHomes;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.store.PresenceTables;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The presence service. It runs on both nodes and keeps ejabberd running there, so that at a
 * failover no process starts: the other server only gets the address, and the users with it.
 */
public final class PresenceService implements MonitoredService {

    /** By this file the console of the node finds this service. */
    private static final String FOR_CONSOLE = "part-presence";

    /** The node finds the port for its claims on homes by this file. */
    private static final String FOR_NODE = "presence-homes";

    private static final Duration KEEP_EVERY = Duration.ofMillis(50);
    private static final Duration BOOK_EVERY = Duration.ofMillis(500);

    private final Deque<Closeable> open = new ArrayDeque<>();
    private final int port;
    private final PresenceHealth health;
    private final ServerKeeper keeper;
    private final BookRounds rounds;
    private final Optional<DirectorySync> sync;

    /**
     * Starts, also while no database answers.
     *
     * @throws IOException if it cannot tell its node where it is
     */
    public PresenceService(PresenceSettings settings, LongSupplier nanos, Clock clock)
            throws IOException {
        port = settings.port();
        ToldState told = new ToldState(settings.stateFile());
        ServedHomes served = new ServedHomes(nanos);
        keeper = new ServerKeeper(settings, told, served, nanos);
        health = new PresenceHealth(settings, told, keeper);
        rounds = new BookRounds(settings, told, served, keeper);
        sync =
                settings.directory()
                        .filter(directory -> directory.syncInterval().isPresent())
                        .map(
                                directory ->
                                        new DirectorySync(
                                                directory,
                                                settings.domain(),
                                                new WritableCopy(
                                                        () -> told.place(settings.database()),
                                                        PresenceTables.SCHEMA),
                                                clock));
        ServiceDescriptor descriptor =
                new ServiceDescriptor(
                        settings.database(),
                        settings.stateFile(),
                        Map.of(
                                "domain",
                                settings.domain(),
                                "port",
                                Integer.toString(settings.port()),
                                "web-client",
                                settings.features().webPort().isPresent()
                                        ? settings.features()
                                                        .uploadUrl()
                                                        .replaceFirst("/upload$", "")
                                                + "/"
                                        : "",
                                "link-port",
                                Integer.toString(settings.linkPort()),
                                "directory",
                                Boolean.toString(settings.directory().isPresent())));
        Files.createDirectories(settings.stateFile().getParent());
        try {
            open.push(keeper);
            open.push(rounds);
            open.push(RepeatedWork.every(KEEP_EVERY, "presence-keeper", keeper::round));
            open.push(RepeatedWork.every(BOOK_EVERY, "presence-book", rounds::round));
            sync.ifPresent(
                    task ->
                            open.push(
                                    RepeatedWork.every(
                                            BOOK_EVERY,
                                            "presence-directory",
                                            () -> task.run(rounds.isInCharge()))));
            open.push(
                    new ControlServer(
                            settings.stateFile().resolveSibling(FOR_NODE),
                            "presence-node",
                            new NodeRoutes(served, keeper, settings)));
            open.push(
                    new ControlServer(
                            settings.stateFile().resolveSibling(FOR_CONSOLE),
                            "presence-console",
                            this::route,
                            descriptor));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private Optional<ControlRoutes.Route> route(String method, String path) {
        return method.equals("GET") && path.equals("report")
                ? Optional.of(any -> keeper.standing().report())
                : Optional.empty();
    }

    @Override
    public Health checkHealth() {
        return health.check().or(sync.map(DirectorySync::health).orElse(Health.HEALTHY));
    }

    @Override
    public List<ServiceFault> faults() {
        return rounds.fault().or(keeper.standing()::fault).stream().toList();
    }

    @Override
    public boolean answersAt(InetAddress address) {
        return PortProbe.answers(address, port, PortProbe::connect);
    }

    @Override
    public Optional<String> keyFingerprint() {
        return keeper.keyFingerprint();
    }

    @Override
    public void close() throws IOException {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
