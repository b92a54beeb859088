package io.understudy.aaa.quota;

import io.understudy.aaa.change.ChangeOutcome;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.session.SessionReport;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks the quotas of each session that reports, and orders a Disconnect or CoA when one is used
 * up. Usage and orders are in the database, so either node continues where the other stopped. A
 * report that is lost here only delays the check until the session's next one.
 */
public final class QuotaMonitor implements Closeable {
    private static final System.Logger LOG = System.getLogger(QuotaMonitor.class.getName());
    private static final int MAX_SESSIONS = 100_000;
    private static final int BATCH = 200;
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(30);
    private static final Duration PRUNE_INTERVAL = Duration.ofHours(6);
    private static final Duration DIRECTORY_PAUSE = Duration.ofSeconds(30);

    private final WritableCopy database;
    private final Supplier<Optional<Policy>> policies;
    private final QuotaRules rules;
    private final Runnable requestIndex;
    private final Clock clock;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private final Map<String, SessionReport> waiting = new ConcurrentHashMap<>();
    private Set<String> throttled = new HashSet<>();
    private Instant reloadAt = Instant.MIN;
    private Instant pruneAt = Instant.MIN;
    private Instant askDirectoryAt = Instant.MIN;

    private record Check(SessionReport report, LoginTerms terms) {}

    /**
     * @param database from {@link QuotaTables}
     * @param requestIndex called when the index of {@link UsageRepository} is needed
     */
    public QuotaMonitor(
            WritableCopy database,
            Supplier<Optional<Policy>> policies,
            QuotaRules rules,
            Runnable requestIndex,
            Clock clock) {
        this.database = database;
        this.policies = policies;
        this.rules = rules;
        this.requestIndex = requestIndex;
        this.clock = clock;
    }

    /** Notes a report that is in the database. Does not block; any thread. */
    public void reported(SessionReport report) {
        if (waiting.size() < MAX_SESSIONS) {
            waiting.put(report.key(), report);
        }
    }

    /** Checks the sessions that have reported. Called repeatedly, from one thread. */
    public void run() {
        Optional<Policy> policy = policies.get();
        if (policy.isEmpty()) {
            return;
        }
        if (policy.get().groupsHaveQuotas()) {
            requestIndex.run();
        }
        try {
            maintain();
            while (!waiting.isEmpty() && !Thread.currentThread().isInterrupted()) {
                List<SessionReport> batch = waiting.values().stream().limit(BATCH).toList();
                batch.forEach(report -> waiting.remove(report.key(), report));
                try {
                    checkAll(batch, policies.get().orElseThrow());
                } catch (SQLException e) {
                    batch.forEach(report -> waiting.putIfAbsent(report.key(), report));
                    throw e;
                }
            }
            status.succeeded();
        } catch (SQLException e) {
            database.close();
            reloadAt = Instant.MIN;
            status.failed(e);
            LOG.log(System.Logger.Level.DEBUG, "quotas of running sessions are checked later", e);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private void maintain() throws SQLException {
        Instant now = clock.instant();
        if (now.isBefore(reloadAt)) {
            return;
        }
        Connection connection = database.connection();
        QuotaSessionRepository sessions = new QuotaSessionRepository(connection);
        throttled = new HashSet<>(sessions.throttledKeys(MAX_SESSIONS));
        if (!now.isBefore(pruneAt)) {
            pruneAt = now.plus(PRUNE_INTERVAL);
            sessions.lock();
            sessions.prune();
        }
        connection.commit();
        reloadAt = now.plus(RELOAD_INTERVAL);
    }

    private void checkAll(List<SessionReport> batch, Policy policy) throws SQLException {
        List<Check> checks = new ArrayList<>();
        for (SessionReport report : batch) {
            termsOf(report, policy)
                    .filter(terms -> !terms.quotas().isEmpty() || throttled.contains(report.key()))
                    .ifPresent(terms -> checks.add(new Check(report, terms)));
        }
        if (checks.isEmpty()) {
            return;
        }
        requestIndex.run();
        Connection connection = database.connection();
        // A server that dies in this transaction must not keep the lock from the other one.
        BoundSql.change(connection, "SET LOCAL idle_in_transaction_session_timeout = '10s'");
        new QuotaSessionRepository(connection).lock();
        for (Check check : checks) {
            check(connection, check, policy);
        }
        connection.commit();
    }

    /** A directory that does not answer must not hold up the checks of local users. */
    private Optional<LoginTerms> termsOf(SessionReport report, Policy policy) {
        if (clock.instant().isBefore(askDirectoryAt)
                && rules.asksDirectory(report.user(), policy)) {
            return Optional.empty();
        }
        Optional<LoginTerms> terms = rules.termsOf(report.packet(), policy, clock.instant());
        if (terms.isEmpty()) {
            askDirectoryAt = clock.instant().plus(DIRECTORY_PAUSE);
        }
        return terms;
    }

    private void check(Connection connection, Check check, Policy policy) throws SQLException {
        QuotaSessionRepository sessions = new QuotaSessionRepository(connection);
        LoginTerms terms = check.terms();
        String user = rules.user(check.report().user(), policy);
        Predicate<String> isUser = name -> rules.user(name, policy).equals(user);
        for (QuotaSessionRepository.OpenSession session : sessions.findOpen(check.report().key())) {
            if (!isUser.test(session.user())) {
                continue;
            }
            if (terms.quotas().stream()
                    .anyMatch(quota -> !quota.type().isTime() && quota.type().period().resets())) {
                sessions.mark(session, clock.getZone());
            }
            List<Balance> balances =
                    UsageRepository.balances(
                            connection, user, isUser, terms.quotas(), ZonedDateTime.now(clock));
            Optional<QuotaAction> action =
                    QuotaAction.decide(
                            QuotaAction.Access.of(balances, terms.throttle().isPresent()),
                            check.report().starts(),
                            session.previous());
            if (action.isPresent()) {
                sessions.order(session, action.get(), terms.throttle());
                if (action.get() != QuotaAction.DISCONNECT) {
                    throttled.add(check.report().key());
                }
                log(session, action.get());
            }
        }
    }

    private static void log(QuotaSessionRepository.OpenSession session, QuotaAction action) {
        boolean failed =
                session.answer() != null
                        && !session.previous().orElseThrow().had(ChangeOutcome.DONE);
        LOG.log(
                failed ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                "quota of {0}: {1} for session {2}{3}",
                LoginRecord.quoted(session.user()),
                action,
                Long.toString(session.id()),
                failed ? "; the last request failed: " + session.answer() : "");
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault();
    }

    @Override
    public void close() {
        database.close();
    }
}
