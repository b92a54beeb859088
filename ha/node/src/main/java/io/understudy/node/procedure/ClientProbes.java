package io.understudy.node.procedure;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.ClusterView;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.service.BuiltInCheck;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.ServiceProber;
import io.understudy.storage.replica.DatabaseReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses for each service and database of an instance the request that is closest to a client's.
 */
public record ClientProbes(
        Path data, Recoveries recoveries, Supplier<NodeConfiguration> node, AdoptedWrites adopted) {

    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(2);
    private static final int TRIES = 3;

    /**
     * Returns the probes by name. A request that fails before anything has moved, for instance
     * because the service listens on loopback only, is replaced by a look at the status.
     */
    Map<String, ClientProbe> of(
            InstanceConfiguration instance, Supplier<Optional<ClusterView.Instance>> view)
            throws InterruptedException {
        Supplier<Optional<String>> host =
                () ->
                        instance.virtualAddresses().stream()
                                .findFirst()
                                .map(one -> one.address().toString())
                                .or(
                                        () ->
                                                view.get()
                                                        .map(ClusterView.Instance::active)
                                                        .flatMap(this::addressOf));
        Map<String, ClientProbe> probes = new LinkedHashMap<>();
        for (ServiceConfiguration service : instance.services()) {
            ClientProbe status =
                    new ClientProbe.Reading(
                            "STATUS",
                            () -> view.get().filter(one -> runs(one, service.name())).isPresent());
            if (status.send()) {
                probes.put(
                        service.name(),
                        working(request(instance.name(), service, host)).orElse(status));
            }
        }
        for (DatabaseConfiguration database : instance.databases()) {
            ClientProbe status =
                    new ClientProbe.Reading(
                            "STATUS",
                            () -> view.get().map(ClusterView.Instance::active).isPresent());
            ClientProbe request =
                    recoveries
                            .engine(instance.name(), database.name())
                            .map(DatabaseReplica::access)
                            .filter(access -> access.passwordFile().isPresent())
                            .<ClientProbe>map(access -> new WriteProbe(access, host))
                            .orElseGet(
                                    () ->
                                            adopted.probe(
                                                    instance.name(),
                                                    database.name(),
                                                    () ->
                                                            view.get()
                                                                    .map(
                                                                            ClusterView.Instance
                                                                                    ::active)));
            probes.put("database " + database.name(), working(Optional.of(request)).orElse(status));
        }
        if (probes.isEmpty()) {
            probes.put(
                    instance.name().value(),
                    new ClientProbe.Reading(
                            "STATUS",
                            () -> view.get().map(ClusterView.Instance::active).isPresent()));
        }
        return probes;
    }

    private Optional<ClientProbe> request(
            InstanceName instance, ServiceConfiguration service, Supplier<Optional<String>> host) {
        if (BuiltInServices.commandOf(service).isPresent()) {
            return Optional.of(
                    new ClientProbe.Reading(
                            "REQUEST",
                            () ->
                                    host.get()
                                            .filter(
                                                    address ->
                                                            BuiltInCheck.answersAt(
                                                                    data,
                                                                    instance,
                                                                    service.name(),
                                                                    address))
                                            .isPresent()));
        } else if (service.probe() instanceof Probe.Tcp tcp) {
            return Optional.of(network("TCP", host, tcp));
        } else if (service.probe() instanceof Probe.Exchange exchange) {
            return Optional.of(network("REQUEST", host, exchange));
        } else if (service.probe() instanceof Probe.Http http) {
            return Optional.of(network("HTTP", host, http));
        }
        return Optional.empty();
    }

    private static ClientProbe network(String kind, Supplier<Optional<String>> host, Probe probe) {
        return new ClientProbe.Reading(
                kind,
                () ->
                        host.get()
                                .filter(
                                        address ->
                                                ServiceProber.answersAt(
                                                        probe,
                                                        address,
                                                        probe instanceof Probe.Http
                                                                ? PAGE_TIMEOUT
                                                                : TIMEOUT))
                                .isPresent());
    }

    private static Optional<ClientProbe> working(Optional<ClientProbe> probe)
            throws InterruptedException {
        for (int i = 0; i < TRIES && probe.isPresent(); i++) {
            if (probe.get().send()) {
                return probe;
            }
        }
        return Optional.empty();
    }

    private static boolean runs(ClusterView.Instance instance, String service) {
        return instance.services().stream()
                .anyMatch(
                        one ->
                                one.name().equals(service)
                                        && one.node().equals(instance.active())
                                        && one.condition().equals("RUNNING"));
    }

    private Optional<String> addressOf(String member) {
        return node.get().members().stream()
                .filter(one -> one.name().value().equals(member))
                .map(NodeConfiguration.Member::address)
                .findFirst();
    }
}
