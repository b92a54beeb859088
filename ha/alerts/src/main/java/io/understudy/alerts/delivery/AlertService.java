package io.understudy.alerts.delivery;

import io.understudy.alerts.api.Alerts;
import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.alerts.delivery.AlertSettingsRepository.Versioned;
import io.understudy.alerts.rule.DeliveryState;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.NoticesView;
import io.understudy.core.view.NoticesView.Agent;
import io.understudy.core.view.NoticesView.Reached;
import io.understudy.core.view.NoticesView.Trial;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads and changes the alert settings and sends test notifications. */
final class AlertService implements Alerts {

    private static final PeerEndpoint<TestRequest, Trial> TRIAL =
            PeerEndpoint.call("/notices/trial", TestRequest.class, Trial.class);

    /** Longer than the delivery timeout, so that the peer can report the cause. */
    private static final Duration TRIAL_LIMIT = NotificationSender.LIMIT.plusSeconds(2);

    /** Maximum concurrent tests; each one occupies a request thread. */
    private static final int TRIALS = 3;

    private final NodeAccess node;
    private final AlertSettingsRepository kept;
    private final AlertDispatcher dispatcher;
    private final DeliveryPool deliveries;
    private final Supplier<Optional<Phrase>> agentProblem;
    private final Function<AlertSettings, NotificationText.Context> textContext;
    private final Semaphore trials = new Semaphore(TRIALS);

    AlertService(
            NodeAccess node,
            AlertSettingsRepository kept,
            AlertDispatcher dispatcher,
            DeliveryPool deliveries,
            Supplier<Optional<Phrase>> agentProblem,
            Function<AlertSettings, NotificationText.Context> textContext) {
        this.node = node;
        this.kept = kept;
        this.dispatcher = dispatcher;
        this.deliveries = deliveries;
        this.agentProblem = agentProblem;
        this.textContext = textContext;
    }

    /** Asks another node to send a test notification. */
    record TestRequest(String destination, String by) {}

    /** Registers the handler for test requests from other nodes. */
    void serve() {
        node.server()
                .handle(
                        TRIAL,
                        request -> {
                            TestRequest test = request.body();
                            AlertSettings settings = kept.present().settings();
                            return settings.destination(test.destination())
                                    .map(to -> fromHere(settings, to, test.by()))
                                    .orElseGet(
                                            () ->
                                                    failed(
                                                            self(),
                                                            Phrase.of(
                                                                    "heard.no-such-destination")));
                        });
    }

    private String self() {
        return node.node().name().value();
    }

    @Override
    public NoticesView view() {
        return view(kept.present());
    }

    private NoticesView view(Versioned present) {
        AlertSettings settings = present.settings();
        return new NoticesView(
                present.version(),
                AlertSettingsFile.toTree(settings.withoutSecrets()),
                dispatcher.dispatcher().map(NodeName::value).orElse(null),
                settings.destinations().stream().map(this::reached).toList(),
                node.node().members().stream()
                        .filter(m -> m.name().equals(node.node().name()) || isNode(m))
                        .map(m -> agent(m, settings))
                        .toList());
    }

    private boolean isNode(Member member) {
        return node.others().containsKey(member.name());
    }

    private Reached reached(AlertDestination destination) {
        String name = destination.name();
        Optional<DeliveryState> progress =
                dispatcher.book().map(state -> state.courses().get(name));
        return progress.map(
                        c ->
                                new Reached(
                                        name,
                                        text(c.reached()),
                                        text(c.tried()),
                                        c.failures(),
                                        c.problem(),
                                        c.lost()))
                .orElseGet(() -> new Reached(name, null, null, 0, null, 0));
    }

    private static String text(Instant time) {
        return time == null ? null : time.toString();
    }

    private Agent agent(Member member, AlertSettings settings) {
        boolean here = member.name().equals(node.node().name());
        return new Agent(
                member.name().value(),
                HexFormat.of().formatHex(SnmpEngine.id(node.node().clusterName(), member.name())),
                settings.agent()
                        .map(a -> IpAddress.beforePort(member.address()) + ":" + a.port())
                        .orElse(null),
                here ? agentProblem.get().orElse(null) : null);
    }

    @Override
    public Changed change(Map<String, Object> settings, Optional<String> version, String by)
            throws InvalidConfigurationException, RefusedException {
        NoticesView before = view();
        Versioned now = kept.change(settings, version, by);
        node.tell(Optional.empty(), "INFO", "NOTICES_CHANGED", Map.of("by", by));
        AlertSettings written = AlertSettingsFile.read(settings).orThrow();
        boolean secrets = !written.equals(written.withoutSecrets());
        return new Changed(before, view(now), secrets);
    }

    @Override
    public List<Trial> tryOut(String destination, String by) throws RefusedException {
        AlertSettings settings = kept.present().settings();
        AlertDestination to =
                settings.destination(destination)
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.NOT_FOUND,
                                                Phrase.of("no-such-destination", destination)));
        Map<NodeName, CompletionStage<Trial>> asked = new LinkedHashMap<>();
        node.others()
                .forEach(
                        (other, heard) -> {
                            if (heard) {
                                asked.put(other, ask(other, new TestRequest(destination, by)));
                            }
                        });
        List<Trial> all = new ArrayList<>();
        all.add(fromHere(settings, to, by));
        asked.forEach(
                (other, answer) ->
                        all.add(
                                PeerClient.answered(other, answer, TRIAL_LIMIT)
                                        .orElseGet(
                                                () ->
                                                        failed(
                                                                other.value(),
                                                                Phrase.of(
                                                                        "heard.no-answer-there")))));
        return all;
    }

    private CompletionStage<Trial> ask(NodeName other, TestRequest test) {
        return node.client().call(other, TRIAL, test, TRIAL_LIMIT);
    }

    private static Trial failed(String from, Phrase why) {
        return new Trial(from, false, 0, why);
    }

    private Trial fromHere(AlertSettings settings, AlertDestination to, String by) {
        if (!trials.tryAcquire()) {
            return failed(self(), Phrase.of("heard.busy-destinations"));
        }
        try {
            long begun = node.nanos().getAsLong();
            String time = node.wall().instant().toString();
            NotificationText text =
                    NotificationText.of(
                            NotificationText.trial(to.name(), by, time),
                            textContext.apply(settings));
            Phrase problem =
                    deliveries
                            .deliver(
                                    to, List.of(text), taken -> dispatcher.tested(to.name(), taken))
                            .problem();
            long millis = TimeUnit.NANOSECONDS.toMillis(node.nanos().getAsLong() - begun);
            return new Trial(self(), problem == null, millis, problem);
        } finally {
            trials.release();
        }
    }

    @Override
    public Optional<AlertDestination> mailServer() {
        return kept.present().settings().destinations().stream()
                .filter(to -> to.mail().isPresent())
                .findFirst();
    }
}
