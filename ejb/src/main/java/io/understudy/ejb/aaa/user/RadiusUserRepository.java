package io.understudy.ejb.aaa.user;

import io.understudy.aaa.quota.Credits;
import io.understudy.aaa.store.UserIndexes;
import io.understudy.ejb.aaa.CachedQuery;
import io.understudy.ejb.aaa.rule.RuleRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Loads and saves a {@link RadiusUser} as the entities that it consists of. */
@ApplicationScoped
public class RadiusUserRepository {

    private static final int FIRST_NAMES = 500;

    /** Every page load asks for these, and during an import the index is full of invisible rows. */
    private final CachedQuery<List<String>> firstNames = new CachedQuery<>();

    private final CachedQuery<List<String>> firstWithoutVouchers = new CachedQuery<>();
    private final CachedQuery<Long> total = new CachedQuery<>();
    private final CachedQuery<UserNames> allNames = new CachedQuery<>();
    private final CachedQuery<Long> vouchers = new CachedQuery<>();

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    @Inject private RuleRepository rules;

    /** One page of names, and the number of matches on all pages. */
    public record NamePage(List<String> names, long total) {}

    /** Finds a user by name. A MAC address matches in any spelling, the exact one first. */
    public Optional<StoredUser> find(String name) throws ServiceException {
        List<String> names = new ArrayList<>(List.of(name));
        names.addAll(
                Jdbc.run(
                        entityManager,
                        connection -> UserIndexes.spellings(connection, List.of(name))));
        return findAll(names).stream().findFirst();
    }

    /** Returns the users with exactly these names, in the same order. */
    public List<StoredUser> findAll(List<String> names) {
        return names.isEmpty()
                ? List.of()
                : load(names).stream().filter(stored -> stored.user().exists()).toList();
    }

    /**
     * Returns the users of a page. Without statistics, as after an import, the planner would take
     * 50 names for a quarter of all rows and scan the tables.
     */
    List<StoredUser> findAll(NamePage page) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    UserSearch.preferIndexOrder(connection);
                    return null;
                });
        return findAll(page.names());
    }

    /** Returns the matching names that sort after {@code after}. */
    public NamePage search(UserFilter filter, SortOrder order, String after, int limit)
            throws ServiceException {
        if (filter.matchesAll()) {
            boolean without = filter.withoutVouchers();
            CachedQuery<List<String>> first = without ? firstWithoutVouchers : firstNames;
            List<String> names =
                    after.isEmpty() && !order.descending() && limit <= FIRST_NAMES
                            ? first.get(
                                    entityManager,
                                    connection ->
                                            UserSearch.names(
                                                    connection, without, order, "", FIRST_NAMES))
                            : Jdbc.run(
                                    entityManager,
                                    connection ->
                                            UserSearch.names(
                                                    connection, without, order, after, limit));
            return new NamePage(
                    names.stream().limit(limit).toList(),
                    total.get(entityManager, UserSearch::count)
                            - (without
                                    ? vouchers.get(entityManager, UserSearch::countVouchers)
                                    : 0));
        }
        if (filter.isTextOnly()) {
            UserNames names = allNames.get(entityManager, UserNames::read);
            return Jdbc.run(
                    entityManager,
                    connection -> names.search(connection, filter, order, after, limit));
        }
        return Jdbc.run(
                entityManager,
                connection -> UserSearch.page(connection, filter, order, after, limit));
    }

    /** Fails unless there is room for one more user. */
    void requireRoom(int maxUsers) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    UserCapacity.require(connection, 1, maxUsers);
                    return null;
                });
    }

    /** Passes all users to an action in order of name, without holding them in memory. */
    public void forEach(Consumer<RadiusUser> action) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    UserBulkReader.forEach(connection, action);
                    return null;
                });
    }

    /** Creates or updates a user. Only the rows that differ are written. */
    public StoredUser save(RadiusUser user) {
        rules.replace(UserCheck.class, user.name(), user.checks(), UserCheck::new);
        rules.replace(UserReply.class, user.name(), user.replies(), UserReply::new);
        saveMemberships(user);
        saveProfile(user);
        entityManager.flush();
        return load(List.of(user.name())).get(0);
    }

    /** Deletes all rows of a user. */
    public void delete(RadiusUser user) throws ServiceException {
        save(RadiusUser.empty(user.name()));
        Jdbc.run(
                entityManager,
                connection -> {
                    Credits.renew(connection, List.of(RadiusUser.key(user.name())));
                    return null;
                });
    }

    /** Keeps a new user from inheriting the usage of an earlier one of that name. */
    void startAtZero(String name) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    Credits.startAtZero(connection, List.of(RadiusUser.key(name)));
                    return null;
                });
    }

    private List<StoredUser> load(List<String> names) {
        Map<String, UserProfile> profiles = profiles(names);
        Map<String, List<UserCheck>> checks = rules.findByOwners(UserCheck.class, names);
        Map<String, List<UserReply>> replies = rules.findByOwners(UserReply.class, names);
        Map<String, List<String>> groups = groupsInOrder(names);
        List<StoredUser> users = new ArrayList<>();
        for (String name : names) {
            users.add(
                    StoredUser.of(
                            profiles.getOrDefault(name, UserProfile.empty(name)),
                            checks.get(name),
                            replies.get(name),
                            groups.getOrDefault(name, List.of())));
        }
        return users;
    }

    private Map<String, UserProfile> profiles(List<String> names) {
        return entityManager
                .createQuery(
                        "SELECT p FROM UserProfile p WHERE p.username IN :names", UserProfile.class)
                .setParameter("names", names)
                .getResultList()
                .stream()
                .collect(Collectors.toMap(UserProfile::username, Function.identity()));
    }

    private Map<String, List<String>> groupsInOrder(List<String> names) {
        Query query =
                entityManager.createNativeQuery(
                        "SELECT username, groupname FROM radusergroup WHERE username IN (?"
                                + ", ?".repeat(names.size() - 1)
                                + ")"
                                + UserBulkReader.GROUP_ORDER);
        for (int i = 0; i < names.size(); i++) {
            query.setParameter(i + 1, names.get(i));
        }
        Map<String, List<String>> groups = new HashMap<>();
        for (Object result : query.getResultList()) {
            Object[] row = (Object[]) result;
            groups.computeIfAbsent((String) row[0], name -> new ArrayList<>()).add((String) row[1]);
        }
        return groups;
    }

    private List<UserMembership> memberships(List<String> names) {
        return entityManager
                .createQuery(
                        "SELECT m FROM UserMembership m WHERE m.username IN :names",
                        UserMembership.class)
                .setParameter("names", names)
                .getResultList();
    }

    private void saveMemberships(RadiusUser user) {
        List<String> missing = new ArrayList<>(user.groups());
        for (UserMembership membership : memberships(List.of(user.name()))) {
            int position = user.groups().indexOf(membership.groupname());
            if (position < 0) {
                entityManager.remove(membership);
            } else {
                membership.setPriority(position + 1);
                missing.remove(membership.groupname());
            }
        }
        for (String group : missing) {
            entityManager.persist(
                    new UserMembership(user.name(), group, user.groups().indexOf(group) + 1));
        }
    }

    private void saveProfile(RadiusUser user) {
        if (user.hasProfile()) {
            entityManager.merge(new UserProfile(user.name(), user.note(), user.host()));
        } else {
            Optional.ofNullable(entityManager.find(UserProfile.class, user.name()))
                    .ifPresent(entityManager::remove);
        }
    }
}
