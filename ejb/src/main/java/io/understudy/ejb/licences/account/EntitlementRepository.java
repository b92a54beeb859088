package io.understudy.ejb.licences.account;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Finds and stores entitlements. */
@ApplicationScoped
public class EntitlementRepository {

    @Inject
    @ServiceDatabase(BuiltInService.LICENCES)
    private EntityManager entityManager;

    public Optional<EntitlementEntity> find(String name) {
        return Optional.ofNullable(entityManager.find(EntitlementEntity.class, name));
    }

    public List<EntitlementEntity> findByAccount(long accountId) {
        return entityManager
                .createQuery(
                        "SELECT e FROM EntitlementEntity e WHERE e.accountId = :account"
                                + " ORDER BY e.product, e.name",
                        EntitlementEntity.class)
                .setParameter("account", accountId)
                .getResultList();
    }

    /** Returns the caller's entitlements whose last day is near today, the earliest first. */
    public List<ExpiringLicence> findEnding(
            AccountCaller caller, LocalDate today, int daysBefore, int daysAfter, int limit) {
        String jpql =
                "SELECT e.name, e.product, a.name, e.ends"
                        + " FROM EntitlementEntity e, LicenceAccountEntity a"
                        + " WHERE a.id = e.accountId AND e.ends BETWEEN :first AND :last"
                        + caller.visibilityClause()
                        + " ORDER BY e.ends, e.name";
        return caller
                .bindVisibility(entityManager.createQuery(jpql, Object[].class))
                .setParameter("first", today.minusDays(daysBefore))
                .setParameter("last", today.plusDays(daysAfter))
                .setMaxResults(limit)
                .getResultList()
                .stream()
                .map(
                        row ->
                                new ExpiringLicence(
                                        (String) row[0],
                                        (String) row[1],
                                        (String) row[2],
                                        row[3].toString(),
                                        ChronoUnit.DAYS.between(today, (LocalDate) row[3])))
                .toList();
    }

    public void save(EntitlementEntity entitlement) {
        entityManager.persist(entitlement);
    }

    public void remove(EntitlementEntity entitlement) {
        entityManager.remove(entitlement);
    }
}
