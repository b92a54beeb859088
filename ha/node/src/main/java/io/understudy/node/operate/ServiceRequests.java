package io.understudy.node.operate;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.service.ManualStop;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Phase;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.LogSource;
import io.understudy.host.volume.VolumeWatch;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Groups;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ServiceLogView;
import io.understudy.node.face.ServiceRequest;
import io.understudy.node.face.Services;
import io.understudy.node.face.Status;
import io.understudy.node.history.Happenings;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.service.ServiceLogs;
import io.understudy.node.service.ServiceRunner;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What operators ask of single services: start, stop, the end of the log. */
public record ServiceRequests(
        NodeConfiguration node,
        ServiceLogs logs,
        Status status,
        Recoveries recoveries,
        Happenings happenings,
        Groups groups)
        implements Services {

    private static final System.Logger LOG = System.getLogger(ServiceRequests.class.getName());

    @Override
    public void service(ServiceRequest command) throws RefusedException {
        groups.requireChangeable(command.instance());
        InstanceLoop loop = loop(command.instance());
        ServiceConfiguration service = service(loop, command.service());
        if (service.runs() == RunsOn.ACTIVE && loop.situation().phase() != Phase.ACTIVE) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("instance-not-served-by", command.instance(), node.name()),
                    loop.situation()
                            .lease()
                            .holder()
                            .map(holder -> Phrase.of("say-to-holder", holder))
                            .orElse(Phrase.of("look-who-serves")));
        }
        if (VolumeWatch.isStanding(service) || !service.kind().isStarted()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("service-only-watched-not", service.name()),
                    Phrase.of("start-or-stop-where"));
        }
        boolean moves =
                command.action() == ServiceRequest.Action.STOP
                        && service.critical()
                        && service.manualStop() == ManualStop.MOVE
                        && loop.settings().automaticFailover();
        if (moves && !command.confirmed()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of(
                            "stopping-critical-service-would", service.name(), command.instance()),
                    Phrase.of("repeat-with-yes-rest"));
        }
        begin(loop.parts().runner(service), command);
    }

    private void begin(ServiceRunner runner, ServiceRequest command) throws RefusedException {
        String service = command.service();
        happenings.asked(
                command.instance(), command.action().word() + " " + service, command.by(), "");
        switch (command.action()) {
            case START -> {
                if (!runner.startByHand(service)) {
                    throw new RefusedException(
                            ErrorCode.WRONG_STATE,
                            Phrase.of("services-are-not-run", command.instance()));
                }
            }
            case STOP -> watched(command, runner.stopByHand(service));
            case RESTART -> watched(command, runner.restartByHand(service));
        }
    }

    private static void watched(ServiceRequest command, CompletionStage<Void> stop) {
        stop.whenComplete(
                (done, problem) -> {
                    if (problem != null) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "service ''{0}'' was not stopped by hand: {1}",
                                command.service(),
                                problem.getMessage());
                    }
                });
    }

    @Override
    public ServiceLogView serviceLog(
            InstanceName instance, String name, Optional<NodeName> on, int lines, long from)
            throws RefusedException {
        ServiceConfiguration service = service(loop(instance), name);
        ClusterView view = status.view();
        NodeName source =
                on.orElseGet(() -> NodeName.of(LogSource.of(view, instance.value(), name)));
        List<String> nodes =
                view.only(one -> one.name().equals(instance.value())).groups().stream()
                        .flatMap(group -> group.nodes().stream())
                        .toList();
        if (!source.equals(node.name()) && !nodes.contains(source.value())) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND,
                    Phrase.of("log-other-node", instance, source),
                    Phrase.of("it-has", nodes));
        }
        return logs.read(source, instance, service.name(), lines, from);
    }

    private InstanceLoop loop(InstanceName instance) throws RefusedException {
        return recoveries
                .loop(instance)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.UNKNOWN_INSTANCE,
                                        Phrase.of("instance-does-not-concern", instance)));
    }

    private static ServiceConfiguration service(InstanceLoop loop, String name)
            throws RefusedException {
        InstanceConfiguration instance = loop.parts().instance();
        Optional<ServiceConfiguration> found =
                instance.services().stream().filter(s -> s.name().equals(name)).findFirst();
        return found.orElseThrow(
                () ->
                        new RefusedException(
                                ErrorCode.NOT_FOUND,
                                Phrase.of("instance-has-no-service", instance.name(), name),
                                Phrase.of(
                                        "it-has",
                                        instance.services().stream()
                                                .map(ServiceConfiguration::name)
                                                .toList())));
    }
}
