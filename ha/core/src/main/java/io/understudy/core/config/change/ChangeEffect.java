package io.understudy.core.config.change;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A side effect of a configuration change on something that is running.
 *
 * @param kind the effect
 * @param instance the affected instance
 * @param name the service or database; the instance for {@link Kind#INSTANCE_ENDS}
 */
public record ChangeEffect(Kind kind, String instance, String name) {

    /** The kinds of effect. */
    public enum Kind {
        /** The service runs as before until it is started again. */
        SERVICE_WAITS(false),
        /** The database does not listen at the instance's first address until it moves. */
        DATABASE_WAITS(false),
        /** The database gets no more scheduled backups. */
        BACKUP_ENDS(false),
        /** The service was removed from the configuration and is stopped at once. */
        SERVICE_ENDS(true),
        /** Directories enter or leave its mirror, for which the instance restarts once. */
        MIRROR_CHANGES(true),
        /** The instance is stopped at once on both nodes, and its copies are set aside. */
        INSTANCE_ENDS(true);

        private final boolean interrupts;

        Kind(boolean interrupts) {
            this.interrupts = interrupts;
        }

        /** Returns whether clients lose service. */
        public boolean interrupts() {
            return interrupts;
        }
    }

    /** Returns the values of this effect's text, {@code notice.KIND}. */
    public Map<String, String> values() {
        return Map.of("instance", instance, "name", name);
    }

    /** Returns the effects of a change, in the order of the old configuration. */
    public static List<ChangeEffect> of(
            List<GroupConfiguration> before, List<GroupConfiguration> after) {
        List<ChangeEffect> effects = new ArrayList<>();
        for (GroupConfiguration group : before) {
            for (InstanceConfiguration old : group.instances()) {
                Optional<InstanceConfiguration> now =
                        after.stream()
                                .flatMap(g -> g.instances().stream())
                                .filter(i -> i.name().equals(old.name()))
                                .findFirst();
                String name = old.name().value();
                now.ifPresentOrElse(
                        newer -> compare(old, newer, effects),
                        () -> effects.add(new ChangeEffect(Kind.INSTANCE_ENDS, name, name)));
            }
        }
        return List.copyOf(effects);
    }

    private static void compare(
            InstanceConfiguration old, InstanceConfiguration now, List<ChangeEffect> effects) {
        String instance = old.name().value();
        for (ServiceConfiguration service : old.services()) {
            Optional<ServiceConfiguration> newer =
                    now.services().stream()
                            .filter(s -> s.name().equals(service.name()))
                            .findFirst();
            if (newer.isEmpty() && service.kind().isStarted()) {
                effects.add(new ChangeEffect(Kind.SERVICE_ENDS, instance, service.name()));
            } else if (service.kind().isStarted() && !newer.orElseThrow().runsLike(service)) {
                effects.add(new ChangeEffect(Kind.SERVICE_WAITS, instance, service.name()));
            }
        }
        for (ColdDatabase database : old.copies().map(CopyPlan::databases).orElse(List.of())) {
            if (now.copies().flatMap(plan -> plan.database(database.name())).isEmpty()) {
                effects.add(new ChangeEffect(Kind.BACKUP_ENDS, instance, database.name()));
            }
        }
        if (!old.mirrorsLike(now)) {
            effects.add(new ChangeEffect(Kind.MIRROR_CHANGES, instance, instance));
        }
        if (old.hasClientAddress() != now.hasClientAddress()) {
            for (DatabaseConfiguration database : now.databases()) {
                effects.add(new ChangeEffect(Kind.DATABASE_WAITS, instance, database.name()));
            }
        }
    }
}
