package io.understudy.devices.server;

import io.understudy.devices.control.DeviceControl;
import io.understudy.devices.control.DeviceProbe;
import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.job.DeviceWork;
import io.understudy.devices.job.JobWorker;
import io.understudy.devices.job.NightlyCheck;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.radius.SeenLogins;
import io.understudy.devices.reach.ReachRound;
import io.understudy.devices.store.DeviceTables;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.template.DeviceTemplates;
import io.understudy.devices.visit.DeviceVisits;
import io.understudy.part.control.ControlServer;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.health.Health;
import io.understudy.part.health.MonitoredService;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.round.RepeatedWork;
import io.understudy.part.store.Connections;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.told.ToldState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The device daemon. It probes devices for the application, monitors whether this node reaches
 * them, and runs the jobs of all nodes while it holds the job lock.
 */
public final class DeviceService implements MonitoredService {

    /** By this file the console of the node finds this service. */
    private static final String PART = "part-devices";

    private static final Duration INTRODUCTION = Duration.ofSeconds(30);
    private static final Duration REACH = Duration.ofMinutes(5);
    private static final Duration NEW_DEVICES = Duration.ofSeconds(5);
    private static final Duration HEALTH_CHECK = Duration.ofSeconds(3);

    private final SecureRandom random = new SecureRandom();
    private final Deque<Closeable> open = new ArrayDeque<>();
    private DeviceHealth health;
    private JobWorker worker;
    private String keyFingerprint;

    /**
     * Starts.
     *
     * @param kinds the templates that Understudy brings
     * @throws IOException if the key or a template cannot be used
     */
    public DeviceService(DeviceServiceSettings settings, Path kinds, Clock clock)
            throws IOException {
        try {
            start(settings, kinds, clock);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start(DeviceServiceSettings settings, Path kinds, Clock clock) throws IOException {
        SealedSecrets secrets = SealedSecrets.read(settings.keyFile(), random);
        keyFingerprint = secrets.fingerprint();
        SealedSettings seal = new SealedSettings(secrets);
        DeviceTemplates templates =
                DeviceTemplates.read(
                        Stream.concat(Stream.of(kinds), settings.templates().stream()).toList());
        Optional<ToldState> told = settings.stateFile().map(ToldState::new);
        PartDatabase usual = settings.database();
        Supplier<PartDatabase> place = () -> told.map(t -> t.place(usual)).orElse(usual);
        Connections connections = new Connections(place);
        DeviceTargets targets = new DeviceTargets(seal);
        DeviceVisits visits = new DeviceVisits(templates, PushLimits.USUAL, random);
        open.push(visits::close);
        worker =
                new JobWorker(
                        DeviceTables.writable(place),
                        seal,
                        targets,
                        () -> crew(templates, connections, seal, clock),
                        new NightlyCheck(targets, settings.check(), clock.getZone()),
                        clock,
                        System::nanoTime,
                        settings.node());
        worker.start();
        open.push(worker);
        ReachRound reach = new ReachRound(connections, targets, visits, clock, settings.node());
        open.push(reach);
        open.push(
                RepeatedWork.every(
                        INTRODUCTION,
                        "device-node",
                        () -> reach.introduce(told.map(ToldState::addresses).orElse(List.of()))));
        open.push(RepeatedWork.every(REACH, "device-reach", reach::lookAtAll));
        open.push(RepeatedWork.every(NEW_DEVICES, "device-new", reach::lookAtNew));
        health = new DeviceHealth(connections, seal, settings.keyFile());
        open.push(RepeatedWork.every(HEALTH_CHECK, "device-health", health::refresh));
        if (settings.stateFile().isPresent()) {
            Path stateFile = settings.stateFile().get();
            Map<String, String> published =
                    Map.of(
                            DeviceControl.KEY_FILE,
                            settings.keyFile().toAbsolutePath().toString(),
                            DeviceControl.KEY_FINGERPRINT,
                            keyFingerprint,
                            DeviceControl.KINDS,
                            SealedSettings.write(visits.kinds()));
            open.push(
                    new ControlServer(
                            stateFile.resolveSibling(PART),
                            "device-control",
                            new DeviceProbe(connections, targets, visits),
                            new ServiceDescriptor(usual, stateFile, published)));
        }
    }

    /** Anew for each time that this node carries out the jobs: closing it cuts all connections. */
    private DeviceWork crew(
            DeviceTemplates templates, Connections connections, SealedSettings seal, Clock clock) {
        DeviceVisits visits = new DeviceVisits(templates, PushLimits.USUAL, random);
        SeenLogins logins = new SeenLogins(connections);
        return new DeviceWork(
                visits,
                visits,
                logins.isPossible() ? Optional.of(logins) : Optional.empty(),
                seal,
                clock,
                visits::close);
    }

    @Override
    public Health checkHealth() {
        return health.latest();
    }

    @Override
    public List<ServiceFault> faults() {
        return health.fault().or(worker::fault).stream().toList();
    }

    @Override
    public Optional<String> keyFingerprint() {
        return Optional.of(keyFingerprint);
    }

    @Override
    public void close() throws IOException {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
