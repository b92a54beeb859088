package io.understudy.aaa.server;

import io.understudy.aaa.certificate.PublishedCrls;
import io.understudy.aaa.change.Contacts;
import io.understudy.aaa.change.OrderKeeper;
import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.directory.DirectoryServers;
import io.understudy.aaa.drop.Drops;
import io.understudy.aaa.eap.EapLogins;
import io.understudy.aaa.eap.PasswordMethods;
import io.understudy.aaa.enforcement.SessionMonitor;
import io.understudy.aaa.journal.Journal;
import io.understudy.aaa.journal.JournalMasker;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.login.ChargeableIdentities;
import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.SlowHashes;
import io.understudy.aaa.metric.LoginMetrics;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.place.SessionPlaces;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyFile;
import io.understudy.aaa.policy.PolicyOptions;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.proxy.RealmProxy;
import io.understudy.aaa.quota.QuotaRules;
import io.understudy.aaa.quota.UsageReporter;
import io.understudy.aaa.radsec.RadSecListener;
import io.understudy.aaa.radsec.RadSecSettings;
import io.understudy.aaa.radsec.RadSecTls;
import io.understudy.aaa.session.Delivery;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.aaa.store.PolicyFollower;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.aaa.store.Retention;
import io.understudy.aaa.store.SecretEncryption;
import io.understudy.aaa.store.TableMaintenance;
import io.understudy.aaa.tacacs.TacacsDesk;
import io.understudy.aaa.tacacs.TacacsServer;
import io.understudy.aaa.totp.TotpVerifier;
import io.understudy.aaa.traffic.ActivityRepository;
import io.understudy.aaa.traffic.ClientTraffic;
import io.understudy.aaa.traffic.FailureCause;
import io.understudy.aaa.traffic.PortMonitor;
import io.understudy.aaa.traffic.Protocol;
import io.understudy.aaa.tunnel.TunnelSettings;
import io.understudy.aaa.tunnel.Tunnels;
import io.understudy.aaa.view.RadiusStatistics;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.threads.Threads;
import io.understudy.part.control.ControlServer;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.health.Health;
import io.understudy.part.health.MonitoredService;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.round.RepeatedWork;
import io.understudy.part.settings.Setting;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.store.WritableCopy;
import io.understudy.part.told.ToldState;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The whole server: two ports, a snapshot of the policy, and what is written down. */
public final class RadiusServer implements MonitoredService {

    private static final System.Logger LOG = System.getLogger(RadiusServer.class.getName());
    private static final int SLOW_WAITING = 200;

    /** By this file the console of the node finds this server. */
    private static final String PART = "part-aaa";

    private static final Journal.Limits JOURNAL = new Journal.Limits(64L << 20, 4L << 30);
    private static final Duration KEPT_WITHOUT_DATABASE = Duration.ofDays(7);

    private final Clock clock;
    private final PolicyOptions rules;
    private final SecureRandom random = new SecureRandom();
    private final Drops drops = new Drops();
    private final ClientTraffic traffic;
    private final LoginMetrics metrics = new LoginMetrics();
    private final PolicyCompiler compiler = new PolicyCompiler(this::compile);
    private final Deque<Closeable> open = new ArrayDeque<>();
    private final Deque<Door> ports = new ArrayDeque<>();
    private final Contacts contacts = new Contacts();
    private Optional<SessionPlaces> places = Optional.empty();
    private Optional<TermsEnforcer> terms = Optional.empty();
    private Optional<DirectoryUsers> directory = Optional.empty();
    private Optional<TotpVerifier> codes = Optional.empty();
    private volatile Optional<Policy> policy = Optional.empty();
    private String problem = "";
    private RadiusHealth health;
    private Supplier<Optional<ServiceFault>> databaseFault = Optional::empty;
    private Supplier<List<ServiceFault>> sessionFaults = List::of;
    private final List<PublishedCrls> revocationChecks = new CopyOnWriteArrayList<>();
    private Optional<RealmProxy> proxy = Optional.empty();
    private Supplier<Optional<Health>> tunnelProblem = Optional::empty;
    private Supplier<Health> certificateHealth = () -> Health.HEALTHY;
    private Supplier<Health> dataHealth = () -> Health.HEALTHY;
    private Optional<String> keyFingerprint = Optional.empty();

