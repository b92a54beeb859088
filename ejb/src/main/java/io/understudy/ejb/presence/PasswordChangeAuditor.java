package io.understudy.ejb.presence;

import io.understudy.access.api.AuditLog;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.face.RefusedException;
import io.understudy.os.threads.Threads;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.PartDatabase;
import io.understudy.presence.store.audit.PasswordChange;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Moves the password changes of chat users from their queue to this node's audit log. A change
 * leaves the queue only after its record is written, so a crash can repeat a record but not lose
 * one. It uses plain JDBC, because polling must not start the persistence unit.
 */
public final class PasswordChangeAuditor implements AutoCloseable {

    private static final System.Logger LOG =
            System.getLogger(PasswordChangeAuditor.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final ServiceRegistry registry;
    private final AuditLog audit;
    private final ScheduledExecutorService thread = Threads.scheduler("understudy-presence-audit");

    public PasswordChangeAuditor(ServiceRegistry registry, AuditLog audit) {
        this.registry = registry;
        this.audit = audit;
    }

    /** Starts polling and returns at once. */
    public void start() {
        CommonBeat.every(thread, INTERVAL, this::poll);
    }

    void poll() {
        if (!registry.isRegistered(BuiltInService.PRESENCE)) {
            return;
        }
        try {
            record(registry.descriptor(BuiltInService.PRESENCE));
        } catch (ServiceException | SQLException | RefusedException e) {
            // The database and the audit log have their own alarms.
            LOG.log(System.Logger.Level.DEBUG, "chat password changes stay queued", e);
        }
    }

    private void record(ServiceDescriptor service) throws SQLException, RefusedException {
        String domain = service.setting("domain").orElse("");
        try (Connection connection =
                service.state().place(service.database()).connect(PartDatabase.Wanted.WRITABLE)) {
            List<PasswordChange> changes = PasswordChange.take(connection);
            for (PasswordChange change : changes) {
                audit.requireWritable();
                audit.done(recordOf(change, domain));
            }
            if (!changes.isEmpty()) {
                audit.requireWritable();
                connection.commit();
            }
        }
    }

    private static AuditLog.Deed recordOf(PasswordChange change, String domain) {
        return new AuditLog.Deed(
                change.user() + "@" + domain,
                "chat",
                change.address(),
                "-",
                "XMPP presence/users/" + change.user(),
                "",
                "password: changed, time: " + change.time(),
                "DONE",
                "");
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
