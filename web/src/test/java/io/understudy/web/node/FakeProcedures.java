package io.understudy.web.node;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.RehearsalSchedule;
import io.understudy.core.procedure.RehearsalSettings;
import io.understudy.core.procedure.Upgrade;
import io.understudy.core.procedure.UpgradePlan;
import io.understudy.core.time.Schedule;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Rehearsals;
import io.understudy.node.face.Upgrades;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Notes what the routes of upgrades and rehearsals ask for. */
public final class FakeProcedures implements Upgrades, Rehearsals {

    private static final UpgradePlan PLAN =
            new UpgradePlan(
                    List.of(
                            new Upgrade.UpgradeMember(
                                    "beta", "1.0.0-0123456789ab", "1.0.1-0123456789ab")),
                    Map.of(),
                    List.of(
                            new Upgrade.UpgradeStep(
                                    Upgrade.UpgradeStepKind.RESTART, "beta", "1.0.1-0123456789ab")),
                    null);

    public final List<String> asked = new CopyOnWriteArrayList<>();
    public final List<Rehearsal> reports = new CopyOnWriteArrayList<>();
    public volatile Upgrade upgrade = started();
    private volatile List<RehearsalSchedule> schedules = List.of();

    @Override
    public UpgradePlan plan(boolean failback) {
        return PLAN;
    }

    @Override
    public Upgrade start(Duration soak, boolean failback, String archive, String by) {
        asked.add("upgrade " + soak + " " + failback + " " + archive);
        return keep(started());
    }

    @Override
    public Upgrade status() {
        return upgrade;
    }

    private Upgrade keep(Upgrade next) {
        upgrade = next;
        return next;
    }

    private static Upgrade started() {
        return PLAN.start("u1", "root", "2026-12-31T00:00:00Z", null, Duration.ZERO);
    }

    @Override
    public Upgrade pause(String by) {
        return keep(status().paused(Phrase.of("procedure.requested", by)));
    }

    @Override
    public Upgrade resume() {
        return keep(status().resumed());
    }

    @Override
    public Upgrade rollBack(String by) {
        return keep(status().rollingBack(Phrase.of("procedure.requested", by), Map.of()));
    }

    @Override
    public List<Rehearsal> reports() {
        return List.copyOf(reports);
    }

    @Override
    public List<RehearsalSchedule> schedules() {
        return schedules;
    }

    @Override
    public Rehearsal start(
            InstanceName instance, RehearsalSettings settings, boolean dryRun, String by) {
        asked.add("rehearse " + instance + " " + settings);
        reports.add(
                0,
                new Rehearsal(
                        "r1",
                        instance.value(),
                        settings,
                        Rehearsal.RehearsalVerdict.RUNNING,
                        by,
                        "2026-12-31T00:00:00Z",
                        "alpha",
                        "beta",
                        Map.of(),
                        null,
                        null,
                        null));
        return reports.get(0);
    }

    @Override
    public Rehearsal cancel(String id, String by) throws RefusedException {
        throw new RefusedException(ErrorCode.WRONG_STATE, Phrase.of("rehearsal.not-running", id));
    }

    @Override
    public RehearsalSchedule schedule(
            InstanceName instance,
            Schedule when,
            ZoneId zone,
            Duration window,
            RehearsalSettings settings) {
        asked.add("schedule " + instance + " " + when + " " + zone + " " + window);
        schedules =
                List.of(
                        new RehearsalSchedule(
                                instance.value(),
                                when.toString(),
                                zone.getId(),
                                window.toMillis(),
                                settings,
                                "2026-12-31T00:00:00Z"));
        return schedules.get(0);
    }
}
