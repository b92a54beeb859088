package io.understudy.licences.server;

import io.understudy.licences.account.TokenBook;
import io.understudy.licences.account.UsageBook;
import io.understudy.licences.centre.CentreCall;
import io.understudy.licences.centre.CentreLink;
import io.understudy.licences.centre.SiteBook;
import io.understudy.licences.centre.SynchronisationControl;
import io.understudy.licences.name.ServerKeys;
import io.understudy.licences.name.ServerName;
import io.understudy.licences.name.ShownCertificate;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.product.ProductPorts;
import io.understudy.licences.product.ProductRoutes;
import io.understudy.licences.product.RegistrationDesk;
import io.understudy.licences.store.LicenceLines;
import io.understudy.part.control.ControlServer;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.health.Health;
import io.understudy.part.health.MonitoredService;
import io.understudy.part.health.PortProbe;
import io.understudy.part.health.ProbeTargets;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.round.RepeatedWork;
import io.understudy.part.store.Connections;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.told.ToldState;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The licence server. It runs on both nodes and keeps nothing but in the database, so after a
 * failover the other one answers as soon as it has the address and the database takes changes.
 */
public final class LicenceService implements MonitoredService {

    /** By this file the console of the node finds this service. */
    private static final String PART = "part-licences";

    private static final int LINES = 8;
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration ADDRESSES = Duration.ofMillis(100);

    private final Deque<Closeable> open = new ArrayDeque<>();
    private final int port;
    private Supplier<Health> health;
    private Supplier<Optional<ServiceFault>> databaseFault;
    private String keyFingerprint;

    /**
     * Starts, also while no database answers.
     *
     * @throws IOException if the key or the port cannot be had
     */
    public LicenceService(LicenceSettings settings, Clock clock) throws IOException {
        port = settings.port();
        try {
            start(settings, clock);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start(LicenceSettings settings, Clock clock) throws IOException {
        Optional<ToldState> told = settings.stateFile().map(ToldState::new);
        BooleanSupplier active =
                () -> told.map(one -> one.isActive(settings.host().node())).orElse(true);
        Supplier<PartDatabase> place =
                () -> told.map(one -> one.place(settings.database())).orElse(settings.database());
        Connections connections = new Connections(place);
        LicenceComponents components = components(settings, told, clock);
        LicenceLines lines = kept(new LicenceLines(place, LINES));
        ShownCertificate certificate =
                new ShownCertificate(components.keys(), components.name(), clock);
        LicenceHealth probe =
                new LicenceHealth(
                        settings.port(),
                        () -> probeTargets(settings, told, active.getAsBoolean()),
                        certificate);
        ProductPorts ports =
                kept(
                        new ProductPorts(
                                settings.port(),
                                certificate.context(),
                                probe.counting(
                                        new ProductRoutes(
                                                lines,
                                                connections,
                                                components.desk(),
                                                components.sites(),
                                                components.pairs()))));
        for (String address : settings.addresses()) {
            ports.listen(address);
        }
        if (!settings.activeAddresses().isEmpty()) {
            kept(
                    RepeatedWork.every(
                            ADDRESSES,
                            "licence-addresses",
                            () -> ports.keep(settings.activeAddresses(), active.getAsBoolean())));
        }
        CentreCall call = new CentreCall(connections, components.centre());
        LicenceRounds rounds =
                new LicenceRounds(
                        kept(new LicenceLines(place, 1)),
                        connections,
                        components,
                        settings.host(),
                        clock);
        keyFingerprint = components.keys().keyFileFingerprint();
        Health wrongKey =
                Health.of(Health.Status.BLOCKED, "heard.health-bad-key", settings.keyFile());
        health = () -> rounds.hasWrongKey() ? wrongKey : probe.check(ports::crowdedCount);
        databaseFault =
                () -> rounds.fault().or(() -> lines.fault().filter(any -> active.getAsBoolean()));
        kept(RepeatedWork.every(ROUND, "licence-certificate", () -> rounds.keep(certificate)));
        kept(
                RepeatedWork.every(
                        ROUND,
                        "licence-rounds",
                        () -> {
                            lines.closeIdle();
                            if (active.getAsBoolean()) {
                                rounds.serve(call);
                            } else {
                                rounds.standBy();
                            }
                        }));
        if (settings.stateFile().isPresent()) {
            kept(
                    new ControlServer(
                            settings.stateFile().get().resolveSibling(PART),
                            "licence-console",
                            new SynchronisationControl(
                                    connections, call, components.centre(), components.sites()),
                            new ServiceDescriptor(
                                    settings.database(),
                                    settings.stateFile().get(),
                                    SharedLicenceSettings.of(settings, clock.getZone()).toMap())));
        }
    }

    private static List<InetAddress> probeTargets(
            LicenceSettings settings, Optional<ToldState> told, boolean active) {
        List<String> listening = new ArrayList<>(settings.addresses());
        List<String> virtual = new ArrayList<>();
        if (active) {
            listening.addAll(settings.activeAddresses());
            virtual.addAll(settings.activeAddresses());
            told.ifPresent(state -> virtual.addAll(state.addresses()));
        }
        return ProbeTargets.of(ProbeTargets.parse(listening), virtual);
    }

    @Override
    public Health checkHealth() {
        return health.get();
    }

    @Override
    public List<ServiceFault> faults() {
        return databaseFault.get().stream().toList();
    }

    @Override
    public boolean answersAt(InetAddress address) {
        return PortProbe.answers(address, port, PortProbe::connect);
    }

    @Override
    public Optional<String> keyFingerprint() {
        return Optional.of(keyFingerprint);
    }

    private static LicenceComponents components(
            LicenceSettings settings, Optional<ToldState> told, Clock clock) throws IOException {
        SecureRandom random = new SecureRandom();
        ServerKeys keys = new ServerKeys(SealedSecrets.read(settings.keyFile(), random), clock);
        ServerName name = SharedLicenceSettings.of(settings, clock.getZone()).serverName(told);
        UsageBook usage = new UsageBook(clock, settings.grace());

        TokenBook tokens = new TokenBook(clock);
        SiteBook sites = new SiteBook(keys, name, clock);
        CentreLink centre = new CentreLink(keys, name, usage, settings.synchroniseEvery(), clock);
        return new LicenceComponents(
                usage,
                new RegistrationDesk(tokens, usage, name, settings.lapse(), clock),
                keys,
                name,
                sites,
                centre,
                new PairLicences(clock));
    }

    private <T extends Closeable> T kept(T part) {
        open.push(part);
        return part;
    }

    @Override
    public void close() throws IOException {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
