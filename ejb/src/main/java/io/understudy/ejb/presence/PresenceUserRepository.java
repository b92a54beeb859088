package io.understudy.ejb.presence;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortCursor;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import io.understudy.presence.home.HomeBook;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores chat users. */
@ApplicationScoped
public class PresenceUserRepository {

    private static final String MATCHING =
            " FROM PresenceUserEntity u WHERE LOCATE(:text, u.name) > 0 AND (:home = '' OR u.home = :home)";

    @Inject
    @ServiceDatabase(BuiltInService.PRESENCE)
    private EntityManager entityManager;

    public Optional<PresenceUserEntity> find(String name) {
        return Optional.ofNullable(entityManager.find(PresenceUserEntity.class, name));
    }

    /** Returns a page, detached so that an export does not accumulate its pages. */
    public List<PresenceUserEntity> search(
            String text, String home, SortOrder order, String after, int limit) {
        List<String> keys = isByHome(order) ? List.of("u.home", "u.name") : List.of("u.name");
        List<Object> last = position(order, after);
        String jpql =
                "SELECT u"
                        + MATCHING
                        + (last.isEmpty() ? "" : order.andAfter(keys))
                        + order.orderBy(keys);
        TypedQuery<PresenceUserEntity> query =
                entityManager.createQuery(jpql, PresenceUserEntity.class);
        SortOrder.bind(query, last);
        List<PresenceUserEntity> page =
                query.setParameter("text", text)
                        .setParameter("home", home)
                        .setMaxResults(limit)
                        .getResultList();
        page.forEach(entityManager::detach);
        return page;
    }

    static String cursorAfter(PresenceUserEntity user, SortOrder order) {
        return isByHome(order) ? SortCursor.write(user.home(), user.name()) : user.name();
    }

    private static List<Object> position(SortOrder order, String after) {
        if (isByHome(order)) {
            return SortCursor.read(after, home -> home, name -> name);
        }
        return after.isEmpty() ? List.of() : List.of(after);
    }

    private static boolean isByHome(SortOrder order) {
        return order.column().equals("home");
    }

    public long count(String text, String home) {
        return entityManager
                .createQuery("SELECT COUNT(u)" + MATCHING, Long.class)
                .setParameter("text", text)
                .setParameter("home", home)
                .getSingleResult();
    }

    /** Returns the number of undelivered messages for each of these users that has any. */
    public Map<String, Long> waitingMessages(List<String> names) throws ServiceException {
        return Jdbc.run(
                entityManager,
                connection ->
                        BoundSql.byFirst(
                                connection,
                                "SELECT recipient, count(*) FROM understudy_presence_mail"
                                        + " WHERE recipient = ANY (?) AND delivered IS NULL GROUP BY 1",
                                row -> row.getLong(2),
                                names));
    }

    /** Stores a user and rebalances the homes, which may assign this user's. */
    public void save(PresenceUserEntity user) throws ServiceException {
        entityManager.persist(user);
        rebalance();
        entityManager.refresh(user);
    }

    /** Removes a user with contacts and messages. */
    public void remove(PresenceUserEntity user, String domain) throws ServiceException {
        entityManager.remove(user);
        Jdbc.run(
                entityManager,
                connection -> {
                    PresenceUserRows.removeContacts(connection, List.of(user.name()), domain);
                    return null;
                });
        rebalance();
    }

    private void rebalance() throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    HomeBook.even(connection);
                    return null;
                });
    }

    /** Returns the number of members of each contact group. */
    public Map<String, Long> groupSizes() throws ServiceException {
        return Jdbc.run(
                entityManager,
                connection ->
                        BoundSql.byFirst(
                                connection,
                                "SELECT contact_group, count(*) FROM understudy_presence_member GROUP BY 1",
                                row -> row.getLong(2)));
    }
}
