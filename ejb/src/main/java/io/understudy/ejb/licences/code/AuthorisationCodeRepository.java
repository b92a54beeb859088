package io.understudy.ejb.licences.code;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;

/** Finds and stores authorisation codes. */
@ApplicationScoped
public class AuthorisationCodeRepository {

    private static final String MATCHING =
            " FROM AuthorisationCodeEntity c LEFT JOIN c.issued l"
                    + " WHERE LOCATE(LOWER(:text), LOWER(FUNCTION('concat_ws', ' ', c.code,"
                    + " c.product, c.note, l.licence, l.node, l.host, l.endUser))) > 0";

    @Inject
    @ServiceDatabase(BuiltInService.LICENCES)
    private EntityManager entityManager;

    public Optional<AuthorisationCodeEntity> find(long id) {
        return Optional.ofNullable(entityManager.find(AuthorisationCodeEntity.class, id));
    }

    public List<AuthorisationCodeEntity> findByCodes(List<String> codes) {
        return codes.isEmpty()
                ? List.of()
                : entityManager
                        .createQuery(
                                "SELECT c FROM AuthorisationCodeEntity c WHERE c.code IN :codes",
                                AuthorisationCodeEntity.class)
                        .setParameter("codes", codes)
                        .getResultList();
    }

    /** Returns a page below an ID, newest first. No entity stays in memory. */
    public List<AuthorisationCode> search(CodeFilter filter, long belowId, int limit) {
        List<AuthorisationCode> page =
                entityManager
                        .createQuery(
                                "SELECT c"
                                        + matching(filter)
                                        + " AND c.id < :id ORDER BY c.id DESC",
                                AuthorisationCodeEntity.class)
                        .setParameter("text", filter.text())
                        .setParameter("id", belowId)
                        .setMaxResults(limit)
                        .getResultList()
                        .stream()
                        .map(AuthorisationCodeEntity::toView)
                        .toList();
        entityManager.clear();
        return page;
    }

    public long count(CodeFilter filter) {
        return entityManager
                .createQuery("SELECT COUNT(c)" + matching(filter), Long.class)
                .setParameter("text", filter.text())
                .getSingleResult();
    }

    private static String matching(CodeFilter filter) {
        return MATCHING
                + switch (filter.state()) {
                    case "UNUSED" -> " AND c.used IS NULL AND c.revoked = FALSE";
                    case "USED" -> " AND c.used IS NOT NULL";
                    case "REVOKED" -> " AND c.revoked = TRUE";
                    default -> "";
                };
    }

    /** Stores new codes, which have their IDs afterwards. */
    public void addAll(List<AuthorisationCodeEntity> codes) {
        codes.forEach(entityManager::persist);
        entityManager.flush();
    }
}
