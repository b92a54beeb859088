package io.understudy.ejb.management;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * Runs the persistence units on the app server's connection pools (see web.xml) and JTA
 * transactions. A unit starts at its first use. With {@code @PersistenceContext} it would start at
 * deployment, before the node has started any database.
 */
@ApplicationScoped
public class JtaPersistenceUnits implements PersistenceUnits {

    private final Map<BuiltInService, DataSource> pools = new ConcurrentHashMap<>();
    private final Map<BuiltInService, EntityManagerFactory> factories = new ConcurrentHashMap<>();

    @Resource private TransactionSynchronizationRegistry transactions;

    @Override
    public ServiceDataSource dataSource(BuiltInService service) throws SQLException {
        return pool(service).unwrap(ServiceDataSource.class);
    }

    private DataSource pool(BuiltInService service) {
        return pools.computeIfAbsent(service, JtaPersistenceUnits::lookUp);
    }

    private static DataSource lookUp(BuiltInService service) {
        try {
            return InitialContext.doLookup("java:app/jdbc/" + service.daemon());
        } catch (NamingException e) {
            throw new IllegalStateException(
                    "The data source of " + service + " is not deployed", e);
        }
    }

    @Override
    public EntityManager open(BuiltInService service) throws SQLException {
        // Enlists the transaction's connection, so that no unit starts without its database.
        try (Connection connection = pool(service).getConnection()) {
            connection.unwrap(Reconnectable.class).reconnectIfClosed();
        } catch (SQLException e) {
            throw dataSource(service).causeOf(e);
        }
        EntityManager entityManager =
                factories.computeIfAbsent(service, this::start).createEntityManager();
        afterCompletion(entityManager::close);
        return entityManager;
    }

    private EntityManagerFactory start(BuiltInService service) {
        return EclipseLinkSettings.createFactory(
                service,
                Map.of(
                        "jakarta.persistence.jtaDataSource",
                        pool(service),
                        "eclipselink.target-server",
                        "Glassfish"));
    }

    @Override
    public boolean inTransaction() {
        return transactions.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
    }

    @Override
    public void bind(UnitOfWork unit) {
        transactions.putResource(UnitOfWork.class, unit);
    }

    @Override
    public Optional<UnitOfWork> current() {
        return Optional.ofNullable((UnitOfWork) transactions.getResource(UnitOfWork.class));
    }

    @Override
    public void afterCompletion(Runnable action) {
        try {
            transactions.registerInterposedSynchronization(
                    new Synchronization() {
                        @Override
                        public void beforeCompletion() {}

                        @Override
                        public void afterCompletion(int status) {
                            action.run();
                        }
                    });
        } catch (IllegalStateException rolledBack) {
            action.run();
            throw rolledBack;
        }
    }

    @Override
    public void setRollbackOnly() {
        transactions.setRollbackOnly();
    }

    @PreDestroy
    void stop() {
        factories.values().forEach(EntityManagerFactory::close);
    }
}
