package io.understudy.ejb.aaa.voucher;

import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.quota.Credits;
import io.understudy.aaa.quota.Usage;
import io.understudy.aaa.quota.UsageRepository;
import io.understudy.ejb.aaa.quota.Limits;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import io.understudy.ejb.aaa.rule.RuleRepository;
import io.understudy.ejb.aaa.user.UserCapacity;
import io.understudy.ejb.aaa.user.UserCheck;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Loads batches and vouchers as entities, and writes the rows of a batch's users in bulk. */
@ApplicationScoped
public class VoucherRepository {

    private static final String PASSWORD = "Cleartext-Password";
    private static final List<String> USER_TABLES =
            List.of(
                    "radcheck",
                    "radreply",
                    "radusergroup",
                    "understudy_user",
                    "understudy_quota_credit");

    private static final String ADD_CODES =
            """
            WITH code AS (
                INSERT INTO radcheck (username, attribute, op, value)
                SELECT name, ?, ':=', code FROM unnest(?, ?) AS t (name, code) RETURNING id, username)
            INSERT INTO understudy_voucher SELECT username, ?, id FROM code
            """;

    private static final String OPEN_SESSIONS =
            "SELECT DISTINCT understudy_person(username) FROM radacct WHERE understudy_person(username) = ANY (?) AND acctstoptime IS NULL";

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    @Inject private RuleRepository rules;

    /** Returns the batches, newest first. */
    List<VoucherBatchEntity> findBatches(int limit) {
        return entityManager
                .createQuery(
                        "SELECT b FROM VoucherBatchEntity b ORDER BY b.id DESC",
                        VoucherBatchEntity.class)
                .setMaxResults(limit)
                .getResultList();
    }

    Optional<VoucherBatchEntity> findBatch(long id) {
        return Optional.ofNullable(entityManager.find(VoucherBatchEntity.class, id));
    }

    /** Stores a batch, which then has its ID. */
    void add(VoucherBatchEntity batch) {
        entityManager.persist(batch);
        entityManager.flush();
    }

    /** Returns the vouchers of a batch with their usage, in order of name. */
    List<StoredVoucher> findVouchers(long batch, ZonedDateTime now) throws ServiceException {
        List<VoucherEntity> vouchers =
                entityManager
                        .createQuery(
                                "SELECT v FROM VoucherEntity v WHERE v.batch = :batch ORDER BY v.username",
                                VoucherEntity.class)
                        .setParameter("batch", batch)
                        .getResultList();
        List<String> names = vouchers.stream().map(VoucherEntity::username).toList();
        Map<String, List<UserCheck>> checks = rules.findByOwners(UserCheck.class, names);
        Set<QuotaType.Period> periods = EnumSet.of(QuotaType.Period.TOTAL);
        checks.values()
                .forEach(
                        rows ->
                                Limits.quotaRows(RuleEntity.rules(rows))
                                        .keySet()
                                        .forEach(type -> periods.add(type.period())));
        Map<QuotaType.Period, Map<String, Usage>> usage = new EnumMap<>(QuotaType.Period.class);
        for (QuotaType.Period period : periods) {
            usage.put(period, usageByPerson(names, period.start(now)));
        }
        Map<String, Credits> credits =
                Jdbc.run(entityManager, connection -> Credits.find(connection, names));
        Set<String> online =
                Set.copyOf(
                        Jdbc.run(
                                entityManager,
                                connection ->
                                        BoundSql.all(
                                                connection,
                                                OPEN_SESSIONS,
                                                row -> row.getString(1),
                                                names)));
        List<StoredVoucher> stored = new ArrayList<>();
        for (VoucherEntity voucher : vouchers) {
            List<UserCheck> rows = checks.get(voucher.username());
            Map<QuotaType.Period, Usage> own = new EnumMap<>(QuotaType.Period.class);
            String name = voucher.username();
            for (QuotaType.Period period : periods) {
                Map<String, Usage> all =
                        credits.containsKey(name)
                                ? usageByPerson(List.of(name), credits.get(name).start(period, now))
                                : usage.get(period);
                own.put(period, all.getOrDefault(name, Usage.NONE));
            }
            Optional<String> code =
                    rows.stream()
                            .filter(row -> row.id() == voucher.codeRow() && row.rule().is(PASSWORD))
                            .map(row -> row.rule().value())
                            .findFirst();
            stored.add(
                    new StoredVoucher(
                            voucher.username(),
                            RuleEntity.rules(rows),
                            code,
                            own,
                            credits.getOrDefault(name, new Credits(List.of())),
                            online.contains(name)));
        }
        return stored;
    }

    private Map<String, Usage> usageByPerson(List<String> names, Instant since)
            throws ServiceException {
        return Jdbc.run(
                        entityManager,
                        connection -> UsageRepository.bySpelling(connection, names, since))
                .entrySet()
                .stream()
                .collect(
                        Collectors.toMap(
                                one -> Policy.person(one.getKey()),
                                Map.Entry::getValue,
                                Usage::plus));
    }

    /** Returns one of these names that has accounting. */
    Optional<String> findUsed(List<String> names) throws ServiceException {
        return usageByPerson(names, Instant.EPOCH).entrySet().stream()
                .filter(one -> !one.getValue().equals(Usage.NONE))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Fails unless the names are free, and the daemons have room for these users. */
    void requireFree(List<String> names, int maxUsers) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    UserCapacity.require(connection, names.size(), maxUsers);
                    for (String table : USER_TABLES) {
                        Optional<String> taken =
                                BoundSql.first(
                                        connection,
                                        "SELECT username FROM "
                                                + table
                                                + " WHERE username = ANY (?) LIMIT 1",
                                        row -> row.getString(1),
                                        names);
                        if (taken.isPresent()) {
                            throw new ServiceException(
                                    ServiceException.Kind.NAME_TAKEN,
                                    "aaa-voucher-taken",
                                    taken.get());
                        }
                    }
                    return null;
                });
    }

    /**
     * Creates the users of a batch, as members of its plan.
     *
     * @param codes one for each name, as it is to be stored
     */
    void addVouchers(VoucherBatch batch, List<String> names, List<String> codes)
            throws ServiceException {
        change(ADD_CODES, PASSWORD, names, codes, batch.id());
        change(
                "INSERT INTO radusergroup (username, groupname, priority) SELECT unnest(?), ?, 1",
                names,
                batch.plan());
    }

    /** Adds a check row to each of these users. */
    void addCheck(List<String> names, AttributeRule rule) throws ServiceException {
        change(
                "INSERT INTO radcheck (username, attribute, op, value) SELECT unnest(?), ?, ?, ?",
                names,
                rule.attribute(),
                rule.op(),
                rule.value());
    }

    /** Deletes a batch and these users. Their accounting stays. */
    void delete(VoucherBatchEntity batch, List<String> names) throws ServiceException {
        for (String table : USER_TABLES) {
            change("DELETE FROM " + table + " WHERE username = ANY (?)", names);
        }
        entityManager.remove(batch);
    }

    private void change(String sql, Object... values) throws ServiceException {
        Jdbc.run(entityManager, connection -> BoundSql.change(connection, sql, values));
    }
}