    /**
     * Starts; returns when devices may ask.
     *
     * @throws IOException if no port can be opened, or nothing can be written
     */
    public RadiusServer(RadiusSettings settings, Clock clock) throws IOException {
        this.clock = clock;
        this.rules = settings.rules();
        this.traffic = new ClientTraffic(this::device, clock, System::nanoTime);
        try {
            start(settings);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Devices wait for a server that is started again, so the order counts: the ports first, at
     * which their repetitions wait, then what answers them, and the database last.
     */
    private void start(RadiusSettings settings) throws IOException {
        PrivateFiles.dataDirectory(
                settings.data(),
                List.of(
                        "journal",
                        "logins.log",
                        "message-authenticator",
                        "tunnels",
                        ChargeableIdentities.OWN_KEY,
                        "last-policy"));
        Journal journal =
                new Journal(PrivateFiles.directory(settings.data().resolve("journal")), JOURNAL);
        open.push(journal);
        Supplier<Set<InetAddress>> addresses = addresses(settings);
        health = new RadiusHealth(settings, addresses, random, System::nanoTime);
        Doors doors =
                new Doors(
                        addresses,
                        door("radius-logins", settings.loginPort(), addresses),
                        door("radius-accounting", settings.accountingPort(), addresses));
        Dictionary.load(settings.dictionaryDirectory())
                .forEach(line -> LOG.log(System.Logger.Level.WARNING, "{0}", line));
        LoginLog log = new LoginLog(settings.data().resolve("logins.log"));
        open.push(log);
        if (settings.directory().isPresent()) {
            DirectoryServers site = new DirectoryServers(settings.directory().get());
            open.push(site);
            directory = Optional.of(new DirectoryUsers(site));
        }
        if (settings.database().isPresent()) {
            startWithDatabase(settings, doors, journal, log);
        } else {
            PolicyFile file = new PolicyFile(settings.policyFile().orElseThrow());
            listen(settings, doors, journal, log::add, () -> load(file));
            every(Duration.ofSeconds(1), "radius-policy", () -> load(file));
            every(Duration.ofHours(1), "radius-journal", () -> tidy(journal));
        }
        every(Duration.ofMinutes(10), "radius-journal-masking", new JournalMasker(journal)::run);
        every(Duration.ofMinutes(1), "radius-drops", drops::tell);
    }

    private record Doors(Supplier<Set<InetAddress>> addresses, Door logins, Door accounting) {}

    /**
     * Begins to answer.
     *
     * @param firstPolicy reads it, while FreeRADIUS starts
     */
    private void listen(
            RadiusSettings settings,
            Doors doors,
            Journal journal,
            Consumer<LoginRecord> record,
            Runnable firstPolicy)
            throws IOException {
        int threads = Runtime.getRuntime().availableProcessors();
        ThreadPoolExecutor slow = Threads.pool("radius-slow", threads, SLOW_WAITING);
        open.push(slow::shutdownNow);
        AtomicReference<Tunnels> opened = new AtomicReference<>();
        Logins logins =
                new Logins(
                        new SlowHashes(random),
                        () -> withoutTunnels(settings, opened.get()),
                        directory,
                        codes);
        LoginJudge judge =
                new LoginJudge(
                        logins,
                        places,
                        terms,
                        settings.federation(),
                        new ChargeableIdentities(settings.keyFile(), settings.data(), random),
                        record,
                        clock,
                        settings.node());
        Optional<RadSecTls> tls =
                settings.radSec().isPresent()
                        ? Optional.of(
                                new RadSecTls(
                                        settings.radSec().get(),
                                        settings.radSec()
                                                .filter(files -> files.crls().isEmpty())
                                                .flatMap(
                                                        files ->
                                                                publishedCrls(
                                                                        settings,
                                                                        "RadSec",
                                                                        RadiusKeys.RADSEC_CRLS,
                                                                        files.authorities())),
                                        settings.data().resolve("radsec-names"),
                                        clock))
                        : Optional.empty();
        tls.ifPresent(one -> every(Duration.ofSeconds(1), "radsec-crls", one::reviewConnections));
        proxy = settings.proxy().map(realms -> new RealmProxy(realms, tls, random, clock));
        proxy.ifPresent(open::push);
        settings.federation().resolve();
        every(Duration.ofSeconds(30), "radius-federation", settings.federation()::resolve);
        EapLogins eap =
                new EapJudge(
                        () -> policy,
                        logins,
                        judge,
                        slow,
                        settings.tunnels()
                                .filter(files -> files.crls().isEmpty())
                                .flatMap(TunnelSettings::users)
                                .flatMap(
                                        file ->
                                                publishedCrls(
                                                        settings,
                                                        "EAP-TLS",
                                                        RadiusKeys.USER_CRLS,
                                                        file)));
        Optional<Tunnels> tunnels = tunnels(settings, eap);
        tunnels.ifPresent(opened::set);
        firstPolicy.run();
        rehearse();
        LoginDesk desk =
                new LoginDesk(
                        () -> policy,
                        monitor(Protocol.AUTHENTICATION),
                        settings.limitPerDevice(),
                        contacts,
                        judge,
                        new Signers(settings.data().resolve("message-authenticator"), clock),
                        slow,
                        tunnels,
                        new PasswordMethods(random, eap),
                        proxy,
                        settings.federation());
        desk.reportResponseTimes(metrics::countResponse);
        AccountingDesk accounting =
                new AccountingDesk(
                        () -> policy,
                        monitor(Protocol.ACCOUNTING),
                        settings.limitPerDevice(),
                        contacts,
                        journal,
                        proxy,
                        clock);
        if (settings.tacacsPort().isPresent()) {
            TacacsDesk administrators =
                    new TacacsDesk(
                            () -> policy, logins, slow, journal, record, clock, settings.node());
            open.push(
                    new TacacsServer(
                            settings.tacacsPort().get(),
                            doors.addresses(),
                            () -> policy,
                            monitor(Protocol.TACACS),
                            administrators));
        }
        monitorTraffic(settings, desk, accounting);
        tunnels.ifPresent(Tunnels::awaitStart);
        doors.logins().start(health.logins().before(desk));
        doors.accounting().start(health.accounting().before(accounting));
        Optional<Integer> radSecPort = settings.radSec().flatMap(RadSecSettings::port);
        if (radSecPort.isPresent()) {
            listenOverTls(radSecPort.get(), tls.orElseThrow(), doors, desk, accounting);
        }
    }

    private Optional<PublishedCrls> publishedCrls(
            RadiusSettings settings, String protocol, Setting filesKey, Path authorities) {
        if (!settings.checksRevocation()) {
            return Optional.empty();
        }
        PublishedCrls crls = new PublishedCrls(protocol, filesKey, authorities, clock);
        revocationChecks.add(crls);
        return Optional.of(crls);
    }

    private Optional<Device> device(InetAddress address) {
        return policy.flatMap(known -> known.device(address));
    }

    private PortMonitor monitor(Protocol protocol) {
        return new PortMonitor(protocol, drops, traffic);
    }

    private void monitorTraffic(RadiusSettings settings, Desk logins, Desk accounting) {
        Optional<ToldState> state = settings.stateFile().map(ToldState::new);
        every(
                Duration.ofSeconds(1),
                "radius-traffic",
                () -> {
                    logins.reportUnanswered(FailureCause.UNDECIDED);
                    accounting.reportUnanswered(FailureCause.NOT_STORED);
                    traffic.review(state.map(told -> told.isActive(settings.node())).orElse(true));
                });
    }

    private void listenOverTls(int port, RadSecTls tls, Doors doors, Desk logins, Desk accounting)
            throws IOException {
        RadSecListener listener =
                new RadSecListener(
                        port,
                        doors.addresses(),
                        tls,
                        this::device,
                        monitor(Protocol.RADSEC),
                        (request, device, from, reply) ->
                                (request.code() == Packet.ACCOUNTING_REQUEST ? accounting : logins)
                                        .receiveOverTls(request, device, from, reply));
        open.push(listener);
        every(Duration.ofMillis(250), "radsec-addresses", listener::followAddresses);
    }

    private Optional<Tunnels> tunnels(RadiusSettings settings, EapLogins judge) throws IOException {
        Optional<String> missing = TunnelSettings.missing(settings.tunnels());
        if (missing.isPresent()) {
            LOG.log(
                    settings.tunnels().isPresent()
                            ? System.Logger.Level.WARNING
                            : System.Logger.Level.INFO,
                    "no logins by PEAP, TTLS and TLS: {0}",
                    missing.get());
            return Optional.empty();
        }
        Tunnels tunnels =
                new Tunnels(
                        settings.data().resolve("tunnels"),
                        settings.tunnels().orElseThrow(),
                        random,
                        judge,
                        clock);
        open.push(tunnels);
        Health silent =
                Health.of(
                        Health.Status.BLOCKED,
                        "heard.health-freeradius",
                        settings.data().resolve("tunnels.log"));
        tunnelProblem = () -> tunnels.isSilent() ? Optional.of(silent) : Optional.empty();
        Health mismatched =
                Health.of(
                        Health.Status.DEGRADED,
                        "heard.health-radius-key-pair",
                        settings.tunnels().orElseThrow().certificate(),
                        settings.tunnels().orElseThrow().key());
        certificateHealth = () -> tunnels.usesPreviousCertificate() ? mismatched : Health.HEALTHY;
        every(Duration.ofSeconds(1), "radius-tunnels", tunnels::probe);
        every(
                Duration.ofDays(1),
                "radius-certificate",
                () ->
                        settings.tunnels()
                                .flatMap(files -> files.endsSoon(clock.instant()))
                                .ifPresent(words -> LOG.log(System.Logger.Level.WARNING, words)));
        return Optional.of(tunnels);
    }

    private static String withoutTunnels(RadiusSettings settings, Tunnels tunnels) {
        return tunnels == null
                ? TunnelSettings.missing(settings.tunnels()).orElse("")
                : "FreeRADIUS does not run; see " + settings.data().resolve("tunnels.log");
    }

    /** The first login would wait seconds for what Java loads then: nobody's goes before it. */
    private void rehearse() {
        ByteBuffer request = ByteBuffer.allocate(59).put((byte) Packet.ACCESS_REQUEST);
        request.putShort(2, (short) request.capacity());
        request.put(20, new byte[] {Attribute.USER_NAME, 3, 'x', Attribute.USER_PASSWORD, 18});
        request.put(41, new byte[] {Attribute.MESSAGE_AUTHENTICATOR, 18}).rewind();
        Device device = new Device("nobody", new byte[] {'x'}, Device.Demand.NO);
        PolicyTables nobody = new PolicyTables(null, null, null, null, null, null);
        try {
            Packet packet = Packet.read(request);
            Proof.hasMessageAuthenticator(packet, device.secret());
            LoginVerdict verdict =
                    new Logins(new SlowHashes(random))
                            .decide(
                                    packet,
                                    device,
                                    new Policy(nobody, clock.getZone()),
                                    clock.instant());
            Proof.answer(packet, Packet.ACCESS_REJECT, verdict.answer(), device.secret());
        } catch (MalformedPacketException e) {
            throw new IllegalStateException("the packet above is whole", e);
        }
    }

    private static Supplier<Set<InetAddress>> addresses(RadiusSettings settings) {
        Supplier<Set<InetAddress>> usual =
                settings.addresses().isEmpty() ? new AddressesHere() : settings::addresses;
        if (settings.activeAddresses().isEmpty() || settings.stateFile().isEmpty()) {
            return usual;
        }
        ToldState told = new ToldState(settings.stateFile().get());
        return () -> {
            Set<InetAddress> all = new HashSet<>(usual.get());
            if (told.isActive(settings.node())) {
                all.addAll(settings.activeAddresses());
            }
            return all;
        };
    }

    private Door door(String name, int port, Supplier<Set<InetAddress>> addresses)
            throws IOException {
        Door door = new Door(name, port, addresses);
        ports.push(door);
        if (door.width() == 0) {
            throw new BindException("port " + port + " cannot be opened on any address");
        }
        return door;
    }

    private Optional<SealedSecrets> secrets(RadiusSettings settings) throws IOException {
        if (settings.keyFile().isPresent()) {
            return Optional.of(SealedSecrets.read(settings.keyFile().get(), random));
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "secrets of devices stay readable in the database: there is no radius.key-file");
        return Optional.empty();
    }

    /** Reads from one thread and writes from another: neither holds up the other, or a login. */
    private void startWithDatabase(
            RadiusSettings settings, Doors doors, Journal journal, LoginLog log)
            throws IOException {
        Optional<SealedSecrets> secrets = secrets(settings);
        PartDatabase usual = settings.database().orElseThrow();
        Optional<ToldState> told = settings.stateFile().map(ToldState::new);
        Supplier<PartDatabase> place = () -> told.map(t -> t.place(usual)).orElse(usual);
        PolicyFollower follower =
                new PolicyFollower(
                        place,
                        secrets,
                        settings.data().resolve("last-policy"),
                        settings.capacity().users(),
                        (shared, users) -> policy = Optional.of(compiler.compile(shared, users)));
        open.push(follower::close);
        keyFingerprint = secrets.map(SealedSecrets::fingerprint);
        secrets.ifPresent(key -> health.logins().sharePairSecret(key.derive("status probe")));
        String keyFile = settings.keyFile().map(Path::toString).orElse("radius.key-file");
        WritableCopy housekeeping = RadiusTables.writable(place);
        Retention retention =
                new Retention(
                        housekeeping,
                        settings.capacity(),
                        () -> policy.filter(loaded -> follower.isUpToDate()),
                        clock,
                        () ->
                                told.filter(
                                                state ->
                                                        state.isActive(settings.node())
                                                                && !state.standsAlone())
                                        .isPresent());
        open.push(retention::close);
        dataHealth = () -> follower.health(keyFile).or(compiler.health()).or(retention.health());
        SessionPlaces given = new SessionPlaces(RadiusTables.writable(place), clock);
        open.push(given);
        places = Optional.of(given);
        TotpVerifier verifier = new TotpVerifier(place, secrets, TermsEnforcer.DEADLINE);
        open.push(verifier);
        codes = Optional.of(verifier);
        TermsEnforcer enforcer =
                new TermsEnforcer(
                        place,
                        settings.poolLease(),
                        TermsEnforcer.DEADLINE,
                        settings.quotaMessage());
        open.push(enforcer);
        terms = Optional.of(enforcer);
        Consumer<LoginRecord> record =
                login -> {
                    metrics.count(login);
                    log.add(login);
                    // The file has it too: a full queue costs the table a row, and no login waits.
                    journal.addDeferred(login.bytes());
                };
        listen(settings, doors, journal, record, follower::begin);
        every(Duration.ofMillis(250), "radius-policy", follower::look);
        every(Duration.ofSeconds(1), "radius-policy-verify", follower::verify);
        every(Duration.ofSeconds(1), "radius-policy-problems", compiler::logProblems);

        Delivery delivery =
                new Delivery(
                        journal,
                        RadiusTables.writable(place),
                        settings.node(),
                        clock,
                        rules.realms());
        open.push(delivery::close);
        SessionMonitor sessions =
                new SessionMonitor(
                        RadiusTables.writable(place),
                        () -> policy,
                        follower::version,
                        new QuotaRules(directory),
                        enforcer::requestQuotaIndex,
                        settings.sessionEnforcement(),
                        clock);
        open.push(sessions);
        delivery.reportTo(sessions::reported);
        sessionFaults = sessions::faults;
        every(Duration.ofMillis(250), "radius-session-monitor", sessions::run);
        every(Duration.ofMillis(250), "radius-delivery", delivery::deliver);
        TableMaintenance maintenance =
                new TableMaintenance(housekeeping, secrets, settings.encryption());
        open.push(maintenance::close);
        ActivityRepository activity = new ActivityRepository(housekeeping, traffic);
        every(
                Duration.ofSeconds(1),
                "radius-maintenance",
                () -> {
                    retention.run();
                    maintenance.run();
                    activity.save();
                });
        every(Duration.ofSeconds(1), "radius-indexes", enforcer::maintain);
        OrderKeeper orders =
                new OrderKeeper(
                        RadiusTables.writable(place),
                        () -> policy,
                        contacts,
                        settings.sessionAttributes(),
                        random,
                        clock,
                        settings.node());
        open.push(orders);
        every(Duration.ofMillis(500), "radius-orders", orders::look);
        databaseFault =
                () ->
                        delivery.fault()
                                .or(follower::fault)
                                .or(enforcer::fault)
                                .or(sessions::fault)
                                .or(given::fault)
                                .or(verifier::fault)
                                .or(orders::fault);
        if (settings.stateFile().isPresent()) {
            openControlPort(settings, usual, settings.stateFile().get(), retention);
        }
    }

    /** Publishes what the application needs to manage this server's tables. */
    private void openControlPort(
            RadiusSettings settings, PartDatabase database, Path stateFile, Retention retention)
            throws IOException {
        String run = UUID.randomUUID().toString();
        int maxUsers = settings.capacity().users().users();
        Supplier<RadiusStatistics> statistics =
                () ->
                        new RadiusStatistics(
                                run,
                                metrics.counts(),
                                drops.totals(),
                                compiler.users().size(),
                                maxUsers,
                                retention.tableBytes());
        Map<String, String> published = new HashMap<>();
        published.put(RadiusControl.MAX_USERS, Integer.toString(maxUsers));
        published.put(RadiusControl.TIME_ZONE, clock.getZone().getId());
        settings.selfService()
                .ifPresent(
                        groups ->
                                published.put(
                                        RadiusControl.SELF_SERVICE,
                                        groups.isBlank() ? RadiusControl.ALL_GROUPS : groups));
        if (settings.dictionaryDirectory().isPresent()) {
            published.put(
                    RadiusControl.DICTIONARY_DIRECTORY,
                    settings.dictionaryDirectory().get().toAbsolutePath().toString());
            published.put(RadiusControl.DICTIONARY_READ_AT, clock.instant().toString());
        }
        if (settings.keyFile().isPresent() && settings.encryption() != SecretEncryption.NONE) {
            published.put(
                    RadiusControl.KEY_FILE, settings.keyFile().get().toAbsolutePath().toString());
        }
        ToldState told = new ToldState(stateFile);
        UsageReporter usage =
                new UsageReporter(
                        () -> told.place(database),
                        new QuotaRules(directory),
                        terms.orElseThrow()::requestQuotaIndex,
                        clock);
        open.push(usage);
        open.push(
                new ControlServer(
                        stateFile.resolveSibling(PART),
                        "radius-control",
                        new RadiusControl(
                                () -> policy,
                                statistics,
                                usage,
                                directory,
                                codes,
                                clock,
                                settings.node()),
                        new ServiceDescriptor(database, stateFile, published)));
    }

    private void every(Duration pause, String name, Runnable work) {
        open.push(RepeatedWork.every(pause, name, work));
    }

    /** Nothing takes these records; they are there for a database that is configured later. */
    private void tidy(Journal journal) {
        try {
            journal.tidy(Long.MAX_VALUE, clock.instant().minus(KEPT_WITHOUT_DATABASE));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the journal cannot be tidied up: {0}", e);
        }
    }

    /** A file with a mistake changes nothing: the last good one holds. */
    private void load(PolicyFile file) {
        try {
            file.changed().ifPresent(this::use);
        } catch (IOException | RuntimeException e) {
            if (!problem.equals(String.valueOf(e.getMessage()))) {
                problem = String.valueOf(e.getMessage());
                LOG.log(
                        System.Logger.Level.ERROR,
                        "devices and users stay as they were: {0}",
                        problem);
            }
        }
    }

    private Policy compile(PolicyTables tables) {
        Policy next = new Policy(tables, clock.getZone(), rules);
        next.problems().forEach(line -> LOG.log(System.Logger.Level.WARNING, "{0}", line));
        return next;
    }

    private void use(PolicyTables tables) {
        Policy next = compile(tables);
        policy = Optional.of(next);
        problem = "";
        LOG.log(
                System.Logger.Level.INFO,
                "{0} devices and {1} users with rules of their own",
                tables.nas().size(),
                next.users());
    }

    @Override
    public Health checkHealth() {
        if (policy.isEmpty()) {
            return Health.of(Health.Status.WAITING, "heard.health-no-data");
        }
        return health.checkPorts()
                .or(tunnelProblem)
                .orElseGet(() -> dataHealth.get().or(certificateHealth.get()));
    }

    @Override
    public List<ServiceFault> faults() {
        List<ServiceFault> faults = new ArrayList<>(traffic.faults());
        databaseFault.get().ifPresent(faults::add);
        faults.addAll(sessionFaults.get());
        revocationChecks.forEach(crls -> crls.fault().ifPresent(faults::add));
        proxy.ifPresent(realms -> faults.addAll(realms.faults()));
        return faults;
    }

    @Override
    public boolean answersAt(InetAddress address) {
        return health.logins().answersAt(address);
    }

    @Override
    public Optional<String> keyFingerprint() {
        return keyFingerprint;
    }

    /** Ends in good order: what was answered is on the disk. */
    @Override
    public void close() throws IOException {
        while (!ports.isEmpty()) {
            ports.pop().close();
        }
        while (!open.isEmpty()) {
            open.pop().close();
        }
        drops.tell();
    }
}
