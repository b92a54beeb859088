package io.understudy.web.node;

import io.understudy.access.api.Certificates;
import io.understudy.alerts.api.Alerts;
import io.understudy.backup.api.BackupProvider;
import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.CopyControl;
import io.understudy.ejb.ConsoleHttps;
import io.understudy.ejb.ConsoleNotices;
import io.understudy.ejb.ConsoleServices;
import io.understudy.ejb.services.ServiceManagement;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Finds the subsystems of the node, and refuses a request for one that does not run. */
@ApplicationScoped
public class Subsystems {

    @Inject private Instance<ConsoleNotices> alerts;
    @Inject private Instance<ConsoleServices> services;
    @Inject private Instance<ConsoleHttps> https;
    @Inject private Instance<BackupProvider> backups;

    /** Each lookup of a session bean would make another proxy. */
    private final Map<Class<?>, Object> found = new ConcurrentHashMap<>();

    public Optional<Alerts> alertsIfPresent() {
        return find(Alerts.class, alerts, ConsoleNotices::notices);
    }

    public Alerts notices() throws RefusedException {
        return alertsIfPresent().orElseThrow(Subsystems::withoutNode);
    }

    public Optional<ServiceManagement> servicesIfPresent() {
        return find(ServiceManagement.class, services, ConsoleServices::services);
    }

    public ServiceManagement services() throws RefusedException {
        return servicesIfPresent().orElseThrow(Subsystems::withoutNode);
    }

    public ClusterBackups backups() throws RefusedException {
        return find(ClusterBackups.class, backups, BackupProvider::clusterBackups)
                .orElseThrow(Subsystems::withoutNode);
    }

    public CopyControl copies() throws RefusedException {
        return find(CopyControl.class, backups, BackupProvider::coldBackups)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_CONFIGURED,
                                        Phrase.of("application-runs-without-cold")));
    }

    public Certificates certificates() throws RefusedException {
        return find(Certificates.class, https, ConsoleHttps::certificates)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_CONFIGURED,
                                        Phrase.of("node-has-no-https"),
                                        Phrase.of("write-https-into-its-file")));
    }

    protected <B, T> Optional<T> find(
            Class<T> type, Instance<B> bean, Function<B, Optional<T>> getter) {
        if (!found.containsKey(type) && bean.isResolvable()) {
            getter.apply(bean.get()).ifPresent(value -> found.put(type, value));
        }
        return Optional.ofNullable(type.cast(found.get(type)));
    }

    private static RefusedException withoutNode() {
        return new RefusedException(
                ErrorCode.NOT_CONFIGURED, Phrase.of("application-runs-without-node"));
    }
}
