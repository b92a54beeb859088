package io.understudy.ejb;

import io.understudy.access.api.Certificates;
import io.understudy.access.https.HttpsListener;
import io.understudy.access.https.HttpsSupervisor;
import io.understudy.core.config.node.NodeConfiguration.PlainHttp;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.ClusterJobs;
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
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.OptionalInt;

/** HTTPS of this node: begins with the application and ends with it. */
@Singleton
@Startup
@DependsOn("RecoveryManager")
@Local(ConsoleHttps.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class HttpsManager implements ConsoleHttps {

    private static final System.Logger LOG = System.getLogger(HttpsManager.class.getName());

    @EJB private RunningNode source;
    @Inject private ClusterJobs jobs;

    private volatile HttpsSupervisor keeper;
    private volatile OptionalInt onlyWayFromAfar = OptionalInt.empty();

    /** Opens the listener as soon as there is a certificate, if the node file names a port. */
    @PostConstruct
    void start() {
        source.access().filter(node -> node.node().httpsPort() > 0).ifPresent(this::keep);
    }

    private void keep(NodeAccess node) {
        if (node.node().plainHttp() == PlainHttp.LOOPBACK) {
            onlyWayFromAfar = OptionalInt.of(node.node().httpsPort());
        }
        Optional<HttpsListener> listener = listener();
        if (listener.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "https.port has no effect: HTTPS needs Payara Micro");
            return;
        }
        HttpsSupervisor made = new HttpsSupervisor(node, listener.get(), jobs);
        made.start();
        keeper = made;
    }

    /** Returns the app server's listener; empty if Understudy cannot control it. */
    protected Optional<HttpsListener> listener() {
        return MicroListener.find();
    }

    /** Ends what looks after certificates. */
    @PreDestroy
    void end() {
        HttpsSupervisor present = keeper;
        if (present != null) {
            present.close();
        }
    }

    @Override
    public OptionalInt onlyWayFromAfar() {
        return onlyWayFromAfar;
    }

    @Override
    public Optional<Certificates> certificates() {
        return Optional.ofNullable(keeper).map(HttpsSupervisor::certificates);
    }

    @Override
    public Optional<X509Certificate> authority() {
        return source.access().flatMap(HttpsSupervisor::authority);
    }
}
