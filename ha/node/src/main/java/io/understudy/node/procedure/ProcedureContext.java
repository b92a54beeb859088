package io.understudy.node.procedure;

import io.understudy.core.node.NodeName;
import io.understudy.core.procedure.ClusterFacts;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.Actions;
import io.understudy.node.face.Status;
import io.understudy.node.history.Happenings;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The parts of a node that upgrades and rehearsals use. */
public record ProcedureContext(
        NodeName self,
        ProcedureRepository repository,
        Status status,
        Actions actions,
        Configurations configurations,
        Happenings events,
        Clock wall,
        LongSupplier nanos) {

    ClusterFacts facts() {
        return ClusterFacts.of(status.view());
    }

    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }

    String now() {
        return wall.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Returns an ID that sorts by time. */
    String newId() {
        return now().replaceAll("[-:Z]", "") + "-" + UUID.randomUUID().toString().substring(0, 4);
    }
}
