package io.understudy.node.recovery;

import io.understudy.cluster.ledger.EntryText;
import io.understudy.cluster.report.Reports;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.explain.NodeExplainer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.Reason;
import io.understudy.core.move.MoveFacts;
import io.understudy.core.move.MoveWatch;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Situation;
import io.understudy.core.service.Endings;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.DirectoryView;
import io.understudy.host.load.HostLoad;
import io.understudy.host.volume.VolumeState;
import io.understudy.node.instance.InstanceParts;
import io.understudy.node.report.NodeReport;
import io.understudy.node.report.ReportText;
import io.understudy.node.service.ServiceRunner;
import io.understudy.node.service.ServiceUses;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Makes this node's report and publishes it: changes that matter at once, figures once a second at
 * most.
 */
final class ReportMaker {

    private static final long FIGURES_NANOS = 1_000_000_000L;

    private static final long RENEWAL_NANOS = 10_000_000_000L;
    private static final long GIVING_MILLIS = MoveWatch.LONGEST_WAIT.toMillis();

    private final NodeConfiguration node;
    private final Reports reports;
    private final Recoveries recoveries;
    private final ServiceUses uses;
    private final LongSupplier nanos;
    private final long started;
    private String shape = "";
    private Map<String, NodeReport.OfInstance> published = Map.of();
    private long publishedAt;
    private long renewal;
    private long renewedAt;

    ReportMaker(
            NodeConfiguration node,
            Reports reports,
            Recoveries recoveries,
            Executor workers,
            LongSupplier nanos) {
        this.uses = new ServiceUses(workers, nanos, this::runners);
        this.node = node;
        this.reports = reports;
        this.recoveries = recoveries;
        this.nanos = nanos;
        this.started = nanos.getAsLong();
        this.renewedAt = started;
    }

    private Map<InstanceName, List<ServiceRunner>> runners() {
        Map<InstanceName, List<ServiceRunner>> all = new HashMap<>();
        recoveries
                .loops()
                .forEach(
                        (name, loop) ->
                                all.put(
                                        name,
                                        List.of(
                                                loop.parts().runner(),
                                                loop.parts().runnerOnBoth())));
        return all;
    }

    synchronized void publish() {
        Map<String, NodeReport.OfInstance> all = new TreeMap<>();
        StringBuilder matters = new StringBuilder();
        for (InstanceLoop loop : recoveries.loops().values()) {
            String name = loop.settings().instance().value();
            NodeReport.OfInstance of = of(loop);
            all.put(name, of);
            matters.append(name).append(essence(of)).append(';');
        }
        long now = nanos.getAsLong();
        if (now - renewedAt >= RENEWAL_NANOS && recoveries.isObserving()) {
            renewedAt = now;
            renewal++;
        }
        matters.append(renewal);
        boolean changed = !matters.toString().equals(shape);
        if (changed || now - publishedAt > FIGURES_NANOS && !all.equals(published)) {
            shape = matters.toString();
            publishedAt = now;
            published = all;
            reports.publish(ReportText.write(new NodeReport(node.role().name(), all, renewal)));
        }
    }

    private static boolean primary(List<DatabaseFacts> databases) {
        return !databases.isEmpty()
                && databases.stream().allMatch(d -> d.role() == DatabaseRole.PRIMARY);
    }

    /** Returns whether a decision has changed what the report tells. A renewal changes nothing. */
    static boolean isNews(Situation before, Situation after) {
        return before.phase() != after.phase()
                || before.able() != after.able()
                || before.failed() != after.failed()
                || before.restarted() != after.restarted()
                || before.initializing() != after.initializing()
                || before.held() != after.held()
                || before.frozen() != after.frozen()
                || !before.epoch().equals(after.epoch())
                || !before.degraded().equals(after.degraded())
                || !before.ledger().equals(after.ledger())
                || !before.lease().isSameTenure(after.lease());
    }

    private static String essence(NodeReport.OfInstance of) {
        StringBuilder text = new StringBuilder();
        text.append(of.phase()).append(of.able()).append(of.databasePrimary());
        text.append(of.databaseFailed()).append(of.failed()).append(of.epoch());
        text.append(of.restarted()).append(of.initializing()).append(of.ledger());
        of.services()
                .forEach(
                        s ->
                                text.append(s.condition())
                                        .append(s.endings())
                                        .append(s.problem() == null));
        of.databases().forEach(d -> text.append(d.role()).append(d.replication()));
        of.files().forEach(d -> text.append(d.role()).append(d.current()).append(d.problem()));
        of.addresses().forEach(a -> text.append(a.address()).append(a.reached()).append(a.rival()));
        of.waiting().forEach(w -> text.append(w.part()).append(w.name()));
        text.append(of.stops())
                .append(of.frozen())
                .append(of.overloaded())
                .append(of.cannotPublish());
        return text.toString();
    }

