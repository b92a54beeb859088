package io.understudy.backup.cold;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.DurationText;
import io.understudy.core.view.CopyRunView;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Failure;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the database backups that have failed, are overdue, or wait for an operator. */
record ColdFaults(NodeAccess node, ColdComponents parts) {

    private static final Set<String> FAILURES = Set.of("COPY_FAILED", "COPY_DRILL_FAILED");

    List<Fault> find() throws IOException {
        List<Fault> faults = new ArrayList<>();
        for (InstanceConfiguration instance : parts.places().instances()) {
            for (Cold cold : Cold.all(instance)) {
                Stream.of(failed(cold), overdue(cold), waiting(cold))
                        .flatMap(Optional::stream)
                        .forEach(faults::add);
            }
        }
        return faults;
    }

    /** A failure lasts until a new backup is made or received, or the same kind of run succeeds. */
    private Optional<Fault> failed(Cold cold) {
        if (isStandby(cold) && cold.standbyOf(node.node().name()).isEmpty()) {
            // This node would never learn of the next backup.
            return Optional.empty();
        }
        Set<CopyRequest.Kind> succeeded = EnumSet.noneOf(CopyRequest.Kind.class);
        for (Run run : parts.scheduler().runs().of(cold.instance())) {
            CopyRequest request = run.request();
            Optional<RunPart> part = run.part(cold.name()).filter(RunPart::ended);
            Optional<String> code = part.flatMap(RunPart::failureCode).filter(FAILURES::contains);
            if (part.filter(one -> one.state() == RunPart.State.DONE).isPresent()) {
                if (request.kind() == CopyRequest.Kind.BACKUP || request.by().equals(Run.ARRIVED)) {
                    break;
                }
                succeeded.add(request.kind());
            } else if (code.isPresent()
                    && !succeeded.contains(request.kind())
                    && isWanted(cold, request)) {
                CopyRunView.Part result = part.orElseThrow().view();
                return Optional.of(
                        fault(
                                code.get(),
                                Severity.ALARM,
                                cold,
                                new Failure(result.problem(), result.next()).whole()));
            }
        }
        return Optional.empty();
    }

    /** Turning automatic backups off ends their alarms. */
    private static boolean isWanted(Cold cold, CopyRequest request) {
        boolean automatic = request.by().equals(Run.SCHEDULE) || request.by().equals(Run.ARRIVED);
        return !automatic || (cold.plan().mode() != CopyPlan.Mode.OFF && cold.database().backup());
    }

    private Optional<Fault> overdue(Cold cold) {
        return parts.schedule()
                .overdue(cold)
                .map(age -> DurationText.format(Duration.ofSeconds(age.toSeconds())))
                .map(age -> fault("COPY_LATE", Severity.ALARM, cold, age));
    }

    private Optional<Fault> waiting(Cold cold) throws IOException {
        if (!isStandby(cold) || !cold.restoredByItself()) {
            return Optional.empty();
        }
        return Optional.ofNullable(parts.views().here(cold).waitingSet())
                .map(
                        set ->
                                fault("COPY_WAITS", Severity.WARNING, cold, set)
                                        .onNode(node.node().name().value()));
    }

    private boolean isStandby(Cold cold) {
        return node.active(cold.instance())
                .filter(active -> !active.equals(node.node().name()))
                .isPresent();
    }

    private Fault fault(String code, Severity severity, Cold cold, Object detail) {
        NodeName self = node.node().name();
        return Fault.of(
                        code,
                        severity,
                        cold.instance(),
                        cold.name(),
                        self,
                        detail,
                        node.active(cold.instance()).orElse(self),
                        ShellWord.of(cold.name()))
                .inInstance(cold.instance().value())
                .about(cold.name());
    }
}
