package io.understudy.ejb.aaa.rule;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceDatabase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Loads and saves the check and reply attributes of users and groups. */
@ApplicationScoped
public class RuleRepository {

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    /** Returns the rows of each owner in the order in which they apply. Every owner has a list. */
    public <T extends RuleEntity> Map<String, List<T>> findByOwners(
            Class<T> type, List<String> owners) {
        Map<String, List<T>> rows = new HashMap<>();
        owners.forEach(owner -> rows.put(owner, new ArrayList<>()));
        if (!owners.isEmpty()) {
            String query = "SELECT r FROM %s r WHERE r.owner IN :owners ORDER BY r.owner, r.id";
            entityManager
                    .createQuery(query.formatted(type.getSimpleName()), type)
                    .setParameter("owners", owners)
                    .getResultList()
                    .forEach(row -> rows.get(row.owner()).add(row));
        }
        return rows;
    }

    /** Replaces an owner's rules. Unchanged rows keep their IDs, which the login log refers to. */
    public <T extends RuleEntity> void replace(
            Class<T> type,
            String owner,
            List<AttributeRule> rules,
            BiFunction<String, AttributeRule, T> constructor) {
        Set<AttributeRule> missing = new LinkedHashSet<>(rules);
        for (T row : findByOwners(type, List.of(owner)).get(owner)) {
            missing.remove(row.rule());
            if (!rules.contains(row.rule())) {
                entityManager.remove(row);
            }
        }
        // JPA does not order statements. A site may have a unique index, and IDs order the rules.
        entityManager.flush();
        for (AttributeRule rule : missing) {
            entityManager.persist(constructor.apply(owner, rule));
            entityManager.flush();
        }
    }

    /**
     * Replaces stored rows with rules in a given order. IDs order the rows, so those after the
     * first new one are written again.
     */
    public void replaceInOrder(
            List<? extends RuleEntity> stored,
            List<AttributeRule> rules,
            Function<AttributeRule, RuleEntity> constructor) {
        int kept = 0;
        for (RuleEntity row : stored) {
            if (kept < rules.size() && row.rule().equals(rules.get(kept))) {
                kept++;
            } else {
                entityManager.remove(row);
            }
        }
        entityManager.flush();
        for (AttributeRule rule : rules.subList(kept, rules.size())) {
            entityManager.persist(constructor.apply(rule));
            entityManager.flush();
        }
    }
}
