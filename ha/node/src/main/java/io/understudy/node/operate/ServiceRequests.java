package io.understudy.node.operate;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.ManualStop;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Phase;
import io.understudy.core.view.LogSource;
import io.understudy.host.volume.VolumeWatch;
import io.understudy.node.clients.InstanceClients;
import io.understudy.node.container.ContainerImages;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Groups;
import io.understudy.node.face.ImageView;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ServiceLogView;
import io.understudy.node.face.ServiceRequest;
import io.understudy.node.face.Services;
import io.understudy.node.face.Status;
import io.understudy.node.history.Happenings;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.service.ServiceLog;
import io.understudy.node.service.ServiceLogs;
import io.understudy.node.service.ServiceRunner;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Operator requests for one service: start, stop, log tail and image pull. */
public record ServiceRequests(
        NodeConfiguration node,
        ServiceLogs logs,
        ContainerImages images,
        ServiceForwarder forwarder,
        Status status,
        Recoveries recoveries,
        Happenings happenings,
        Groups groups)
        implements Services {

    private static final System.Logger LOG = System.getLogger(ServiceRequests.class.getName());

    @Override
    public NodeName service(ServiceRequest command) throws RefusedException {
        InstanceLoop loop = loop(command.instance());
        ServiceConfiguration service = service(loop, command.service());
        NodeName target = command.node().orElseGet(() -> defaultNode(loop, service));
        if (target.equals(node.name())) {
            executeHere(command);
        } else {
            requireNodeOf(command.instance(), target);
            forwarder.send(target, command);
        }
        return target;
    }

    private NodeName defaultNode(InstanceLoop loop, ServiceConfiguration service) {
        return service.runs() == RunsOn.BOTH || loop.situation().phase() == Phase.ACTIVE
                ? node.name()
                : loop.situation().lease().holder().orElse(node.name());
    }

    /** Acts on this node's copy of the service. */
    public void executeHere(ServiceRequest command) throws RefusedException {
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
                            .filter(holder -> !holder.equals(node.name()))
                            .map(
                                    holder ->
                                            Phrase.of(
                                                    "service.name-active-node",
                                                    holder,
                                                    command.action().word(),
                                                    command.instance(),
                                                    service.name()))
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
        begin(loop.parts().runner(service), loop.parts().clients(), command);
    }

    private void begin(ServiceRunner runner, InstanceClients clients, ServiceRequest command)
            throws RefusedException {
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
            case RESTART -> watched(command, clients.restart(() -> runner.restartByHand(service)));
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
        InstanceLoop loop = loop(instance);
        boolean database =
                loop.parts().instance().databases().stream()
                        .anyMatch(one -> name.equals(ServiceLog.DATABASE + one.name()));
        String log = database ? name : service(loop, name).name();
        NodeName source =
                on.orElseGet(
                        () -> NodeName.of(LogSource.of(status.view(), instance.value(), name)));
        requireNodeOf(instance, source);
        return logs.read(source, instance, log, lines, from);
    }

    @Override
    public ImageView image(InstanceName instance, String service) throws RefusedException {
        InstanceLoop loop = loop(instance);
        container(loop, service);
        return images.view(loop.parts().instance(), service);
    }

    @Override
    public ImageView pullImage(InstanceName instance, String service, Optional<String> image)
            throws RefusedException {
        InstanceLoop loop = loop(instance);
        String configured = container(loop, service).image();
        return images.pull(loop.parts().instance(), service, image.orElse(configured));
    }

    private static ContainerConfiguration container(InstanceLoop loop, String name)
            throws RefusedException {
        return service(loop, name)
                .container()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.WRONG_STATE,
                                        Phrase.of("container.other-kind", name),
                                        Phrase.of("container.other-kind.next")));
    }

    private void requireNodeOf(InstanceName instance, NodeName named) throws RefusedException {
        List<String> nodes =
                status.view(instance).groups().stream()
                        .flatMap(group -> group.nodes().stream())
                        .toList();
        if (!named.equals(node.name()) && !nodes.contains(named.value())) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND,
                    Phrase.of("log-other-node", instance, named),
                    Phrase.of("it-has", nodes));
        }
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
