package io.understudy.ejb.services;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.RefusedException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Renews generated server certificates, and warns daily of any other that expires soon. The node
 * that serves the service's instance does both. For one thread.
 */
final class CertificateMonitor {

    private static final Duration WARN_BEFORE = Duration.ofDays(30);

    private final NodeAccess node;
    private final ServiceRepository repository;
    private final Map<ServiceType, LocalDate> warned = new EnumMap<>(ServiceType.class);

    CertificateMonitor(NodeAccess node, ServiceRepository repository) {
        this.node = node;
        this.repository = repository;
    }

    void check() throws RefusedException {
        GroupLayout layout = new GroupLayout(node.node(), node.groups());
        for (ServiceType type : ServiceType.values()) {
            Optional<Deployment> served =
                    layout.find(type)
                            .filter(Deployment::managed)
                            .filter(d -> node.serves(d.instance().name()));
            if (served.isPresent()) {
                check(type, served.get());
            }
        }
    }

    private void check(ServiceType type, Deployment deployment) throws RefusedException {
        Snapshot snapshot = repository.read();
        StoredService stored = snapshot.of(type);
        if (stored.settings().isEmpty()) {
            return;
        }
        Instant now = node.wall().instant();
        StoredService renewed =
                ServiceCertificates.ensure(type, stored, node.node().clusterName(), now);
        if (!renewed.equals(stored)) {
            repository.save(snapshot, type, renewed, node.node().name().value());
        }
        LocalDate today = LocalDate.now(node.wall());
        Optional<Instant> end =
                ServiceCertificates.expiry(type, renewed).filter(now.plus(WARN_BEFORE)::isAfter);
        if (end.isPresent() && !today.equals(warned.put(type, today))) {
            node.tell(
                    Optional.of(deployment.instance().name()),
                    "WARNING",
                    "SERVICE_CERTIFICATE_EXPIRES",
                    Map.of("service", type.id(), "until", end.get().toString()));
        }
    }

    /** Returns the certificates in use that expire soon or have expired. For any thread. */
    List<Fault> faults() throws RefusedException {
        GroupLayout layout = new GroupLayout(node.node(), node.groups());
        List<Fault> faults = new ArrayList<>();
        for (ServiceType type : ServiceType.values()) {
            Optional<Deployment> enabled = layout.find(type).filter(Deployment::managed);
            if (enabled.isPresent()) {
                String instance = enabled.get().instance().name().value();
                fault(type, repository.read().of(type), node.wall().instant())
                        .ifPresent(fault -> faults.add(fault.inInstance(instance)));
            }
        }
        return faults;
    }

    static Optional<Fault> fault(ServiceType type, StoredService service, Instant now) {
        return ServiceCertificates.expiry(type, service)
                .filter(now.plus(WARN_BEFORE)::isAfter)
                .map(
                        end ->
                                Fault.of(
                                                "SERVICE_CERTIFICATE_EXPIRES",
                                                now.isAfter(end)
                                                        ? Severity.ALARM
                                                        : Severity.WARNING,
                                                type.id(),
                                                end)
                                        .about(type.id()));
    }
}
