package io.understudy.core.alarm;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which alarm is only the consequence of another. The rules have no cycles. */
final class CauseRules {

    /**
     * Cause and consequence must agree in instance and node, as far as both have them. A
     * consequence is a code, or {@code CODE/object} for one object only.
     */
    private record Rule(Set<String> causes, Set<String> consequences, boolean sameObject) {
        Rule(String causes, String consequences, boolean sameObject) {
            this(Set.of(causes.split(" ")), Set.of(consequences.split(" ")), sameObject);
        }

        boolean explains(AlarmKey key) {
            return consequences.contains(key.code())
                    || consequences.contains(key.code() + "/" + key.object());
        }

        boolean links(AlarmKey cause, AlarmKey consequence) {
            return causes.contains(cause.code())
                    && agree(cause.instance(), consequence.instance())
                    && agree(cause.node(), consequence.node())
                    && (!sameObject || agree(cause.object(), consequence.object()));
        }
    }

    private static final List<Rule> RULES =
            List.of(
                    new Rule("held-down", "held service-down", false),
                    new Rule("service-down", "service-failed", true),
                    new Rule("home-down standby-down", "not-redundant standby-unable", false),
                    new Rule("failed-mode service-unsteady", "standby-unable", false),
                    new Rule(
                            "standby-unable not-rejoined degraded failed-mode writes-blocked",
                            "not-in-sync",
                            false),
                    new Rule(
                            "DATABASE_CONNECTIONS_EXHAUSTED DATABASE_DEGRADED writes-blocked degraded",
                            "SERVICE_DATABASE_FAILING",
                            false),
                    new Rule("STANDBY_DIFFERS", "not-in-sync", false),
                    new Rule("DATABASE_CONNECTIONS_EXHAUSTED", "DATABASE_DEGRADED", true),
                    new Rule("MAIN_LINK_LOST", "ADDRESS_UNHEARD", false),
                    new Rule(
                            "MTU_BLACK_HOLE",
                            "report-stale not-rejoined CHECK_FAILED/other-nodes",
                            false),
                    new Rule("PUBLISH_FAILED", "ADDRESS_NOT_ROUTED", true),
                    new Rule(
                            "ADDRESS_ELSEWHERE ADDRESS_ELSEWHERE_MEMBER",
                            "ADDRESS_DUPLICATE ADDRESS_DUPLICATE_MEMBER",
                            true),
                    new Rule("CLUSTER_BACKUP_FAILED", "CLUSTER_BACKUP_LATE", false),
                    new Rule("VOLUME_FAILED", "CHECK_FAILED AUDIT_FAILED", false),
                    new Rule("COPY_FAILED COPY_DRILL_FAILED", "COPY_LATE", true));

    private CauseRules() {}

    /** Returns the code of the cause. A warning never hides an alarm of higher severity. */
    static Optional<String> causeOf(Condition condition, Collection<Condition> all) {
        return RULES.stream()
                .filter(rule -> rule.explains(condition.key()))
                .flatMap(rule -> all.stream().filter(c -> rule.links(c.key(), condition.key())))
                .filter(cause -> cause.severity().compareTo(condition.severity()) >= 0)
                .map(cause -> cause.key().code())
                .findFirst();
    }

    private static boolean agree(String one, String other) {
        return one == null || other == null || one.equals(other);
    }
}
