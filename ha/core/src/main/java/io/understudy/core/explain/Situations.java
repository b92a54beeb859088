package io.understudy.core.explain;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.Headline;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds all situations of an instance, so that one does not conceal another. */
public final class Situations {

    /** Rows whose condition and texts are right for a served instance, whatever holds above. */
    private static final Set<String> INDEPENDENT =
            Set.of(
                    "service-down",
                    "writes-blocked",
                    "held",
                    "service-stopped",
                    "home-down",
                    "standby-down",
                    "not-rejoined",
                    "arbiter-lost",
                    "standby-unable",
                    "service-failed",
                    "service-impaired",
                    "not-redundant",
                    "not-in-sync",
                    "change-waiting",
                    "split-settled",
                    "arbiters-differ",
                    "version-skew",
                    "java-updated");

    /** In these, the other facts about the instance cannot be relied on. */
    private static final Set<String> EXCLUSIVE =
            Set.of("two-serve", "report-stale", "move-blocked", "moving");

    private static final long CATCH_UP_MILLIS = 10_000;

    private Situations() {}

    /** After every move the replica needs some seconds to catch up, which is not yet a warning. */
    public static Headline allowingCatchUp(Headline h) {
        boolean early =
                h.situation().equals("not-in-sync")
                        && h.sinceMillis() != null
                        && h.sinceMillis() < CATCH_UP_MILLIS;
        return early
                ? new Headline(
                        h.situation(),
                        Gravity.BUSY.name(),
                        h.instance(),
                        h.what(),
                        h.sinceMillis(),
                        h.why(),
                        h.next(),
                        h.remedy())
                : h;
    }

    /** Returns the situation of {@link Headlines#of}, then the others in the table's order. */
    public static List<Headline> of(Observed o) {
        Headline first = Headlines.of(o);
        List<Headline> all = new ArrayList<>(List.of(first));
        if (o.served() && !EXCLUSIVE.contains(first.situation())) {
            Headlines.rows().stream()
                    .filter(row -> INDEPENDENT.contains(row.situation()) && !isRedundant(row, o))
                    .forEach(row -> addForEachService(row, o, all));
        }
        return all.stream().distinct().toList();
    }

    private static boolean isRedundant(HeadlineRow row, Observed o) {
        return switch (row.situation()) {
            case "service-stopped" -> o.maintained();
            case "standby-down" -> o.away();
            default -> false;
        };
    }

    private static void addForEachService(HeadlineRow row, Observed o, List<Headline> all) {
        if (row.holds(o)) {
            all.add(Headlines.of(row, o));
            row.service(o).ifPresent(service -> addForEachService(row, o.without(service), all));
        }
    }
}
