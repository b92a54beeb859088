package io.understudy.ejb.licences.registration;

import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.licences.account.AccountCaller;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortCursor;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Optional;

/** Finds and ends registrations. */
@ApplicationScoped
public class RegistrationRepository {

    private static final long NO_ACCOUNT = -1;
    private static final String SELECT = "SELECT r FROM RegistrationEntity r JOIN FETCH r.account";
    private static final String MATCHING =
            " JOIN r.account a WHERE LOCATE(LOWER(:text), LOWER(FUNCTION('concat_ws', ' ',"
                    + " r.identity, a.name, r.product, r.host, r.version))) > 0 AND r.state IN :states";

    @Inject
    @ServiceDatabase(BuiltInService.LICENCES)
    private EntityManager entityManager;

    @Inject private LicenceRules rules;

    public Optional<RegistrationEntity> find(String identity) {
        return Optional.ofNullable(entityManager.find(RegistrationEntity.class, identity));
    }

    /**
     * Returns a page.
     *
     * @param after the cursor of the previous page; empty for the first page
     */
    public List<RegistrationEntity> search(
            AccountCaller caller,
            RegistrationFilter filter,
            SortOrder order,
            String after,
            int limit) {
        RegistrationColumn column = RegistrationColumn.of(order);
        List<Object> last = after.isEmpty() ? List.of() : position(column, after);
        if (last.isEmpty() && !after.isEmpty()) {
            return List.of();
        }
        String jpql =
                SELECT
                        + where(caller, filter)
                        + (last.isEmpty() ? "" : order.andAfter(column.keys()))
                        + order.orderBy(column.keys());
        TypedQuery<RegistrationEntity> query =
                entityManager.createQuery(jpql, RegistrationEntity.class);
        SortOrder.bind(query, last);
        return bind(query, caller, filter).setMaxResults(limit).getResultList();
    }

    private List<Object> position(RegistrationColumn column, String after) {
        if (column != RegistrationColumn.PRODUCT) {
            return SortCursor.read(after, column::parse, identity -> identity);
        }
        return find(after)
                .map(RegistrationEntity::toView)
                .map(row -> List.<Object>of(row.product(), row.host(), after))
                .orElse(List.of());
    }

    public long count(AccountCaller caller, RegistrationFilter filter) {
        String jpql = "SELECT COUNT(r) FROM RegistrationEntity r" + where(caller, filter);
        return bind(entityManager.createQuery(jpql, Long.class), caller, filter).getSingleResult();
    }

    private static String where(AccountCaller caller, RegistrationFilter filter) {
        return MATCHING
                + caller.visibilityClause()
                + (filter.account().isEmpty() ? "" : " AND a.id = :account");
    }

    private static <T> TypedQuery<T> bind(
            TypedQuery<T> query, AccountCaller caller, RegistrationFilter filter) {
        String account = filter.account();
        if (!account.isEmpty()) {
            query.setParameter(
                    "account", account.matches("\\d{1,18}") ? Long.parseLong(account) : NO_ACCOUNT);
        }
        List<String> states =
                filter.state().isEmpty() ? List.of("ACTIVE", "LAPSED") : List.of(filter.state());
        return caller.bindVisibility(query)
                .setParameter("text", filter.text())
                .setParameter("states", states);
    }

    /** Ends a registration, taking its locks in the same order as the requests of products. */
    public void end(String identity) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    rules.registrations().remove(connection, identity);
                    return null;
                });
    }
}
