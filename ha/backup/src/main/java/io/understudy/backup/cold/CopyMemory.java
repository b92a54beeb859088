package io.understudy.backup.cold;

import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunRepository;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRequest;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.node.access.NodeAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The memory that the nodes of a pair have of an instance's copies, each its own part. */
final class CopyMemory {

    /** So many sets of an instance a node tells of, the newest. */
    private static final int MOST_SETS = 500;

    /** So many databases in runs, as an answer has a largest size. */
    private static final int MOST_PARTS = 600;

    private static final PeerEndpoint<About, Told> HISTORY =
            PeerEndpoint.call("/copies/history", About.class, Told.class);
    private static final Duration LIMIT = Duration.ofMillis(900);

    /** On the wire. */
    record About(InstanceName instance) {}

    /** On the wire: newest first. */
    record Told(List<CopySetView> sets, List<CopyRunView> runs) {}

    private final NodeAccess node;
    private final CopyViews views;
    private final RunRepository runs;

    CopyMemory(NodeAccess node, CopyViews views, RunRepository runs) {
        this.node = node;
        this.views = views;
        this.runs = runs;
        node.server().handle(HISTORY, this::answer);
    }

    private Told answer(PeerRequest<About> request) throws Exception {
        return here(request.body().instance());
    }

    private Told here(InstanceName instance) {
        return new Told(
                views.sets(instance).stream().limit(MOST_SETS).map(CopyMemory::slim).toList(),
                newest(runs.of(instance)));
    }

    private static List<CopyRunView> newest(List<Run> newestFirst) {
        List<CopyRunView> told = new ArrayList<>();
        int parts = 0;
        for (Run run : newestFirst) {
            parts += run.parts().size();
            if (parts > MOST_PARTS) {
                break;
            }
            told.add(run.view());
        }
        return told;
    }

    /** A database may have thousands of tables. */
    private static CopySetView slim(CopySetView set) {
        return new CopySetView(
                set.id(),
                set.instance(),
                set.database(),
                set.node(),
                set.engine(),
                set.taken(),
                set.from(),
                set.epoch(),
                set.rawBytes(),
                set.storedBytes(),
                set.encrypted(),
                Map.of(),
                set.restored(),
                set.drill());
    }

    /** Asks the other node, within a second. */
    CopyHistoryView of(InstanceConfiguration instance) {
        Told here = here(instance.name());
        Optional<NodeName> other =
                instance.alone()
                        ? Optional.empty()
                        : Optional.of(instance.peerOf(node.node().name()));
        Optional<Told> there = other.flatMap(name -> ask(name, instance.name()));
        List<Told> all = Stream.concat(Stream.of(here), there.stream()).toList();
        return new CopyHistoryView(
                instance.name().value(),
                node.node().name().value(),
                other.filter(name -> there.isEmpty()).map(NodeName::value).stream().toList(),
                all.stream()
                        .flatMap(told -> told.sets().stream())
                        .sorted(Comparator.comparing(CopySetView::id).reversed())
                        .toList(),
                all.stream()
                        .flatMap(told -> told.runs().stream())
                        .sorted(Comparator.comparing(CopyRunView::begun).reversed())
                        .toList());
    }

    private Optional<Told> ask(NodeName other, InstanceName instance) {
        return node.client().tryAsk(other, HISTORY, new About(instance), LIMIT);
    }
}
