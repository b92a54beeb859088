package io.understudy.aaa.server;

import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.PoolType;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.pool.PoolClient;
import io.understudy.aaa.pool.PoolRepository;
import io.understudy.aaa.pool.PoolRepository.Allocation;
import io.understudy.aaa.query.OnDemandIndex;
import io.understudy.aaa.query.TransactionQueue;
import io.understudy.aaa.quota.QuotaVerdicts;
import io.understudy.aaa.quota.UsageRepository;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Applies quotas and IP pools to accepted logins. Results come from another thread. Without the
 * database a pool gives no address, and {@link QuotaVerdicts#unchecked} decides on quotas.
 */
final class TermsEnforcer implements Closeable {
    /** Devices retransmit after about three seconds. */
    static final Duration DEADLINE = Duration.ofSeconds(2);

    private static final System.Logger LOG = System.getLogger(TermsEnforcer.class.getName());

    static final String POOL_UNAVAILABLE = "the database of the IP pool does not answer";

    private final TransactionQueue quotaQueue;
    private final TransactionQueue poolQueue;
    private final PoolRepository pools;
    private final OnDemandIndex quotaIndex = UsageRepository.index();
    private final OnDemandIndex poolIndex = PoolRepository.index();
    private final List<OnDemandIndex> prefixIndexes = PoolRepository.prefixIndexes();
    private final WritableCopy maintenance;
    private final Optional<String> quotaMessage;
    private boolean tablesCreated;
    private boolean warned;

    TermsEnforcer(
            Supplier<PartDatabase> place,
            Duration lease,
            Duration deadline,
            Optional<String> quotaMessage) {
        this.quotaMessage = quotaMessage;
        quotaQueue =
                new TransactionQueue(
                        "radius-quotas",
                        RadiusTables.writable(place),
                        deadline,
                        "quotas are not checked");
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
        return !verdict.terms().pools().isEmpty() && !neededPools(verdict).isEmpty();
    }

    /** Returns the pools for whose attribute no reply row gives a fixed value. */
    private static List<LoginTerms.Pool> neededPools(LoginVerdict verdict) {
        return verdict.terms().pools().stream()
                .filter(
                        pool ->
                                verdict.answer().stream()
                                        .noneMatch(
                                                one ->
                                                        one.vendor() == 0
                                                                && one.type()
                                                                        == pool.type()
                                                                                .reply()
                                                                                .type()))
                .toList();
    }

    /** Returns the verdict of a server with a policy file, which can apply neither. */
    static LoginVerdict withoutDatabase(LoginVerdict verdict) {
        if (!needsAddress(verdict) && verdict.terms().quotas().isEmpty()) {
            return verdict;
        }
        return verdict.turnedDown(
                "quotas and IP pools need a database: configure one, or remove the rule",
                needsAddress(verdict)
                        ? neededPools(verdict).get(0).rule()
                        : verdict.terms().quotas().get(0).rule());
    }

    /** Has the index for usage built in the background. */
    void requestQuotaIndex() {
        quotaIndex.request();
    }

    CompletableFuture<LoginVerdict> checkQuotas(
            LoginVerdict verdict, String user, Predicate<String> isUser, ZonedDateTime now) {
        quotaIndex.request();
        List<Quota> quotas = verdict.terms().quotas();
        return quotaQueue
                .submit(
                        connection ->
                                UsageRepository.balances(connection, user, isUser, quotas, now))
                .thenApply(
                        found ->
                                found.map(balances -> QuotaVerdicts.limited(verdict, balances, now))
                                        .orElseGet(() -> QuotaVerdicts.unchecked(verdict)))
                .thenApply(this::withSiteMessage);
    }

    private LoginVerdict withSiteMessage(LoginVerdict verdict) {
        boolean hasMessage =
                verdict.outcome() == Outcome.REFUSED
                        && verdict.answer().stream()
                                .allMatch(one -> one.type() == Attribute.REPLY_MESSAGE);
        return quotaMessage
                .filter(text -> hasMessage)
                .map(
                        text ->
                                verdict.withAnswer(
                                        List.of(
                                                RadiusRequests.text(
                                                        Attribute.REPLY_MESSAGE, text))))
                .orElse(verdict);
    }

    CompletableFuture<LoginVerdict> assignAddress(LoginVerdict verdict, PoolClient client) {
        List<LoginTerms.Pool> needed = neededPools(verdict);
        needed.forEach(
                pool ->
                        (pool.type() == PoolType.ADDRESS ? List.of(poolIndex) : prefixIndexes)
                                .forEach(OnDemandIndex::request));
        LoginVerdict unknown =
                new LoginVerdict(
                        Outcome.UNKNOWN, POOL_UNAVAILABLE, needed.get(0).rule(), List.of());
        return poolQueue
                .submit(connection -> allocate(connection, verdict, needed, client))
                .thenApply(found -> found.orElse(unknown));
    }

    private LoginVerdict allocate(
            Connection connection,
            LoginVerdict verdict,
            List<LoginTerms.Pool> needed,
            PoolClient client)
            throws SQLException {
        LoginVerdict result = verdict;
        for (LoginTerms.Pool pool : needed) {
            if (result.outcome() != Outcome.REFUSED) {
                result =
                        addressed(
                                result,
                                pool,
                                pools.allocate(connection, pool, client.of(pool.type())));
            }
        }
        return result;
    }

    private static LoginVerdict addressed(
            LoginVerdict verdict, LoginTerms.Pool pool, Allocation allocation) {
        if (!allocation.poolExists()) {
            return verdict.withNote("the IP pool " + pool.name() + " is not in radippool");
        }
        return allocation
                .address()
                .map(address -> verdict.withUsual(pool.type().reply().with(address, 0)))
                .orElseGet(
                        () ->
                                verdict.turnedDown(
                                        "the IP pool "
                                                + pool.name()
                                                + " has no free address: add a range to it",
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
            for (OnDemandIndex index : prefixIndexes) {
                index.build(maintenance);
            }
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
