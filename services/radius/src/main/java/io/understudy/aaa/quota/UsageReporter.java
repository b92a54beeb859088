package io.understudy.aaa.quota;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.aaa.directory.DirectoryAnswer;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.query.TransactionQueue;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.aaa.view.QuotaUsage;
import io.understudy.aaa.view.UserAccess;
import io.understudy.aaa.view.UserUsage;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.PartDatabase;
import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reports a user's quotas and usage, as a login would count them. */
public final class UsageReporter implements Closeable {

    /** A request for a report. */
    public record Request(@JsonProperty("user") String user) {}

    /** A request for the effective policies of some users. */
    public record AccessRequest(@JsonProperty("users") List<String> users) {}

    private static final int MAX_NAME_BYTES = 253;
    private static final Duration DEADLINE = Duration.ofSeconds(4);

    private final TransactionQueue queue;
    private final QuotaRules rules;
    private final Runnable requestIndex;
    private final Clock clock;

    /** Uses a connection of its own, so that reports never delay a login. */
    public UsageReporter(
            Supplier<PartDatabase> place, QuotaRules rules, Runnable requestIndex, Clock clock) {
        this.queue =
                new TransactionQueue(
                        "radius-usage",
                        RadiusTables.writable(place),
                        DEADLINE,
                        "usage is not reported");
        this.requestIndex = requestIndex;
        this.rules = rules;
        this.clock = clock;
    }

    /** Waits for the database. Groups that apply only at some devices are left out. */
    public UserUsage report(Request request, Policy policy) throws ServiceException {
        String name = Objects.toString(request.user(), "");
        ZonedDateTime now = ZonedDateTime.now(clock);
        Packet login = login(name);
        Optional<DirectoryAnswer> account = Optional.empty();
        if (policy.groupsHaveQuotas() && rules.isInDirectory(name, policy)) {
            account =
                    Optional.of(
                            rules.askDirectory(login, policy, now.toInstant())
                                    .orElseThrow(() -> unavailable("aaa-no-directory")));
        }
        LoginTerms terms = rules.rightsOf(login, account, policy, now.toInstant()).terms();
        requestIndex.run();
        return queue.submit(connection -> read(connection, name, terms, policy, now))
                .join()
                .orElseThrow(() -> unavailable("aaa-usage-unavailable"));
    }

    /** Returns effective policies. The directory is asked only about a single user. */
    public List<UserAccess> access(AccessRequest request, Policy policy) throws ServiceException {
        ZonedDateTime now = ZonedDateTime.now(clock);
        List<AccessReport> reports = new ArrayList<>();
        for (String name : request.users()) {
            Packet login = login(name);
            reports.add(
                    new AccessReport(
                            login,
                            request.users().size() == 1
                                    ? rules.askDirectory(login, policy, now.toInstant())
                                    : Optional.empty(),
                            rules,
                            policy,
                            now));
        }
        if (reports.stream().anyMatch(AccessReport::hasQuota)) {
            requestIndex.run();
        }
        return queue.submit(
                        connection -> {
                            List<UserAccess> all = new ArrayList<>();
                            for (AccessReport report : reports) {
                                all.add(report.read(connection));
                            }
                            return all;
                        })
                .join()
                .orElseThrow(() -> unavailable("aaa-usage-unavailable"));
    }

    private static Packet login(String name) throws ServiceException {
        if (name.isBlank() || name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-user-unknown", name);
        }
        return new Packet(
                Packet.ACCESS_REQUEST,
                0,
                new byte[20],
                List.of(RadiusRequests.text(Attribute.USER_NAME, name)));
    }

    /** Applies the user's quotas to a test login. Waits for the database if there are any. */
    public LoginVerdict limit(LoginVerdict verdict, String name, Policy policy)
            throws ServiceException {
        if (verdict.terms().quotas().isEmpty()) {
            return verdict;
        }
        ZonedDateTime now = ZonedDateTime.now(clock);
        requestIndex.run();
        return QuotaVerdicts.limited(
                verdict,
                queue.submit(
                                connection ->
                                        rules.balances(
                                                connection, name, verdict.terms(), policy, now))
                        .join()
                        .orElseThrow(() -> unavailable("aaa-usage-unavailable")),
                now);
    }

    @Override
    public void close() {
        queue.close();
    }

    private static ServiceException unavailable(String key) {
        return new ServiceException(ServiceException.Kind.PART_SILENT, key);
    }

    private UserUsage read(
            Connection connection, String name, LoginTerms terms, Policy policy, ZonedDateTime now)
            throws SQLException {
        String user = rules.user(name, policy);
        Predicate<String> isUser = other -> rules.user(other, policy).equals(user);
        List<Balance> balances =
                UsageRepository.balances(connection, user, isUser, terms.quotas(), now);
        Credits credits = Credits.of(connection, user);
        Usage month =
                UsageRepository.ofUser(
                        connection, user, isUser, credits.start(QuotaType.Period.MONTH, now));
        return new UserUsage(
                name,
                QuotaAccess.of(balances, terms.throttle().isPresent()).name(),
                balances.stream().map(balance -> view(balance, now)).toList(),
                month.seconds(),
                month.input(),
                month.output(),
                user,
                credits.renewed().map(Instant::toString).orElse(null));
    }

    private static QuotaUsage view(Balance balance, ZonedDateTime now) {
        Quota quota = balance.quota();
        return new QuotaUsage(
                quota.type().attribute(),
                quota.type().measure().name(),
                quota.type().period().name(),
                quota.limit(),
                balance.used(),
                quota.type().period().end(now).map(Instant::toString).orElse(null));
    }
}
