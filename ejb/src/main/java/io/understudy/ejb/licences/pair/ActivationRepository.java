package io.understudy.ejb.licences.pair;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds and stores activations, and finds the hosts of the nodes. */
@ApplicationScoped
public class ActivationRepository {

    private static final String SELECT =
            "SELECT a FROM ActivationEntity a JOIN FETCH a.currentHost";

    @Inject
    @ServiceDatabase(BuiltInService.LICENCES)
    private EntityManager entityManager;

    public List<LicensedHostEntity> findHosts() {
        return entityManager
                .createQuery(
                        "SELECT h FROM LicensedHostEntity h ORDER BY h.node",
                        LicensedHostEntity.class)
                .getResultList();
    }

    /** Returns the host of a node that has run this licence server. */
    public LicensedHostEntity requireHost(String node) throws ServiceException {
        String name = Objects.toString(node, "");
        return findHosts().stream()
                .filter(host -> host.node().equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND,
                                        "licences-node-unknown",
                                        name));
    }

    public Optional<ActivationEntity> find(long id) {
        return Optional.ofNullable(entityManager.find(ActivationEntity.class, id));
    }

    public List<ActivationEntity> findByLicence(String licence) {
        return entityManager
                .createQuery(SELECT + " WHERE a.licence = :licence", ActivationEntity.class)
                .setParameter("licence", licence)
                .getResultList();
    }

    public List<ActivationEntity> findAll() {
        return entityManager
                .createQuery(
                        SELECT + " ORDER BY a.product, a.licence, a.role", ActivationEntity.class)
                .getResultList();
    }

    public void save(ActivationEntity activation) {
        entityManager.persist(activation);
    }

    public void remove(ActivationEntity activation) {
        entityManager.remove(activation);
    }
}
