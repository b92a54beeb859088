package io.understudy.ejb.services;

import io.understudy.core.alarm.Fault;
import io.understudy.core.metric.Sample;
import io.understudy.core.service.ServiceCondition;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.node.access.NodeAccess;
import io.understudy.part.control.ServiceException;
import java.sql.SQLException;
import java.util.List;

/** Checks licences, usage and synchronisation on the node whose licence server is active. */
final class NodeLicenceCheck {

    private final NodeAccess node;
    private final ServiceRegistry registry;
    private volatile List<Sample> samples = List.of();

    NodeLicenceCheck(NodeAccess node, ServiceRegistry registry) {
        this.node = node;
        this.registry = registry;
    }

    /** Returns the metrics of the last check. */
    List<Sample> samples() {
        return samples;
    }

    List<Fault> faults() throws ServiceException, SQLException {
        boolean running =
                new GroupLayout(node.node(), node.groups())
                        .find(ServiceType.LICENCES)
                        .filter(found -> node.active(found.instance().name()).isPresent())
                        .flatMap(
                                found ->
                                        node.serviceFacts(
                                                found.instance().name(), found.service().name()))
                        .filter(facts -> facts.condition() == ServiceCondition.RUNNING)
                        .isPresent();
        if (!running || !registry.isRegistered(BuiltInService.LICENCES)) {
            samples = List.of();
            return List.of();
        }
        LicenceFindings findings =
                LicenceFindings.read(
                        registry.descriptor(BuiltInService.LICENCES), node.wall().instant());
        samples = findings.samples();
        return findings.faults();
    }
}
