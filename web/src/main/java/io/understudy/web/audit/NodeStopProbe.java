package io.understudy.web.audit;

import io.understudy.node.face.Status;
import io.understudy.web.audit.AuditNote.Completion;
import java.time.Duration;
import java.util.Optional;

/** A node has stopped when it no longer answers, or, if it is this one, when it shuts down. */
public record NodeStopProbe(Status status, String node, boolean self)
        implements OperationMonitor.Probe {

    private static final Completion STOPPED = new Completion(AuditAction.DONE, "");

    @Override
    public Optional<Completion> poll(Duration elapsed) {
        return self
                ? Optional.empty()
                : status.view().members().stream()
                        .filter(
                                member ->
                                        member.name().equals(node)
                                                && !member.contact().equals("HEARD"))
                        .findFirst()
                        .map(member -> STOPPED);
    }

    @Override
    public Duration limit() {
        return Duration.ofHours(1);
    }

    @Override
    public Completion atShutdown() {
        return self ? STOPPED : OperationMonitor.Probe.super.atShutdown();
    }
}
