package io.understudy.ejb.devices;

import io.understudy.ejb.devices.view.InventoryFilter;
import io.understudy.ejb.management.AddressSortKey;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetWriter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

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

    private static final int EXPORT_FETCH_SIZE = 1_000;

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

    /** Writes all devices by name. A cursor sorts once, whereas pages would sort for each page. */
    public void export(SheetWriter writer) throws ServiceException {
        List<String> headings =
                List.of(
                        "address",
                        "name",
                        "kind",
                        "version",
                        "group",
                        "state",
                        "note",
                        "port",
                        "encoding");
        String sql =
                "SELECT address, name, kind, version, groupname, state, note, port,"
                        + " coalesce(encoding, 'UTF-8') FROM understudy_device ORDER BY lower(name), id";
        writer.add(headings);
        Jdbc.run(
                entityManager,
                connection -> {
                    try (PreparedStatement select = connection.prepareStatement(sql)) {
                        select.setFetchSize(EXPORT_FETCH_SIZE);
                        try (ResultSet rows = select.executeQuery()) {
                            while (rows.next()) {
                                writer.add(cells(rows, headings.size()));
                            }
                        }
                    }
                    return null;
                });
    }

    private static List<String> cells(ResultSet row, int columns) throws SQLException {
        List<String> cells = new ArrayList<>();
        for (int column = 1; column <= columns; column++) {
            cells.add(row.getString(column));
        }
        return cells;
    }
}
