package io.understudy.alerts.delivery;

import io.understudy.alerts.api.Alerts;
import io.understudy.alerts.config.AlertDestination.Channel;
import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.rule.AlarmAlerts;
import io.understudy.alerts.rule.Alert;
import io.understudy.alerts.rule.AlertState;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.EventView;
import io.understudy.host.thread.Coalesced;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.files.DurableFile;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Runs alert delivery and the SNMP agent on a node. One node is the dispatcher. It announces itself
 * and its state every two seconds, so that a successor knows what was sent.
 */
public final class AlertRuntime implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(AlertRuntime.class.getName());
    private static final PeerEndpoint<DispatcherAnnouncement, Boolean> ANNOUNCEMENT =
            PeerEndpoint.call("/notices/word", DispatcherAnnouncement.class, Boolean.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration HANDOVER_TIMEOUT = Duration.ofMillis(500);
    private static final Duration SAVE_APART = Duration.ofSeconds(1);

    private final NodeAccess node;
    private final Path file;
    private final ScheduledExecutorService thread = Threads.scheduler("understudy-notices");
    private final ScheduledExecutorService files = Threads.scheduler("understudy-notices-file");
    private final ExecutorService firstAttempts = DeliveryPool.firstAttempts();
    private final ExecutorService retries = DeliveryPool.retries();
    private final AtomicBoolean happened = new AtomicBoolean();
    private final AlertSettingsRepository settings;
    private final AlertDispatcher dispatcher;
    private final SnmpAgentSupervisor agent;
    private final AlertService service;
    private final Coalesced saving;

    /** The state that each other node has acknowledged. */
    private final Map<NodeName, AlertState> given = new HashMap<>();

    private volatile Optional<AlertState> saved;

    /**
     * @param mail creates the mail sender, which must use the given sockets
     */
    public AlertRuntime(NodeAccess node, Function<DeadlineSocketFactory, NotificationSender> mail) {
        this.node = node;
        this.file = node.data().resolve("notices").resolve("book.json");
        this.settings =
                new AlertSettingsRepository(
                        node.notices(),
                        new ClusterCipher(
                                HexFormat.of().parseHex(node.derive("notices/settings")),
                                new SecureRandom()));
        String cluster = node.node().clusterName();
        String here = node.node().name().value();
        SnmpEngine engine = new SnmpEngine(cluster, node.node().name(), node.wall(), node.nanos());
        DeadlineSocketFactory sockets = new DeadlineSocketFactory(thread, NotificationSender.LIMIT);
        Map<Channel, NotificationSender> senders = new EnumMap<>(Channel.class);
        senders.put(Channel.SNMP, new SnmpSender(engine));
        senders.put(Channel.SYSLOG, new SyslogSender(here, sockets));
        senders.put(Channel.WEBHOOK, new WebhookSender(cluster, here, node.wall()));
        senders.put(Channel.MAIL, mail.apply(sockets));
        DeliveryPool deliveries = new DeliveryPool(senders, firstAttempts, retries);
        this.saved = load();
        Function<AlertSettings, NotificationText.Context> textContext =
                s -> new NotificationText.Context(cluster, here, s.locale(), node.wall().getZone());
        this.dispatcher =
                new AlertDispatcher(
                        node.node().name(),
                        saved,
                        () -> settings.present().settings(),
                        new NodeAlertSource(node),
                        deliveries,
                        textContext,
                        thread,
                        node.wall(),
                        node.nanos());
        this.agent =
                new SnmpAgentSupervisor(engine, node.node().address(), node::view, node.nanos());
        this.service =
                new AlertService(
                        node, settings, dispatcher, deliveries, agent::problem, textContext);
        this.saving = new Coalesced(thread, files, SAVE_APART, node.nanos(), this::save);
    }

    /** The cluster as this node sees it. */
    private record NodeAlertSource(NodeAccess node) implements AlertSource {

        @Override
        public List<Alert> alarms() {
            return AlarmAlerts.of(node.view());
        }

        @Override
        public List<EventView> events(long after, int limit) {
            return node.events(after, limit);
        }

        @Override
        public long lastEvent() {
            return node.lastEvent();
        }

        @Override
        public Map<NodeName, Boolean> others() {
            return node.others();
        }

        @Override
        public void tell(boolean warning, String code, Map<String, ?> details) {
            node.tell(Optional.empty(), warning ? "WARNING" : "INFO", code, details);
        }
    }

    /** Starts the periodic work and returns immediately. */
    public void start() {
        node.server()
                .handle(
                        ANNOUNCEMENT,
                        request -> {
                            DispatcherAnnouncement announcement = request.body();
                            thread.execute(() -> heard(request.from(), announcement));
                            return announcement.book() != null || dispatcher.book().isPresent();
                        });
        service.serve();
        node.checks().register("alerts", POLL_INTERVAL, this::faults);
        node.whenHappened(this::happened);
        CommonBeat.every(thread, POLL_INTERVAL, this::look);
    }

    /** Returns the service for the web layer. */
    public Alerts notices() {
        return service;
    }

    private List<Fault> faults() {
        List<Fault> faults = new ArrayList<>(dispatcher.failingDestinations());
        String here = node.node().name().value();
        agent.problem()
                .map(why -> Fault.of("SNMP_AGENT_FAILED", Severity.WARNING, here, why.asSentence()))
                .ifPresent(fault -> faults.add(fault.onNode(here)));
        return faults;
    }

    private void look() {
        agent.look(settings.present().settings().agent());
        dispatcher.look();
        if (dispatcher.tells()) {
            node.others().keySet().forEach(other -> announce(other, true));
        }
        saveLater();
    }

    private void heard(NodeName from, DispatcherAnnouncement announcement) {
        dispatcher.heard(from, announcement);
        saveLater();
    }

    /** Coalesces a burst of events into one run. */
    private void happened() {
        if (dispatcher.tells() && happened.compareAndSet(false, true)) {
            try {
                thread.execute(
                        () -> {
                            happened.set(false);
                            dispatcher.happened();
                        });
            } catch (RejectedExecutionException e) {
                LOG.log(System.Logger.Level.DEBUG, "an event while this node ends", e);
            }
        }
    }

    private CompletableFuture<Void> announce(NodeName other, boolean tells) {
        AlertState state = dispatcher.book().orElse(null);
        boolean known = given.get(other) == state;
        return node.client()
                .call(
                        other,
                        ANNOUNCEMENT,
                        new DispatcherAnnouncement(tells, known ? null : state),
                        ANNOUNCEMENT_TIMEOUT)
                .toCompletableFuture()
                .handle((has, error) -> error == null && Boolean.TRUE.equals(has))
                .thenAccept(has -> given(other, has ? state : null));
    }

    private void given(NodeName other, AlertState state) {
        try {
            thread.execute(() -> given.put(other, state));
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "an answer while this node ends", e);
        }
    }

    private void saveLater() {
        if (!dispatcher.book().equals(saved)) {
            saving.ask();
        }
    }

    private void save() {
        Optional<AlertState> state = dispatcher.book();
        if (state.isEmpty() || state.equals(saved)) {
            return;
        }
        try {
            DurableFile.makeDirectories(file.getParent());
            DurableFile.replace(file, PeerJson.write(state.get()));
            saved = state;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The alert history cannot be saved in {0} ({1}): alerts may be sent"
                            + " again after all nodes have stopped.",
                    file,
                    e.getMessage());
        }
    }

    private Optional<AlertState> load() {
        try {
            return Files.exists(file)
                    ? Optional.ofNullable(PeerJson.read(Files.readAllBytes(file), AlertState.class))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} cannot be read ({1}): the alert history starts empty",
                    file,
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** Sends the final state to the other nodes, so that one takes over at once, and stops. */
    @Override
    public void close() {
        try {
            if (dispatcher.tells()) {
                thread.submit(this::announceHandover)
                        .get(2 * HANDOVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "the final alert state was not delivered", e);
        }
        thread.shutdownNow();
        agent.close();
        firstAttempts.shutdownNow();
        retries.shutdownNow();
        files.shutdown();
    }

    private Void announceHandover() throws Exception {
        List<CompletableFuture<Void>> said = new ArrayList<>();
        node.others().keySet().forEach(other -> said.add(announce(other, false)));
        CompletableFuture.allOf(said.toArray(CompletableFuture[]::new))
                .get(HANDOVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        return null;
    }
}
