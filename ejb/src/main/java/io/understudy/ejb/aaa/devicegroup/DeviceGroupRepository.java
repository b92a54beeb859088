package io.understudy.ejb.aaa.devicegroup;

import io.understudy.aaa.devicegroup.DeviceGroupTable;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads and saves {@link DeviceGroupEntity} rows. */
@ApplicationScoped
public class DeviceGroupRepository {

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    /** Returns the groups in their order, as a list that the caller may change. */
    List<DeviceGroupEntity> findAll() throws ServiceException {
        // The daemon creates the table a moment after its first start.
        if (!Jdbc.run(entityManager, DeviceGroupTable::exists)) {
            return new ArrayList<>();
        }
        return new ArrayList<>(
                entityManager
                        .createQuery(
                                "SELECT g FROM DeviceGroupEntity g ORDER BY g.position, g.name",
                                DeviceGroupEntity.class)
                        .getResultList());
    }

    /** Returns the values that {@code Huntgroup-Name} can have, sorted. */
    public Set<String> huntgroupNames() throws ServiceException {
        return findAll().stream()
                .map(group -> RuleSupport.huntgroupName(group.name()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    void add(DeviceGroupEntity group) {
        entityManager.persist(group);
    }

    void remove(DeviceGroupEntity group) {
        entityManager.remove(group);
    }

    /** Returns a group or user that has a check on this value of {@code Huntgroup-Name}. */
    Optional<String> findReference(String value) {
        String query =
                "SELECT r.owner FROM %s r WHERE LOWER(r.attribute) = 'huntgroup-name' AND r.value IN :values";
        return Stream.of("GroupCheck", "UserCheck")
                .flatMap(
                        entity ->
                                entityManager
                                        .createQuery(query.formatted(entity), String.class)
                                        .setParameter(
                                                "values",
                                                List.of(
                                                        value,
                                                        '"' + value + '"',
                                                        "'" + value + "'"))
                                        .setMaxResults(1)
                                        .getResultStream())
                .findFirst();
    }
}
