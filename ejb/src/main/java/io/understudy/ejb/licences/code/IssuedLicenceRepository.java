package io.understudy.ejb.licences.code;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.view.LicensedHost;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;

/** Finds and stores the licences that were issued for codes. */
@ApplicationScoped
public class IssuedLicenceRepository {

    private static final String SELECT = "SELECT l FROM IssuedLicenceEntity l";

    @Inject
    @ServiceDatabase(BuiltInService.LICENCES)
    private EntityManager entityManager;

    public Optional<IssuedLicenceEntity> find(String licence) {
        return entityManager
                .createQuery(SELECT + " WHERE l.licence = :licence", IssuedLicenceEntity.class)
                .setParameter("licence", licence)
                .getResultList()
                .stream()
                .findFirst();
    }

    /** Returns a licence server's licences for a host or for its node. */
    public List<IssuedLicenceEntity> findFor(String recipient, LicensedHost main) {
        return entityManager
                .createQuery(
                        SELECT
                                + " WHERE l.recipient = :recipient"
                                + " AND (l.host = :host OR l.node = :node) ORDER BY l.id",
                        IssuedLicenceEntity.class)
                .setParameter("recipient", recipient)
                .setParameter("host", main.id())
                .setParameter("node", main.node())
                .getResultList();
    }

    /** Returns the quantities of a licence's codes by their last day, the perpetual one last. */
    public List<LicenceGrant> grants(IssuedLicenceEntity licence) {
        return LicenceTerms.sum(
                entityManager
                        .createQuery(
                                "SELECT c FROM AuthorisationCodeEntity c WHERE c.issued = :licence",
                                AuthorisationCodeEntity.class)
                        .setParameter("licence", licence)
                        .getResultList()
                        .stream()
                        .flatMap(code -> code.changes().stream())
                        .toList());
    }

    public void save(IssuedLicenceEntity licence) {
        entityManager.persist(licence);
        entityManager.flush();
    }
}
