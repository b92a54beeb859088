package io.understudy.ejb.services;

import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.core.metric.Sample;
import io.understudy.core.node.NodeName;
import io.understudy.ejb.clusters.OtherClusters;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Groups;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.node.service.BuiltInCheck;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Service management on a running node: takes requests, and supervises settings and certificates.
 */
public final class ServiceRuntime implements ServiceManagement, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ServiceRuntime.class.getName());
    private static final Duration RECONCILE_EVERY = Duration.ofSeconds(1);
    private static final Duration MAINTAIN_EVERY = Duration.ofMinutes(1);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(15);

    private final NodeAccess node;
    private final Groups groups;
    private final ServiceRepository repository;
    private final ServicePeers peers;
    private final DataKeys keys;
    private final OtherClusters otherClusters;
    private final CertificateMonitor certificates;
    private final NodeLicenceCheck licences;
    private final ReentrantLock changing = new ReentrantLock();
    private final ScheduledExecutorService thread = Threads.scheduler("understudy-services");
    private String lastError = "";

    private interface Task {
        void run() throws RefusedException;
    }

    private interface Change {
        void run(ChangeWorkflow workflow) throws InvalidConfigurationException, RefusedException;
    }

    /** Starts nothing yet. */
    public ServiceRuntime(NodeAccess node, Groups groups, ServiceRegistry registry) {
        SecureRandom random = new SecureRandom();
        this.node = node;
        this.groups = groups;
        this.repository =
                new ServiceRepository(
                        node.services(),
                        cipher(node, "services/settings", random),
                        ServiceFiles.root(node.data()).resolve("document.json"));
        this.peers = new ServicePeers(node, cipher(node, "services/calls", random));
        this.otherClusters =
                new OtherClusters(
                        new StoredClusters(repository, cipher(node, "clusters/tokens", random)),
                        node.nanos());
        this.keys = new DataKeys(registry, random);
        this.certificates = new CertificateMonitor(node, repository);
        this.licences = new NodeLicenceCheck(node, registry);
    }

    private static ClusterCipher cipher(NodeAccess node, String purpose, SecureRandom random) {
        return new ClusterCipher(HexFormat.of().parseHex(node.derive(purpose)), random);
    }

    /** Starts the periodic work and returns at once. */
    public void start() {
        peers.serve();
        Runnable reconcile =
                () -> logFailure(() -> peers.supervisor().reconcile(repository.read()));
        thread.execute(reconcile);
        CommonBeat.every(thread, RECONCILE_EVERY, reconcile);
        CommonBeat.every(thread, MAINTAIN_EVERY, () -> logFailure(this::maintain));
        node.checks().register("service-certificates", CHECK_EVERY, certificates::faults);
        node.checks().register("node-licences", MAINTAIN_EVERY, licences::faults);
    }

    private void maintain() throws RefusedException {
        repository.encryptAgainIfNeeded(node.node().name().value());
        certificates.check();
    }

    /** A failure must not end the periodic work, nor fill the log. */
    private void logFailure(Task task) {
        try {
            task.run();
        } catch (RefusedException | RuntimeException e) {
            if (!e.toString().equals(lastError)) {
                lastError = e.toString();
                LOG.log(System.Logger.Level.WARNING, "cannot maintain the service settings", e);
            }
        }
    }

    @Override
    public List<ServiceView> list(Locale locale) throws RefusedException {
        ServiceViews views = views(locale);
        return Stream.of(ServiceType.values()).map(views::service).toList();
    }

    private ServiceViews views(Locale locale) throws RefusedException {
        return new ServiceViews(node, peers, repository.read(), locale);
    }

    @Override
    public ServiceChange enable(ServiceType type, EnableRequest request, ChangeOptions options)
            throws InvalidConfigurationException, RefusedException {
        return change(type, options, true, workflow -> workflow.enable(request, keys));
    }

    @Override
    public ServiceChange disable(ServiceType type, Optional<String> group, ChangeOptions options)
            throws InvalidConfigurationException, RefusedException {
        return change(type, options, false, workflow -> workflow.disable(group));
    }

    @Override
    public ServiceChange configure(
            ServiceType type,
            Map<String, String> settings,
            Optional<String> version,
            ChangeOptions options)
            throws InvalidConfigurationException, RefusedException {
        return change(type, options, false, workflow -> workflow.configure(settings, version));
    }

    private ServiceChange change(
            ServiceType type, ChangeOptions options, boolean withNextSteps, Change change)
            throws InvalidConfigurationException, RefusedException {
        lock();
        try {
            ChangeWorkflow workflow =
                    new ChangeWorkflow(node, groups, repository, peers, type, options);
            change.run(workflow);
            ServiceViews views = views(options.locale());
            ServiceView service = views.service(type);
            return new ServiceChange(
                    service,
                    !workflow.changes().isEmpty(),
                    options.dryRun(),
                    workflow.changes(),
                    workflow.warnings(),
                    withNextSteps && service.enabled() && service.managed()
                            ? views.nextSteps(type)
                            : List.of());
        } finally {
            changing.unlock();
        }
    }

    private void lock() throws RefusedException {
        try {
            if (changing.tryLock(10, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new RefusedException(
                ErrorCode.REFUSED, Phrase.of("services.busy"), Phrase.of("services.busy.next"));
    }

    @Override
    public SettingsView settings(ServiceType type, Locale locale) throws RefusedException {
        return views(locale).settings(type);
    }

    @Override
    public List<ServiceTest> test(ServiceType type, Locale locale) throws RefusedException {
        List<NodeName> nodes = new GroupLayout(node.node(), node.groups()).nodesOf(type);
        if (nodes.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("services.disabled", type.id()),
                    Phrase.of("services.disabled.next", type.id()));
        }
        return nodes.stream().map(target -> test(type, target, locale)).toList();
    }

    private ServiceTest test(ServiceType type, NodeName target, Locale locale) {
        BuiltInCheck.Result result = peers.test(target, type);
        Phrase passed =
                switch (type) {
                    case RADIUS -> Phrase.of("services.tested.radius");
                    case DEVICES -> Phrase.of("services.tested.devices");
                    case LICENCES -> Phrase.of("services.tested.licences");
                    case PRESENCE -> Phrase.of("services.tested.presence");
                };
        Phrase detail = result.problem() == null ? passed : result.problem();
        return new ServiceTest(target.value(), result.passed(), detail.in(locale));
    }

    @Override
    public String authority(ServiceType type) throws RefusedException {
        Snapshot stored = repository.read();
        if (stored.of(type).identity() == null) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND,
                    Phrase.of("services.no-authority", type.id()),
                    Phrase.of("services.no-authority.next"));
        }
        return stored.of(type).identity().authority();
    }

    @Override
    public OtherClusters otherClusters() {
        return otherClusters;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    @Override
    public List<Sample> samples() {
        return licences.samples();
    }
}
