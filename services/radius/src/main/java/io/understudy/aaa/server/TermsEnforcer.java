package io.understudy.aaa.server;

import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.SessionTimeout;
import io.understudy.aaa.policy.TimeQuota;
import io.understudy.aaa.pool.PoolClient;
import io.understudy.aaa.pool.PoolRepository;
import io.understudy.aaa.pool.PoolRepository.Allocation;
import io.understudy.aaa.query.OnDemandIndex;
import io.understudy.aaa.query.TransactionQueue;
import io.understudy.aaa.quota.UsageRepository;
import io.understudy.aaa.quota.UsageRepository.Balance;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Applies time quotas and IP pools to accepted logins. Results come from another thread. Without
 * the database a quota lets the user in for a short time, and a pool gives no address.
 */
final class TermsEnforcer implements Closeable {
    /** Devices retransmit after about three seconds. */
    static final Duration DEADLINE = Duration.ofSeconds(2);

    private static final System.Logger LOG = System.getLogger(TermsEnforcer.class.getName());
    private static final Duration UNCHECKED_SESSION = Duration.ofMinutes(15);
    private static final int FRAMED_IP_ADDRESS = 8;

    static final String POOL_UNAVAILABLE = "the database of the IP pool does not answer";

    private final TransactionQueue quotaQueue;
    private final TransactionQueue poolQueue;
    private final PoolRepository pools;
    private final OnDemandIndex quotaIndex = UsageRepository.index();
    private final OnDemandIndex poolIndex = PoolRepository.index();
    private final WritableCopy maintenance;
    private boolean tablesCreated;
    private boolean warned;

    TermsEnforcer(Supplier<PartDatabase> place, Duration lease, Duration deadline) {
        quotaQueue =
                new TransactionQueue(
                        "radius-quotas",
                        RadiusTables.writable(place),
                        deadline,
                        "time quotas are not checked");
        poolQueue =
                new TransactionQueue(
                        "radius-pools",
                        RadiusTables.writable(place),
                        deadline,
                        "logins that need an address from an IP pool get no answer");
        pools = new PoolRepository(lease);
        maintenance = RadiusTables.writable(place);
    }

    static boolean needsAddress(LoginVerdict verdict) {
        return verdict.terms().pool().isPresent()
                && verdict.answer().stream()
                        .noneMatch(one -> one.vendor() == 0 && one.type() == FRAMED_IP_ADDRESS);
    }

    /** Returns the verdict of a server with a policy file, which can apply neither. */
    static LoginVerdict withoutDatabase(LoginVerdict verdict) {
        Optional<String> rule =
                needsAddress(verdict)
                        ? verdict.terms().pool().map(LoginTerms.Pool::rule)
                        : verdict.terms().quotas().stream().map(TimeQuota::rule).findFirst();
        return rule.map(
                        row ->
                                verdict.turnedDown(
                                        "time quotas and IP pools need a database: configure one, or remove the rule",
                                        row))
                .orElse(verdict);
    }

    CompletableFuture<LoginVerdict> checkQuotas(
            LoginVerdict verdict, String user, Predicate<String> isUser, ZonedDateTime now) {
        quotaIndex.request();
        List<TimeQuota> quotas = verdict.terms().quotas();
        return quotaQueue
                .submit(
                        connection ->
                                UsageRepository.lowestBalance(
                                        connection, user, isUser, quotas, now))
                .thenApply(
                        found ->
                                found.map(balance -> limited(verdict, balance))
                                        .orElseGet(() -> unchecked(verdict)));
    }

    private static LoginVerdict limited(LoginVerdict verdict, Balance balance) {
        TimeQuota quota = balance.quota();
        return balance.remaining().isZero()
                ? verdict.turnedDown(
                        "the time quota "
                                + quota.period().attribute()
                                + " of "
                                + quota.limit().toSeconds()
                                + " seconds is used up",
                        quota.rule())
                : verdict.withAnswer(SessionTimeout.limit(verdict.answer(), balance.remaining()));
    }

    private static LoginVerdict unchecked(LoginVerdict verdict) {
        TimeQuota least =
                Collections.min(verdict.terms().quotas(), Comparator.comparing(TimeQuota::limit));
        return limited(
                verdict.withNote("the time quota was not checked, as the database did not answer"),
                new Balance(least, Collections.min(List.of(least.limit(), UNCHECKED_SESSION))));
    }

    CompletableFuture<LoginVerdict> assignAddress(LoginVerdict verdict, PoolClient client) {
        poolIndex.request();
        LoginTerms.Pool pool = verdict.terms().pool().orElseThrow();
        LoginVerdict unknown =
                new LoginVerdict(Outcome.UNKNOWN, POOL_UNAVAILABLE, pool.rule(), List.of());
        return poolQueue
                .submit(connection -> pools.allocate(connection, pool.name(), client))
                .thenApply(
                        found ->
                                found.map(allocation -> addressed(verdict, pool, allocation))
                                        .orElse(unknown));
    }

    private static LoginVerdict addressed(
            LoginVerdict verdict, LoginTerms.Pool pool, Allocation allocation) {
        if (!allocation.poolExists()) {
            return verdict.withNote("the IP pool " + pool.name() + " is not in radippool");
        }
        return allocation
                .address()
                .map(
                        address ->
                                verdict.withUsual(
                                        Attribute.of(
                                                FRAMED_IP_ADDRESS, AddressRange.address(address))))
                .orElseGet(
                        () ->
                                verdict.turnedDown(
                                        "the IP pool "
                                                + pool.name()
                                                + " has no free address: add some to radippool",
                                        pool.rule()));
    }

    /** Creates the missing tables and indexes. Called repeatedly, from one thread. */
    void maintain() {
        try {
            if (!tablesCreated) {
                Connection connection = maintenance.connect();
                PoolRepository.createTables(connection);
                connection.commit();
                tablesCreated = true;
            }
            quotaIndex.build(maintenance);
            poolIndex.build(maintenance);
        } catch (SQLException e) {
            LOG.log(
                    warned ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    "tables or indexes for IP pools and quotas cannot be checked yet: {0}",
                    e.getMessage());
            warned = true;
        } finally {
            maintenance.close();
        }
    }

    @Override
    public void close() {
        quotaQueue.close();
        poolQueue.close();
    }

    Optional<ServiceFault> fault() {
        return poolQueue.fault().or(quotaQueue::fault);
    }
}
