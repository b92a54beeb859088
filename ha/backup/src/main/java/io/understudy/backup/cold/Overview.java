package io.understudy.backup.cold;

import io.understudy.backup.run.Run;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.node.access.NodeAccess;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The copies of an instance on one page. */
record Overview(NodeAccess node, ColdComponents parts) {

    private static final int MOST_RUNS = 10;

    /** Asks the other node, within a second. */
    CopiesView of(InstanceConfiguration instance) {
        CopyPlan plan = instance.copies().orElseThrow();
        Instant now = node.wall().instant();
        ZoneId zone = parts.schedule().zone(plan);
        Optional<CopyViews.Answer> there = parts.views().there(instance);
        Optional<NodeName> active = node.active(instance.name());
        return new CopiesView(
                instance.name().value(),
                node.node().name().value(),
                now.atZone(zone).toOffsetDateTime().toString(),
                active.map(NodeName::value).orElse(null),
                plan.mode().name(),
                plan.schedule(),
                zone.getId(),
                parts.schedule()
                        .next(plan)
                        .map(ZonedDateTime::toOffsetDateTime)
                        .map(Object::toString)
                        .orElse(null),
                nodes(instance, plan, active, there.isPresent()),
                parts.views().databases(instance, now, there),
                runs(instance));
    }

    private List<CopiesView.OfNode> nodes(
            InstanceConfiguration instance,
            CopyPlan plan,
            Optional<NodeName> active,
            boolean answered) {
        List<CopiesView.OfNode> all = new ArrayList<>();
        NodeName home = instance.home();
        for (NodeName name : instance.alone() ? List.of(home) : List.of(home, instance.backup())) {
            boolean serves = active.filter(name::equals).isPresent();
            all.add(
                    new CopiesView.OfNode(
                            name.value(),
                            mode(plan, serves, active.isPresent()),
                            name.equals(node.node().name()) || answered));
        }
        return all;
    }

    private static String mode(CopyPlan plan, boolean serves, boolean anybody) {
        if (plan.mode() == CopyPlan.Mode.OFF || !anybody) {
            return "OFF";
        }
        if (plan.mode() == CopyPlan.Mode.SINGLE) {
            return serves ? "SINGLE_BACKUP" : "OFF";
        }
        if (serves) {
            return "AUTOMATIC_BACKUP";
        }
        return plan.restore() ? "AUTOMATIC_RESTORE" : "RECEIVE_ONLY";
    }

    /** Runs under way first, then the newest that ended. */
    private List<CopyRunView> runs(InstanceConfiguration instance) {
        List<Run> all = parts.scheduler().runs().of(instance.name());
        List<CopyRunView> shown = new ArrayList<>();
        all.stream().filter(r -> !r.ended()).map(Run::view).forEach(shown::add);
        all.stream().filter(Run::ended).map(Run::view).forEach(shown::add);
        return shown.subList(0, Math.min(MOST_RUNS, shown.size()));
    }
}
