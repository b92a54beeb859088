package io.understudy.aaa.enforcement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.aaa.directory.DirectoryAnswer;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleRequest;
import io.understudy.aaa.policy.SessionRights;
import io.understudy.aaa.policy.VoucherNames;
import io.understudy.aaa.quota.QuotaAccess;
import io.understudy.aaa.quota.QuotaRules;
import io.understudy.aaa.session.SessionReport;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks each session when it reports, and all open sessions regularly and after the rules change.
 * States and requests are in the database, so either node continues where the other stopped.
 */
public final class SessionMonitor implements Closeable {
    private static final System.Logger LOG = System.getLogger(SessionMonitor.class.getName());
    private static final int MAX_WAITING = 100_000;
    private static final int MAX_SWEPT = 1_000_000;
    private static final int BATCH = 200;
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Billing systems change a user by deleting and inserting rows, in two transactions. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The pause after a sweep, as a multiple of the time that it took. */
    private static final int PAUSE_FACTOR = 9;

    private static final long PRUNE_NANOS = TimeUnit.HOURS.toNanos(6);
    private static final long DIRECTORY_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final WritableCopy database;
    private final Supplier<Optional<Policy>> policies;
    private final LongSupplier policyVersion;
    private final QuotaRules rules;
    private final Runnable requestIndex;
    private final boolean enforcesAll;
    private final Clock clock;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private final Map<String, SessionReport> waiting = new ConcurrentHashMap<>();
    private volatile List<ServiceFault> faults = List.of();
    private long seenVersion;
    private long sweepAt = System.nanoTime();
    private long sweepNotBefore = sweepAt;
    private long pruneAt = sweepAt;
    private long askDirectoryAt = sweepAt;

    private record Report(SessionReport report, Optional<DirectoryAnswer> account) {}

    /**
     * @param policyVersion of the tables, as far as {@code policies} has read them
     * @param requestIndex called when the index for usage is needed
     * @param mode the value of {@code radius.session-enforcement}
     */
    public SessionMonitor(
            WritableCopy database,
            Supplier<Optional<Policy>> policies,
            LongSupplier policyVersion,
            QuotaRules rules,
            Runnable requestIndex,
            String mode,
            Clock clock) {
        this.database = database;
        this.policies = policies;
        this.policyVersion = policyVersion;
        this.rules = rules;
        this.requestIndex = requestIndex;
        this.enforcesAll = !mode.equals("quotas");
        this.clock = clock;
    }

    /** Notes a report that is in the database. Does not block; any thread. */
    public void reported(SessionReport report) {
        if (waiting.size() < MAX_WAITING) {
            waiting.put(report.key() + report.user(), report);
        }
    }

