package io.understudy.ejb.services;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.service.ServiceCondition;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.node.access.NodeAccess;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.PartDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the node licences that expire soon or have expired. It uses plain JDBC, because polling
 * must not start the persistence unit.
 */
record NodeLicenceCheck(NodeAccess node, ServiceRegistry registry) {

    private static final int WARN_DAYS = 30;
    private static final int QUERY_SECONDS = 10;

    /**
     * Only the longest licence of a product on a node counts, and one without an end never expires.
     */
    private static final String EXPIRING =
            """
            SELECT node, product, max(ends) FROM understudy_licence_activation
            GROUP BY node, product HAVING count(ends) = count(*) AND max(ends) <= ?
            """;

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
            return List.of();
        }
        return expiring(registry.descriptor(BuiltInService.LICENCES), LocalDate.now(node.wall()));
    }

    static List<Fault> expiring(ServiceDescriptor service, LocalDate today) throws SQLException {
        List<Fault> faults = new ArrayList<>();
        try (Connection connection =
                        service.state()
                                .place(service.database())
                                .connect(PartDatabase.Wanted.WRITABLE);
                PreparedStatement query = connection.prepareStatement(EXPIRING)) {
            query.setQueryTimeout(QUERY_SECONDS);
            query.setObject(1, today.plusDays(WARN_DAYS));
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    String holder = rows.getString(1);
                    String product = rows.getString(2);
                    LocalDate lastDay = rows.getObject(3, LocalDate.class);
                    Severity severity = lastDay.isBefore(today) ? Severity.ALARM : Severity.WARNING;
                    faults.add(
                            Fault.of("NODE_LICENCE_EXPIRES", severity, holder, product, lastDay)
                                    .about(holder + "/" + product));
                }
            }
        }
        return faults;
    }
}
