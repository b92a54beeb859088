package io.understudy.ejb.services;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.NodeStatus.ProcessStatus;
import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Keeps this node's service files equal to the replicated settings, and restarts a service when
 * they change. The active node waits until the standby works with the new settings, so settings
 * that break a service stop at the standby. A service ends with this process, so after a crash it
 * cannot be running with older files than those on disk.
 */
final class ServiceSupervisor {

    private static final System.Logger LOG = System.getLogger(ServiceSupervisor.class.getName());

    private final NodeAccess node;
    private final ServiceRepository repository;
    private final Function<NodeName, Optional<NodeStatus>> peerStatus;
    private final Map<ServiceType, Applied> applied = new ConcurrentHashMap<>();
    private final Map<ServiceType, Phrase> writeErrors = new ConcurrentHashMap<>();

    /**
     * The files on disk.
     *
     * @param restart completes when no process with earlier files is left
     */
    private record Applied(
            String revision, Map<String, String> files, CompletableFuture<Void> restart) {}

    ServiceSupervisor(
            NodeAccess node,
            ServiceRepository repository,
            Function<NodeName, Optional<NodeStatus>> peerStatus) {
        this.node = node;
        this.repository = repository;
        this.peerStatus = peerStatus;
    }

    /** Applies changed settings to the services that run here. */
    synchronized void reconcile() throws RefusedException {
        GroupLayout layout = new GroupLayout(node.node(), node.groups());
        for (ServiceType type : ServiceType.values()) {
            Optional<Deployment> deployment = layout.findOwn(type).filter(Deployment::managed);
            StoredService service = repository.read().of(type);
            if (deployment.isPresent() && service.settings().containsKey(type.keySetting())) {
                try {
                    reconcile(type, service, deployment.get().instance(), layout);
                    writeErrors.remove(type);
                } catch (IOException e) {
                    Phrase error =
                            Phrase.of("host.not-writable", directory(type), Trouble.describe(e));
                    if (!error.equals(writeErrors.put(type, error))) {
                        LOG.log(System.Logger.Level.ERROR, "{0}", error);
                    }
                }
            }
        }
    }

    private void reconcile(
            ServiceType type,
            StoredService service,
            InstanceConfiguration instance,
            GroupLayout layout)
            throws IOException {
        ServiceFiles files = new ServiceFiles(type, service, layout, node.data());
        Optional<ServiceFacts> facts = node.serviceFacts(instance.name(), type.id());
        boolean running = facts.filter(f -> f.condition() == ServiceCondition.RUNNING).isPresent();
        Applied before = applied.get(type);
        CompletableFuture<Void> restart =
                before == null ? CompletableFuture.completedFuture(null) : before.restart();
        boolean known = running && before != null && before.files().equals(files.content());
        if (!known && !files.areIn(directory(type))) {
            if (running
                    && node.serves(instance.name())
                    && waitsForStandby(type, service, instance)) {
                return;
            }
            files.writeTo(directory(type));
            if (facts.filter(f -> !isStoppedByHand(f)).isPresent()) {
                LOG.log(System.Logger.Level.INFO, "restarting {0} with new settings", type.id());
                restart = node.restartService(instance.name(), type.id()).toCompletableFuture();
            }
        }
        applied.put(type, new Applied(service.revision(), files.content(), restart));
    }

    private boolean waitsForStandby(
            ServiceType type, StoredService service, InstanceConfiguration instance) {
        return !instance.alone()
                && peerStatus
                        .apply(instance.peerOf(node.node().name()))
                        .map(status -> status.services().get(type.id()))
                        .filter(peer -> !peer.stoppedByHand())
                        .filter(
                                peer ->
                                        peer.state() != ServiceState.RUNNING
                                                || !peer.revision().equals(service.revision()))
                        .isPresent();
    }

    /**
     * Writes the files of a service that is about to be added to the group.
     *
     * @param layout the groups as they will be
     */
    synchronized void prepare(ServiceType type, StoredService service, GroupLayout layout)
            throws IOException {
        if (new GroupLayout(node.node(), node.groups())
                .findOwn(type)
                .filter(Deployment::managed)
                .isEmpty()) {
            new ServiceFiles(type, service, layout, node.data()).writeTo(directory(type));
            applied.remove(type);
        }
    }

    /** Returns the services that are configured for this node, or are still stopping. */
    NodeStatus status() {
        GroupLayout layout = new GroupLayout(node.node(), node.groups());
        Map<String, ProcessStatus> services = new HashMap<>();
        for (ServiceType type : ServiceType.values()) {
            Optional<Deployment> deployment = layout.findOwn(type);
            if (deployment.isPresent()) {
                services.put(type.id(), status(type, deployment.get()));
            } else if (isPresent(type)) {
                services.put(
                        type.id(),
                        new ProcessStatus(
                                ServiceState.STOPPING, "", ProcessStatus.NO_PROBLEM, false));
            }
        }
        return new NodeStatus(services);
    }

    private ProcessStatus status(ServiceType type, Deployment deployment) {
        // Read before the facts: those of the former process must not count for the new settings.
        String revision =
                Optional.ofNullable(applied.get(type))
                        .filter(a -> a.restart().isDone())
                        .map(Applied::revision)
                        .orElse("");
        Phrase writeError = writeErrors.get(type);
        if (writeError != null && deployment.managed()) {
            return new ProcessStatus(ServiceState.FAILED, revision, writeError, false);
        }
        return node.serviceFacts(deployment.instance().name(), deployment.service().name())
                .map(
                        facts ->
                                new ProcessStatus(
                                        state(facts),
                                        revision,
                                        facts.problem().orElse(ProcessStatus.NO_PROBLEM),
                                        isStoppedByHand(facts)))
                .orElseGet(
                        () ->
                                new ProcessStatus(
                                        ServiceState.STARTING,
                                        revision,
                                        ProcessStatus.NO_PROBLEM,
                                        false));
    }

    /** A standby's first replica may take longer than the start limit, and is no failure. */
    static ServiceState state(ServiceFacts facts) {
        boolean awaitsData =
                facts.problem().flatMap(why -> why.find("heard.health-no-data")).isPresent();
        return switch (facts.condition()) {
            case RUNNING -> ServiceState.RUNNING;
            case STARTING -> ServiceState.STARTING;
            case STOPPED -> facts.byHand() ? ServiceState.FAILED : ServiceState.STARTING;
            case DOWN, FAILED -> awaitsData ? ServiceState.STARTING : ServiceState.FAILED;
        };
    }

    private static boolean isStoppedByHand(ServiceFacts facts) {
        return facts.byHand() && facts.condition() == ServiceCondition.STOPPED;
    }

    /** Returns whether this node runs the service, or is still stopping it. */
    boolean isPresent(ServiceType type) {
        for (InstanceName instance :
                new GroupLayout(node.node(), node.groups())
                        .ownInstances()
                        .map(InstanceConfiguration::name)
                        .toList()) {
            if (node.serviceFacts(instance, type.id()).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private Path directory(ServiceType type) {
        return ServiceFiles.directory(node.data(), type);
    }
}