    /** Returns what this node tells of an instance now. */
    NodeReport.OfInstance of(InstanceLoop loop) {
        Situation s = loop.situation();
        Observations.Observed seen = recoveries.observed(loop.settings().instance());
        boolean databaseFailed =
                s.degraded().filter(r -> r == Reason.DATABASE_FAILURE).isPresent()
                        || seen.databases().stream().anyMatch(d -> d.role() == DatabaseRole.FAILED);
        return new NodeReport.OfInstance(
                s.phase(),
                s.able(),
                primary(seen.replicas()),
                databaseFailed,
                s.failed(),
                s.restarted(),
                s.initializing(),
                s.epoch().value(),
                started,
                seen.services().stream().map(f -> service(loop.parts(), f)).toList(),
                seen.databases().stream().map(f -> database(loop, f)).toList(),
                loop.parts().addresses().views(),
                loop.parts().addresses().portView(s.held()).orElse(null),
                s.ledger().map(EntryText::of).orElse(null),
                s.lease().holder().map(NodeName::value).orElse(null),
                s.lease().epoch().value(),
                giving(loop).map(g -> age(g.began())).orElse(null),
                giving(loop).flatMap(MoveFacts.Giving::decided).map(this::age).orElse(null),
                loop.parts().waiting(),
                s.failed() ? loop.trouble().orElse(null) : null,
                NodeExplainer.stops(loop.evidence()),
                seen.files().stream().map(f -> DirectoryView.of(node.name().value(), f)).toList(),
                s.frozen(),
                loop.parts().standbyFaults(),
                HostLoad.THIS_HOST.lasting().isPresent(),
                loop.parts().publisher().cannotPublish());
    }

    /** For as long as the other node may need it: an age makes every report news. */
    private Optional<MoveFacts.Giving> giving(InstanceLoop loop) {
        return loop.timing().own().filter(g -> age(g.began()) < GIVING_MILLIS);
    }

    private Long age(Moment moment) {
        return (nanos.getAsLong() - moment.nanos()) / 1_000_000;
    }

    private ClusterView.Service service(InstanceParts parts, ServiceFacts f) {
        boolean stopped =
                f.condition() == ServiceCondition.STOPPED
                        || f.condition() == ServiceCondition.FAILED;
        return new ClusterView.Service(
                f.name(),
                node.name().value(),
                f.critical(),
                f.condition().name(),
                f.restarts(),
                f.pid().orElse(null),
                f.problem().orElse(null),
                parts.runner()
                        .service(f.name())
                        .or(() -> parts.runnerOnBoth().service(f.name()))
                        .map(s -> s.mode().name())
                        .orElse(null),
                stopped && f.byHand() && f.problem().isPresent(),
                use(parts, f),
                f.endings().map(Endings::worked).orElse(0),
                f.endings().map(Endings::last).orElse(null),
                parts.builtInServices().keyFingerprint(f.name()).orElse(null));
    }

    private ClusterView.Use use(InstanceParts parts, ServiceFacts f) {
        Optional<VolumeState> volume = parts.volumes().state(f.name());
        if (volume.isPresent()) {
            return volume.get().known() ? use(volume.get()) : null;
        }
        return f.pid()
                .flatMap(pid -> uses.of(parts.instance().name(), f.name()))
                .map(this::use)
                .orElse(null);
    }

    private ClusterView.Use use(VolumeState volume) {
        return new ClusterView.Use(
                null,
                null,
                null,
                volume.latencyNanos() == 0 ? null : tenths(volume.latencyNanos() / 1e6),
                volume.usedPercent().isPresent() ? volume.usedPercent().getAsInt() : null);
    }

    private ClusterView.Use use(ServiceUses.Use use) {
        return new ClusterView.Use(
                use.started().truncatedTo(ChronoUnit.SECONDS).toString(),
                use.cpuPercent().isPresent() ? tenths(use.cpuPercent().getAsDouble()) : null,
                use.memoryBytes(),
                null,
                null);
    }

    private static Double tenths(double value) {
        return Math.round(value * 10) / 10.0;
    }

    private ClusterView.Database database(InstanceLoop loop, DatabaseFacts f) {
        Optional<DatabaseConfiguration> configured =
                loop.parts().instance().databases().stream()
                        .filter(d -> d.name().equals(f.name()))
                        .findFirst();
        return new ClusterView.Database(
                f.name(),
                configured.map(d -> d.engine().name().toLowerCase(Locale.ROOT)).orElse("ext4"),
                node.name().value(),
                f.role().name(),
                f.replication().name(),
                f.standbyAttached(),
                f.lagBytes().isPresent() ? f.lagBytes().getAsLong() : null,
                f.resyncPercent().isPresent() ? f.resyncPercent().getAsInt() : null,
                f.resyncLeft().map(Duration::toSeconds).orElse(null),
                f.position(),
                f.problem().or(f::notice).orElse(null),
                configured.flatMap(d -> loop.parts().engine(d.name()).version()).orElse(null));
    }
}