    /** Does the checks that are due. Called repeatedly, from one thread. */
    public void run() {
        if (policies.get().isEmpty()) {
            return;
        }
        if (policies.get().orElseThrow().groupsHaveQuotas()) {
            requestIndex.run();
        }
        try {
            do {
                if (isSweepDue()) {
                    sweep();
                }
            } while (!Thread.currentThread().isInterrupted() && checkReports());
            status.succeeded();
        } catch (SQLException e) {
            database.close();
            sweepAt = System.nanoTime();
            status.failed(e);
            LOG.log(System.Logger.Level.DEBUG, "running sessions are checked later", e);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private boolean isSweepDue() {
        long now = System.nanoTime();
        long version = policyVersion.getAsLong();
        if (version != seenVersion && sweepAt - now > SETTLE_NANOS) {
            sweepAt = now + SETTLE_NANOS;
        }
        seenVersion = version;
        return now - sweepAt >= 0 && now - sweepNotBefore >= 0;
    }

    private void sweep() throws SQLException {
        Connection connection = database.connection();
        SessionRepository sessions = new SessionRepository(connection);
        if (System.nanoTime() - pruneAt >= 0) {
            pruneAt = System.nanoTime() + PRUNE_NANOS;
            sessions.lock();
            sessions.prune();
        }
        long start = System.nanoTime();
        List<Long> ids = sessions.openIds(MAX_SWEPT);
        for (int from = 0; from < ids.size() && lockWithCurrentPolicy(sessions); from += BATCH) {
            for (SessionRepository.OpenSession session :
                    sessions.byIds(ids.subList(from, Math.min(ids.size(), from + BATCH)))) {
                check(connection, session, Optional.empty());
            }
            connection.commit();
        }
        faults = findFaults(sessions);
        connection.commit();
        long end = System.nanoTime();
        sweepAt = end + SWEEP_NANOS;
        sweepNotBefore =
                end
                        + Math.min(
                                PAUSE_FACTOR * (end - start),
                                TimeUnit.MILLISECONDS.toNanos(ids.size()));
    }

    /** With older rules than the other node has used, this one would undo its requests. */
    private boolean lockWithCurrentPolicy(SessionRepository sessions) throws SQLException {
        sessions.lock();
        long needed = sessions.policyVersion();
        long deadline = System.nanoTime() + SETTLE_NANOS;
        while (!Thread.currentThread().isInterrupted() && System.nanoTime() - deadline < 0) {
            if (policyVersion.getAsLong() >= needed) {
                return true;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return false;
    }

    /** Checks a batch of the sessions that have reported; returns whether it did. */
    private boolean checkReports() throws SQLException {
        Map<String, Report> batch = new HashMap<>();
        waiting.entrySet().stream()
                .limit(BATCH)
                .forEach(
                        one ->
                                batch.put(
                                        one.getKey(),
                                        new Report(one.getValue(), askDirectory(one.getValue()))));
        if (batch.isEmpty()) {
            return false;
        }
        Connection connection = database.connection();
        SessionRepository sessions = new SessionRepository(connection);
        if (!lockWithCurrentPolicy(sessions)) {
            connection.commit();
            return false;
        }
        for (SessionRepository.OpenSession session :
                sessions.byKeys(
                        batch.values().stream()
                                .map(one -> one.report().key())
                                .collect(Collectors.toSet()))) {
            check(
                    connection,
                    session,
                    Optional.ofNullable(batch.get(session.key() + session.user())));
        }
        connection.commit();
        batch.forEach((key, one) -> waiting.remove(key, one.report()));
        return true;
    }

    /** A directory that does not answer must not hold up the checks of local users. */
    private Optional<DirectoryAnswer> askDirectory(SessionReport report) {
        Policy policy = policies.get().orElseThrow();
        if (System.nanoTime() - askDirectoryAt < 0
                || !(enforcesAll || policy.groupsHaveQuotas())
                || !rules.isInDirectory(report.user(), policy)) {
            return Optional.empty();
        }
        Optional<DirectoryAnswer> account =
                rules.askDirectory(report.packet(), policy, clock.instant());
        if (account.isEmpty()) {
            askDirectoryAt = System.nanoTime() + DIRECTORY_PAUSE_NANOS;
        }
        return account;
    }

    private void check(
            Connection connection, SessionRepository.OpenSession session, Optional<Report> report)
            throws SQLException {
        // Rules always see the same packet, so that a different result means different rules.
        Optional<Packet> kept =
                session.packet()
                        .map(VoucherNames::separate)
                        .filter(first -> first.text(Attribute.USER_NAME).equals(session.user()));
        Optional<Packet> packet = kept.or(() -> report.map(one -> one.report().packet()));
        boolean sameInput = kept.isPresent() || (session.packet().isEmpty() && report.isEmpty());
        Optional<SessionState> state = session.state().filter(any -> sameInput);
        Policy policy = policies.get().orElseThrow();
        SessionRights rights =
                rules.rightsOf(
                        RuleRequest.withSource(
                                packet.orElseGet(() -> nameOnly(session)), session.client()),
                        report.flatMap(Report::account),
                        policy,
                        clock.instant());
        boolean unchanged =
                report.isEmpty()
                        && state.filter(
                                        one ->
                                                one.action() == SessionState.Action.NONE
                                                        && !one.granted().throttled()
                                                        && one.quotas()
                                                                .equals(
                                                                        SessionState.quotasOf(
                                                                                rights.terms())))
                                .isPresent();
        QuotaAccess access = QuotaAccess.FULL;
        if (!rights.terms().quotas().isEmpty() && !unchanged && packet.isPresent()) {
            requestIndex.run();
            access =
                    QuotaAccess.of(
                            rules.balances(
                                    connection,
                                    session.user(),
                                    rights.terms(),
                                    policy,
                                    ZonedDateTime.now(clock)),
                            rights.terms().throttle().isPresent());
        }
        boolean revoked =
                VoucherNames.isName(session.user())
                        && rights.status() != SessionRights.Status.ADMITTED;
        SessionCheck check =
                new SessionCheck(
                        rights,
                        access,
                        enforcesAll || revoked,
                        report.isPresent(),
                        session.outcome(),
                        session.age());
        boolean throttled =
                report.isPresent()
                        && (session.throttled()
                                || (access == QuotaAccess.THROTTLED
                                        && report.get().report().starts()));
        SessionCheck.Decision decision =
                state.map(check::next).orElseGet(() -> check.first(throttled));
        if (decision.request().isPresent() || !state.equals(Optional.of(decision.state()))) {
            new SessionRepository(connection).save(session.id(), packet, decision);
        }
        decision.request()
                .ifPresent(
                        lines ->
                                LOG.log(
                                        System.Logger.Level.INFO,
                                        "{0} for session {1} of {2}: rules {3}, quota access {4}, {5} earlier failures",
                                        lines.isEmpty() ? "Disconnect" : "CoA",
                                        Long.toString(session.id()),
                                        LoginRecord.quoted(session.user()),
                                        rights.status(),
                                        check.access(),
                                        decision.state().failures()));
    }

    private static Packet nameOnly(SessionRepository.OpenSession session) {
        return new Packet(
                Packet.ACCOUNTING_REQUEST,
                0,
                new byte[20],
                List.of(Attribute.of(Attribute.USER_NAME, session.user().getBytes(UTF_8))));
    }

    private List<ServiceFault> findFaults(SessionRepository sessions) throws SQLException {
        Map<String, ServiceFault> found = new TreeMap<>();
        for (SessionRepository.Failing one : sessions.failing()) {
            policies.get()
                    .orElseThrow()
                    .device(one.client())
                    .ifPresent(
                            device ->
                                    found.putIfAbsent(
                                            device.name(),
                                            new ServiceFault(
                                                    ServiceFault.Kind.SESSIONS,
                                                    device.name(),
                                                    "NOT_ENFORCED",
                                                    Map.of(
                                                            "address",
                                                            one.client().getHostAddress(),
                                                            "range",
                                                            device.address(),
                                                            "port",
                                                            Integer.toString(device.changePort()),
                                                            "count",
                                                            Long.toString(one.sessions()),
                                                            "user",
                                                            ServiceFault.excerpt(one.user()),
                                                            "error",
                                                            ServiceFault.excerpt(
                                                                    one.answer()
                                                                            .split(": it must", 2)[
                                                                            0])))));
        }
        return List.copyOf(found.values());
    }

    /** Returns the sessions that do not follow the rules, by client. Any thread. */
    public List<ServiceFault> faults() {
        return faults;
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
