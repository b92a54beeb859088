package io.understudy.web.instance;

import io.understudy.core.view.ClusterView;
import io.understudy.node.face.ServiceRequest;
import io.understudy.web.audit.AuditNote.Completion;
import io.understudy.web.audit.OperationMonitor;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the outcome of a start, stop or restart from the service's reported condition. */
final class ServiceProbe implements OperationMonitor.Probe {

    /** For this long, a report may still be from before the request. */
    private static final Duration STALE = Duration.ofSeconds(3);

    private static final Optional<Completion> DONE = Optional.of(new Completion("DONE", ""));

    private final ServiceRequest.Action action;
    private final Long oldPid;
    private final Supplier<Optional<ClusterView.Service>> service;
    private boolean interrupted;

    /**
     * @param before the service before the request
     */
    ServiceProbe(
            ServiceRequest.Action action,
            Optional<ClusterView.Service> before,
            Supplier<Optional<ClusterView.Service>> service) {
        this.action = action;
        this.oldPid = before.map(ClusterView.Service::pid).orElse(null);
        this.service = service;
    }

    static Optional<ClusterView.Service> find(
            ClusterView view, String instance, String service, String node) {
        return view.groups().stream()
                .flatMap(group -> group.instances().stream())
                .filter(one -> one.name().equals(instance))
                .flatMap(one -> one.services().stream())
                .filter(one -> one.name().equals(service) && one.node().equals(node))
                .findFirst();
    }

    @Override
    public Optional<Completion> poll(Duration elapsed) {
        return service.get().flatMap(now -> outcome(now, elapsed.compareTo(STALE) > 0));
    }

    private Optional<Completion> outcome(ClusterView.Service now, boolean fresh) {
        String condition = now.condition();
        interrupted |= condition.equals("STOPPED") || (oldPid != null && !oldPid.equals(now.pid()));
        if (action == ServiceRequest.Action.STOP) {
            return interrupted ? DONE : Optional.empty();
        }
        // A unit or agent may have no process ID by which to tell the new run from the old one.
        if (action == ServiceRequest.Action.RESTART && !interrupted && (oldPid != null || !fresh)) {
            return Optional.empty();
        }
        if (condition.equals("RUNNING")) {
            return DONE;
        }
        return fresh && (condition.equals("DOWN") || condition.equals("FAILED"))
                ? Optional.of(new Completion("FAILED", Objects.toString(now.problem(), "")))
                : Optional.empty();
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(30);
    }
}
