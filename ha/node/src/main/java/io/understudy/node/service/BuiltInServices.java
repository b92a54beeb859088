package io.understudy.node.service;

import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What this node and its peer know about the built-in services of one instance. Safe for use by
 * several threads.
 */
public final class BuiltInServices {

    static final List<String> COMMANDS = List.of("radius", "devices", "licences", "presence");

    private final Map<String, String> keyFingerprints = new ConcurrentHashMap<>();
    private final Map<String, List<ReportedFault>> faults = new ConcurrentHashMap<>();
    private volatile List<ClusterView.Service> atPeer = List.of();

    /** Returns whether the start command itself, not a script around it, runs such a service. */
    static boolean isStartedBy(ServiceConfiguration service) {
        return commandOf(service).isPresent();
    }

    /** Returns the built-in service that a start command runs, such as {@code radius}. */
    public static Optional<String> commandOf(ServiceConfiguration service) {
        List<String> start = service.start();
        for (int i = 0; i + 1 < start.size(); i++) {
            if (start.get(i).matches("(.*/)?understudy|io\\.understudy\\.cli\\.Main")
                    && COMMANDS.contains(start.get(i + 1))) {
                return Optional.of(start.get(i + 1));
            }
        }
        return Optional.empty();
    }

    /** Returns the fingerprint of the key that a service on this node has loaded. */
    public Optional<String> keyFingerprint(String service) {
        return Optional.ofNullable(keyFingerprints.get(service));
    }

    /** Records a fingerprint; an empty one removes it. */
    void setKeyFingerprint(String service, String fingerprint) {
        keyFingerprints.compute(service, (name, old) -> fingerprint.isEmpty() ? null : fingerprint);
    }

    /** Takes the services in the peer's latest report; none while the peer is unreachable. */
    public void setPeerServices(List<ClusterView.Service> services) {
        atPeer = List.copyOf(services);
    }

    Optional<ClusterView.Service> atPeer(String service) {
        return atPeer.stream().filter(one -> one.name().equals(service)).findFirst();
    }

    void setFaults(String service, List<ReportedFault> reported) {
        faults.compute(service, (name, old) -> reported.isEmpty() ? null : reported);
    }

    /** Returns the faults that the running services on this node reported last, by service. */
    Map<String, List<ReportedFault>> faults() {
        return Map.copyOf(faults);
    }

    /** Returns whether the site has installed a service itself. */
    public static boolean isSitesOwn(ServiceConfiguration service) {
        return commandOf(service).isEmpty() && service.kind() != ServiceKind.USERS;
    }
}
