package io.understudy.ejb.services;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.NodeStatus.ProcessStatus;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Keeps this node's service files equal to the replicated settings, and restarts a service when
 * they change. Settings that break a service stop at the standby: see {@link SettingsTrial}. A
 * service ends with this process, so after a crash it cannot be running with older files than those
 * on disk.
 */
final class ServiceSupervisor {

    private static final System.Logger LOG = System.getLogger(ServiceSupervisor.class.getName());

    private final NodeAccess node;
    private final Function<NodeName, Optional<NodeStatus>> peerStatus;
    private final WorkingSettings working;
    private final Map<ServiceType, SettingsTrial> trials = new EnumMap<>(ServiceType.class);
    private final Map<ServiceType, Applied> applied = new ConcurrentHashMap<>();
    private final Map<ServiceType, Phrase> writeErrors = new ConcurrentHashMap<>();

    /**
     * The files on disk.
     *
     * @param restart completes when no process with earlier files is left
     */
    private record Applied(
            StoredService settings, Map<String, String> files, CompletableFuture<Void> restart) {}

    ServiceSupervisor(NodeAccess node, Function<NodeName, Optional<NodeStatus>> peerStatus) {
        this.node = node;
        this.peerStatus = peerStatus;
        this.working = new WorkingSettings(node.data());
    }

    /** Applies changed settings to the services that run here. */
    synchronized void reconcile(Snapshot stored) {
        GroupLayout layout = new GroupLayout(node.node(), node.groups());
        for (ServiceType type : ServiceType.values()) {
            Optional<Deployment> deployment = layout.findOwn(type).filter(Deployment::managed);
            StoredService service = stored.of(type);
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
            StoredService stored,
            InstanceConfiguration instance,
            GroupLayout layout)
            throws IOException {
        Applied before = applied.get(type);
        // Read before the facts: those of the former process must not count for the new settings.
        Optional<StoredService> started = started(type);
        Optional<ServiceFacts> facts = node.serviceFacts(instance.name(), type.id());
        boolean running = facts.filter(f -> f.condition() == ServiceCondition.RUNNING).isPresent();
        if (running && started.isPresent()) {
            working.save(type, started.get());
        }
        StoredService chosen = stored;
        Optional<SettingsTrial> trial = trial(type, stored, instance);
        if (trial.isPresent()) {
            if (started.isPresent() && facts.isPresent()) {
                trial.get().observe(started.get().revision(), facts.get());
            }
            NodeName peer = instance.peerOf(node.node().name());
            chosen =
                    trial.get()
                            .choose(
                                    node.active(instance.name()).equals(Optional.of(peer)),
                                    peerStatus.apply(peer).map(s -> s.services().get(type.id())));
        }
        ServiceFiles files = new ServiceFiles(type, chosen, layout, node.data());
        CompletableFuture<Void> restart =
                before == null ? CompletableFuture.completedFuture(null) : before.restart();
        boolean known = running && before != null && before.files().equals(files.content());
        if (!known && !files.areIn(directory(type))) {
            applied.remove(type);
            files.writeTo(directory(type));
            // Read again, because the service may have been launched meanwhile.
            if (node.serviceFacts(instance.name(), type.id())
                    .filter(f -> !isStoppedByHand(f))
                    .isPresent()) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "restarting {0} with {1} settings",
                        type.id(),
                        chosen.equals(stored) ? "new" : "its last working");
                restart = node.restartService(instance.name(), type.id()).toCompletableFuture();
            }
        }
        applied.put(type, new Applied(chosen, files.content(), restart));
    }

    /** Returns the settings of the service's process; empty while an earlier one may be left. */
    private Optional<StoredService> started(ServiceType type) {
        return Optional.ofNullable(applied.get(type))
                .filter(a -> a.restart().isDone())
                .map(Applied::settings);
    }

    /** Returns empty if the stored settings apply without a trial. */
    private Optional<SettingsTrial> trial(
            ServiceType type, StoredService stored, InstanceConfiguration instance) {
        Optional<StoredService> last = working.of(type);
        if (instance.alone() || last.isEmpty() || last.get().revision().equals(stored.revision())) {
            trials.remove(type);
        } else if (!trials.containsKey(type) || !trials.get(type).isOf(last.get(), stored)) {
            trials.put(type, new SettingsTrial(last.get(), stored));
        }
        return Optional.ofNullable(trials.get(type));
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
            // It may be enabled with another key.
            working.delete(type);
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
        // A change is done only when a restart of this node would keep it.
        String revision =
                started(type)
                        .map(StoredService::revision)
                        .filter(working.of(type).map(StoredService::revision).orElse("")::equals)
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
