package io.understudy.ejb.devices;

import io.understudy.ejb.devices.view.InventoryFilter;
import io.understudy.ejb.management.AddressSortKey;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.sheet.SheetWriter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores and searches devices. */
@ApplicationScoped
public class InventoryRepository {

    private static final String MATCHING =
            """
            FROM Device d
            WHERE (:groupName = '' OR d.groupName = :groupName) AND (:state = '' OR d.state = :state)
                AND (:text = '' OR LOCATE(:text, LOWER(CONCAT(d.address, ' ', d.name, ' ', d.kind,
                    ' ', d.softwareVersion, ' ', COALESCE(d.note, '')))) > 0)
            """;

    @Inject
    @ServiceDatabase(BuiltInService.DEVICES)
    private EntityManager entityManager;

    public Optional<InventoryDeviceEntity> find(long id) {
        return Optional.ofNullable(entityManager.find(InventoryDeviceEntity.class, id));
    }

    /** Finds a device and locks its row, because the push worker writes to it too. */
    public Optional<InventoryDeviceEntity> findForUpdate(long id) {
        return Optional.ofNullable(
                entityManager.find(
                        InventoryDeviceEntity.class, id, LockModeType.PESSIMISTIC_WRITE));
    }

    /** Returns a page of the matching devices. */
    public List<InventoryDeviceEntity> search(
            InventoryFilter filter, SortOrder order, int offset, int limit) {
        return query(
                        "SELECT d " + MATCHING + order.orderBy(sortKeys(order)),
                        InventoryDeviceEntity.class,
                        filter)
                .setFirstResult(offset)
                .setMaxResults(limit)
                .getResultList();
    }

    private static List<String> sortKeys(SortOrder order) {
        return switch (order.column()) {
            case "address" -> List.of(AddressSortKey.of("d.address"), "d.address", "d.id");
            case "kind" -> List.of("d.kind", "d.softwareVersion", "d.id");
            case "group" -> List.of("LOWER(d.groupName)", "LOWER(d.name)", "d.id");
            case "state" -> List.of("d.state", "LOWER(d.name)", "d.id");
            default -> List.of("LOWER(d.name)", "d.id");
        };
    }

    public int count(InventoryFilter filter) {
        return query("SELECT COUNT(d) " + MATCHING, Long.class, filter)
                .getSingleResult()
                .intValue();
    }

    private <T> TypedQuery<T> query(String jpql, Class<T> type, InventoryFilter filter) {
        return entityManager
                .createQuery(jpql, type)
                .setParameter("text", filter.text())
                .setParameter("groupName", filter.group())
                .setParameter("state", filter.state());
    }

    /** Returns whether a device other than {@code id} has this address and port. */
    public boolean isAddressTaken(String address, Integer port, long id) {
        String jpql =
                "SELECT COUNT(d) FROM Device d WHERE d.address = :address"
                        + " AND COALESCE(d.port, 0) = :port AND d.id <> :id";
        return entityManager
                        .createQuery(jpql, Long.class)
                        .setParameter("address", address)
                        .setParameter("port", Objects.requireNonNullElse(port, 0))
                        .setParameter("id", id)
                        .getSingleResult()
                > 0;
    }

    /** Inserts a device, which then has its ID. */
    public void add(InventoryDeviceEntity device) {
        entityManager.persist(device);
        entityManager.flush();
    }

    public void remove(InventoryDeviceEntity device) {
        entityManager.remove(device);
    }

    /** Discards the check results of a group's members. */
    public void resetChecks(String group) {
        entityManager
                .createQuery(
                        "UPDATE Device d SET d.state = :state, d.lastCheck = NULL"
                                + " WHERE d.groupName = :groupName")
                .setParameter("state", InventoryDeviceEntity.UNCHECKED)
                .setParameter("groupName", group)
                .executeUpdate();
    }

    /** Writes the matching devices by name, without loading them as entities. */
    public void export(InventoryFilter filter, SheetWriter writer) {
        writer.add(
                List.of(
                        "address",
                        "name",
                        "kind",
                        "version",
                        "group",
                        "state",
                        "note",
                        "port",
                        "encoding"));
        String jpql =
                "SELECT d.address, d.name, d.kind, d.softwareVersion, d.groupName, d.state, d.note, d.port, COALESCE(d.encoding, 'UTF-8') "
                        + MATCHING
                        + " ORDER BY LOWER(d.name), d.id";
        for (Object[] row : query(jpql, Object[].class, filter).getResultList()) {
            writer.add(Stream.of(row).map(cell -> Objects.toString(cell, "")).toList());
        }
    }
}
