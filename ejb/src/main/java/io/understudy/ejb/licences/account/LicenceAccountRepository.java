package io.understudy.ejb.licences.account;

import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortOrder;
import io.understudy.licences.view.ProductStanding;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds and stores licence accounts. */
@ApplicationScoped
public class LicenceAccountRepository {

    /** The limit per licence server, whose accounts must fit into one synchronisation file. */
    public static final int MAX_ACCOUNTS = 10_000;

    private static final String FROM = " FROM LicenceAccountEntity a LEFT JOIN a.site s";
    private static final String MATCHING =
            FROM
                    + " WHERE LOCATE(LOWER(:text), LOWER(FUNCTION('concat_ws', ' ', a.name, s.name, a.note))) > 0";
    private static final String AT_SITE = FROM + " WHERE COALESCE(s.name, '') = :site";

    private static final List<String> LOCKS =
            List.of(
                    "SELECT id FROM understudy_licence_token WHERE account = ? FOR UPDATE",
                    "SELECT id FROM understudy_licence_account WHERE id = ? FOR UPDATE");

    private static final String USES =
            "SELECT (SELECT count(*) FROM understudy_licence_entitlement WHERE account = ?)"
                    + " + (SELECT count(*) FROM understudy_licence_registration WHERE account = ? AND state = 'ACTIVE')";

    private static final List<String> DELETIONS =
            List.of(
                    "DELETE FROM understudy_licence_report WHERE identity IN (SELECT identity FROM understudy_licence_registration WHERE account = ?)",
                    "DELETE FROM understudy_licence_registration WHERE account = ?",
                    "DELETE FROM understudy_licence_token WHERE account = ?",
                    "DELETE FROM understudy_licence_account WHERE id = ?");

    @Inject
    @ServiceDatabase(BuiltInService.LICENCES)
    private EntityManager entityManager;

    @Inject private LicenceRules rules;

    public Optional<LicenceAccountEntity> find(long id) {
        return Optional.ofNullable(entityManager.find(LicenceAccountEntity.class, id));
    }

    /**
     * Returns a page of the accounts that the caller may see.
     *
     * @param after the ID of the last account of the previous page; empty for the first page
     */
    public List<LicenceAccountEntity> search(
            AccountCaller caller, String text, SortOrder order, String after, int limit) {
        Optional<LicenceAccountEntity> last =
                after.matches("\\d{1,18}") ? find(Long.parseLong(after)) : Optional.empty();
        if (last.isEmpty() && !after.isEmpty()) {
            return List.of();
        }
        List<String> keys = List.of("a.name", "a.id");
        String cursor = last.isEmpty() ? "" : order.andAfter(keys);
        String jpql = "SELECT a" + MATCHING + caller.visibilityClause() + cursor;
        TypedQuery<LicenceAccountEntity> query =
                entityManager.createQuery(jpql + order.orderBy(keys), LicenceAccountEntity.class);
        last.ifPresent(account -> SortOrder.bind(query, List.of(account.name(), account.id())));
        return caller.bindVisibility(query)
                .setParameter("text", text)
                .setMaxResults(limit)
                .getResultList();
    }

    public long count(AccountCaller caller, String text) {
        String jpql = "SELECT COUNT(a)" + MATCHING + caller.visibilityClause();
        return caller.bindVisibility(entityManager.createQuery(jpql, Long.class))
                .setParameter("text", text)
                .getSingleResult();
    }

    /** Counts the accounts of a site; an empty name stands for this server. */
    public long countAtSite(String site) {
        return entityManager
                .createQuery("SELECT COUNT(a)" + AT_SITE, Long.class)
                .setParameter("site", site)
                .getSingleResult();
    }

    public boolean existsAtSite(String site, String name) {
        return !entityManager
                .createQuery("SELECT a.id" + AT_SITE + " AND a.name = :name", Long.class)
                .setParameter("site", site)
                .setParameter("name", name)
                .getResultList()
                .isEmpty();
    }

    /** Stores a new account and assigns its ID. */
    public void add(LicenceAccountEntity account) {
        entityManager.persist(account);
        entityManager.flush();
    }

    /**
     * Deletes an account with its tokens, roles and former products.
     *
     * @return false, with nothing deleted, if it has an entitlement or a registered product
     */
    public boolean deleteUnused(long id) throws ServiceException {
        return Jdbc.run(
                entityManager,
                connection -> {
                    // In the order in which a registration takes its locks.
                    for (String lock : LOCKS) {
                        BoundSql.all(connection, lock, row -> row.getLong(1), id);
                    }
                    if (BoundSql.number(connection, USES, id, id) > 0) {
                        return false;
                    }
                    for (String deletion : DELETIONS) {
                        BoundSql.change(connection, deletion, id);
                    }
                    return true;
                });
    }

    /** Returns the usage by account ID, calculated as for the responses to products. */
    public Map<Long, List<ProductStanding>> usage(List<Long> ids) throws ServiceException {
        return Jdbc.run(entityManager, connection -> rules.usage().of(connection, ids));
    }
}
