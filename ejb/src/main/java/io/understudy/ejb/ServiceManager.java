package io.understudy.ejb;

import io.understudy.access.api.AccessServices;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.ejb.presence.PasswordChangeAuditor;
import io.understudy.ejb.services.ServiceManagement;
import io.understudy.ejb.services.ServiceRuntime;
import io.understudy.node.access.NodeAccess;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Local;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.util.Optional;

/** Starts and stops service management with the application. */
@Singleton
@Startup
@DependsOn("RecoveryManager")
@Local(ConsoleServices.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class ServiceManager implements ConsoleServices {

    @EJB private RunningNode source;
    @Inject private ServiceRegistry registry;

    private volatile ServiceRuntime runtime;
    private volatile PasswordChangeAuditor auditor;

    @PostConstruct
    void start() {
        source.access().ifPresent(this::run);
        source.accessServices().ifPresent(this::audit);
    }

    private void run(NodeAccess node) {
        ServiceRuntime created =
                new ServiceRuntime(node, source.face().orElseThrow().groups(), registry);
        created.start();
        runtime = created;
    }

    private void audit(AccessServices access) {
        auditor = new PasswordChangeAuditor(registry, access.audit());
        auditor.start();
    }

    @PreDestroy
    void stop() {
        Optional.ofNullable(auditor).ifPresent(PasswordChangeAuditor::close);
        Optional.ofNullable(runtime).ifPresent(ServiceRuntime::close);
    }

    @Override
    public Optional<ServiceManagement> services() {
        return Optional.ofNullable(runtime);
    }
}
