package io.understudy.aaa.quota;

import io.understudy.aaa.directory.DirectoryAnswer;
import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.AttributeMask;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.Ruling;
import io.understudy.aaa.policy.SessionLimit;
import io.understudy.aaa.policy.SessionRights;
import io.understudy.aaa.view.UserAccess;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Evaluates the rules of one user without a login. */
final class AccessReport {

    /** Other reasons may only mean that this request lacks what a device would send. */
    private static final Set<String> CERTAIN = Set.of("BLOCKED", "ENDED", "TIMES");

    private final String name;
    private final Packet request;
    private final SessionRights rights;
    private final QuotaRules rules;
    private final Policy policy;
    private final ZonedDateTime now;

    AccessReport(
            Packet request,
            Optional<DirectoryAnswer> account,
            QuotaRules rules,
            Policy policy,
            ZonedDateTime now) {
        this.name = request.text(Attribute.USER_NAME);
        this.request = request;
        this.rights = rules.rightsOf(request, account, policy, now.toInstant());
        this.rules = rules;
        this.policy = policy;
        this.now = now;
    }

    boolean hasQuota() {
        return !rights.terms().quotas().isEmpty();
    }

    UserAccess read(Connection connection) throws SQLException {
        Ruling ruling = policy.ruleOn(name, request, now.toInstant());
        LoginTerms terms = rights.terms();
        return new UserAccess(
                name,
                ruling.refusal()
                        .map(refusal -> LoginReasons.read(refusal.why(), false))
                        .filter(
                                reason ->
                                        rights.status() == SessionRights.Status.DENIED
                                                && CERTAIN.contains(reason.code()))
                        .orElse(null),
                hasQuota()
                        ? QuotaAccess.of(
                                        rules.balances(connection, name, terms, policy, now),
                                        terms.throttle().isPresent())
                                .name()
                        : null,
                policy.totpRequirement(name, request, now.toInstant()).isPresent(),
                openSessions(connection),
                ruling.limit().map(SessionLimit::most).orElse(null),
                rights.reply().stream().map(AttributeMask::shown).toList(),
                terms.pools().stream().map(LoginTerms.Pool::name).toList(),
                !rights.exact());
    }

    private long openSessions(Connection connection) throws SQLException {
        String user = rules.user(name, policy);
        return BoundSql.byFirst(
                        connection,
                        """
                SELECT username, count(*) FROM radacct WHERE acctstoptime IS NULL
                    AND understudy_person(username) = ANY (ARRAY(SELECT understudy_person(name) FROM unnest(?) AS name))
                GROUP BY 1
                """,
                        row -> row.getLong(2),
                        UsageRepository.spellings(user))
                .entrySet()
                .stream()
                .filter(one -> rules.user(one.getKey(), policy).equals(user))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
