package io.understudy.ejb.aaa.nas;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.traffic.ActivityRepository;
import io.understudy.aaa.traffic.ClientActivity;
import io.understudy.ejb.management.AddressSortKey;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Loads and saves {@link Nas} entities. */
@ApplicationScoped
public class NasRepository {

    private static final String MATCHING =
            " FROM Nas n WHERE LOCATE(LOWER(:text), LOWER(CONCAT(n.address, ' ',"
                    + " COALESCE(n.name, ''), ' ', COALESCE(n.note, '')))) > 0";

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    /** Finds a NAS by ID. */
    public Optional<Nas> find(long id) {
        return Optional.ofNullable(entityManager.find(Nas.class, id));
    }

    /** Returns a page of the entries whose address, name or note contains a text. */
    public List<Nas> search(String text, SortOrder order, int offset, int limit) {
        List<String> keys =
                order.column().equals("address")
                        ? List.of(AddressSortKey.of("n.address"), "n.address", "n.id")
                        : List.of("LOWER(n.name)", "n.id");
        return entityManager
                .createQuery("SELECT n" + MATCHING + order.orderBy(keys), Nas.class)
                .setParameter("text", text)
                .setFirstResult(offset)
                .setMaxResults(limit)
                .getResultList();
    }

    /** Returns the addresses of all matches of {@link #search}. */
    public Set<String> addresses(String text) {
        return Set.copyOf(
                entityManager
                        .createQuery("SELECT n.address" + MATCHING, String.class)
                        .setParameter("text", text)
                        .getResultList());
    }

    /** Counts the matches of {@link #search}. */
    public long count(String text) {
        return entityManager
                .createQuery("SELECT COUNT(n)" + MATCHING, Long.class)
                .setParameter("text", text)
                .getSingleResult();
    }

    /** Returns the ID of the NAS with exactly this address or range, in any spelling. */
    public Optional<Long> idOf(String address) throws ServiceException {
        return Jdbc.run(entityManager, NasAddresses::read).byKey(NasAddresses.key(address));
    }

    /** Returns a function from an IP address to the name of its NAS, valid in this transaction. */
    public Function<String, Optional<String>> namesByAddress() throws ServiceException {
        NasAddresses addresses = Jdbc.run(entityManager, NasAddresses::read);
        return address ->
                addresses.containing(address).flatMap(this::find).map(nas -> nas.values().name());
    }

    /** Returns the valid address ranges of the entries with this name. */
    public List<String> rangesOf(String name) {
        return entityManager
                .createQuery(
                        "SELECT n.address FROM Nas n WHERE LOWER(n.name) = LOWER(:name)",
                        String.class)
                .setParameter("name", name)
                .getResultList()
                .stream()
                .filter(address -> AddressRange.read(address).isPresent())
                .map(String::strip)
                .toList();
    }

    /**
     * Returns the versions of entries by ID. They include the row's transaction ID in place of the
     * secret, whose hash could be used to guess it.
     */
    public Map<Long, String> versions(List<Nas> entries) throws ServiceException {
        List<Long> ids = entries.stream().map(Nas::id).toList();
        String sql = "SELECT id, xmin FROM nas WHERE id = ANY (?::bigint[])";
        Map<String, String> transactions =
                Jdbc.run(
                        entityManager,
                        connection ->
                                BoundSql.byFirst(connection, sql, row -> row.getString(2), ids));
        Map<Long, String> versions = new HashMap<>();
        for (Nas nas : entries) {
            versions.put(
                    nas.id(),
                    Versions.of(
                            nas.values().view(null), transactions.get(Long.toString(nas.id()))));
        }
        return versions;
    }

    /** Returns the entries with their last success and last failure. */
    public List<NetworkDevice> withActivity(List<NetworkDevice> entries) throws ServiceException {
        List<Long> ids = entries.stream().map(NetworkDevice::id).toList();
        Map<String, ClientActivity> activity =
                Jdbc.run(entityManager, connection -> ActivityRepository.find(connection, ids));
        return entries.stream()
                .map(
                        nas ->
                                nas.with(
                                        activity.getOrDefault(
                                                Long.toString(nas.id()), ClientActivity.NONE)))
                .toList();
    }

    /** Passes all entries to an action in order of name, without holding them in memory. */
    public void forEach(Consumer<NasValues> action) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    NasBulkStore.forEach(connection, action);
                    return null;
                });
    }

    /** Inserts a NAS, and assigns its ID. */
    public void add(Nas nas) {
        entityManager.persist(nas);
        entityManager.flush();
    }

    /** Deletes a NAS. */
    public void delete(Nas nas) {
        entityManager.remove(nas);
    }
}
