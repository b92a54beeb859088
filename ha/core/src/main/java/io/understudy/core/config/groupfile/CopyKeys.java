package io.understudy.core.config.groupfile;

import static io.understudy.core.config.group.GroupConfiguration.Mode.AUTOMATIC;
import static io.understudy.core.config.group.GroupConfiguration.Mode.MANUAL;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.database.CopyPlan.Mode;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.time.Schedule;
import io.understudy.core.time.Zones;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * The keys of {@code copies} of an instance. Keys for the standby are accepted in every mode, so
 * the mode can be changed temporarily.
 */
final class CopyKeys {

    private static final String USUAL_SCHEDULE = "03:00";

    /** Below that, a copy would be late while the next one is made. */
    private static final Duration LEAST_LATE = Duration.ofMinutes(10);

    private static final Duration MOST = Duration.ofDays(3650);

    private static final ValueType<Mode> MODE = ValueType.word(Mode.class);
    private static final ValueType<GroupConfiguration.Mode> RESTORE =
            ValueType.word(GroupConfiguration.Mode.class);
    private static final ValueType<String> SCHEDULE =
            new ValueType<>(
                    "`\"HH:MM\"` for every day, `every 30m`, five fields of cron like"
                            + " `\"0 3 * * sun\"`, or off",
                    CopyKeys::schedule,
                    schedule -> schedule);
    private static final ValueType<ZoneId> ZONE =
            new ValueType<>("a time zone, like Asia/Seoul", CopyKeys::zone, ZoneId::getId);
    private static final ValueType<Long> SIZE =
            ValueType.TEXT.to(
                    text -> SizeText.parse(text).filter(size -> size > 0),
                    Phrase.of("write-size"),
                    SizeText::format);
    private static final ValueType<Duration> AGE = ValueType.duration(Duration.ofHours(1), MOST);
    private static final ValueType<Duration> LATE = ValueType.duration(LEAST_LATE, MOST);

    private CopyKeys() {}

    static ValueType<CopyPlan> kind(List<ColdDatabase> databases, boolean full) {
        return ValueType.section(
                "[how](#copies)", keys -> copies(keys, databases, full), CopyKeys::checkApart);
    }

    /**
     * @param databases the databases to back up
     * @param full whether values derived from the schedule are written too, which fixes them
     */
    static CopyPlan copies(Keys<CopyPlan> keys, List<ColdDatabase> databases, boolean full) {
        keys.withOff("mode", "schedule");
        Mode mode =
                keys.or("mode", MODE, Mode.STANDBY, p -> p.mode())
                        .describe(
                                "`single`: backups stay on the node that creates them;"
                                        + " `off`: on request only");
        String schedule =
                keys.or("schedule", SCHEDULE, USUAL_SCHEDULE, p -> p.schedule())
                        .describe("when backups run");
        Duration late = lateAfter(schedule);
        return new CopyPlan(
                mode,
                schedule,
                keys.optional("zone", ZONE, p -> p.zone())
                        .describe(
                                "that of the node that backs up", "the time zone of the schedule"),
                keys.or("make-up", ValueType.FLAG, true, p -> p.makeUp())
                        .describe("a missed run starts as soon as possible"),
                keys.or("restore", RESTORE, AUTOMATIC, p -> p.restore() ? AUTOMATIC : MANUAL)
                                .describe(
                                        "`manual`: the standby keeps received backups until you restore them")
                        == AUTOMATIC,
                keys.or("backup-path", ValueType.PATH, "copies/backup", p -> p.backupPath())
                        .describe("where backups are created"),
                keys.or("restore-path", ValueType.PATH, "copies/restore", p -> p.restorePath())
                        .describe("where backups are received; neither path may be in the other"),
                keys.or("keep", ValueType.number(1, 1000), 7, p -> p.keepSets())
                        .describe("how many usable backups of each database are kept in each path"),
                keys.optional("keep-for", AGE, p -> p.keepFor())
                        .describe("for ever", "their maximum age"),
                keys.optional("keep-space", SIZE, p -> p.keepBytes())
                        .describe("any", "the maximum disk space for the backups in a path"),
                keys.or("parallel", ValueType.number(1, 16), 2, p -> p.parallel())
                        .describe("how many databases are backed up in parallel"),
                keys.optional("bandwidth", ValueType.number(1, 100_000), p -> p.bandwidth())
                        .describe("any", "Mbit/s to the standby at most"),
                keys.optional("key-file", ValueType.ABSOLUTE_PATH, p -> p.keyFile())
                        .describe("none", "contains the key that encrypts stored backups"),
                keys.rare("late-after", LATE, full ? Duration.ZERO : late, p -> p.lateAfter())
                        .describe(
                                "1.5 times the longest interval",
                                "raises an alert when the newest backup is older"),
                databases);
    }

    private static Optional<String> schedule(Section section, String key) {
        // YAML reads a time without a colon as a number; the hint shows the right form.
        Optional<String> text = ValueType.TEXT.read(section, key);
        Optional<Schedule.Fault> fault = text.flatMap(Schedule::fault);
        fault.ifPresent(
                f -> section.report(key, Phrase.of("of-value", text.get(), f.problem()), f.mend()));
        return text.filter(t -> fault.isEmpty()).map(t -> Schedule.of(t).toString());
    }

    private static Optional<ZoneId> zone(Section section, String key) {
        Optional<String> name = ValueType.TEXT.read(section, key);
        Optional<ZoneId> zone = name.flatMap(Zones::find);
        if (name.isPresent() && zone.isEmpty()) {
            section.report(
                    key,
                    Phrase.of("no-time-zone", name.get()),
                    Zones.meant(name.get())
                            .map(meant -> Phrase.of("write", meant))
                            .orElse(Phrase.of("write-zone")));
        }
        return zone;
    }

    /**
     * Returns the default age at which a backup is late: 1.5 times the schedule's longest gap,
     * which leaves time for the backup itself. Without scheduled runs it is the maximum age.
     */
    private static Duration lateAfter(String schedule) {
        Duration late =
                Schedule.of(schedule)
                        .longestPause()
                        .map(pause -> pause.multipliedBy(3).dividedBy(2))
                        .orElse(MOST);
        return late.compareTo(LEAST_LATE) < 0 ? LEAST_LATE : late.compareTo(MOST) > 0 ? MOST : late;
    }

    /** Each directory has its own retention, so neither may contain the other. */
    private static void checkApart(Section section, CopyPlan plan) {
        String one = directory(plan.backupPath());
        String other = directory(plan.restorePath());
        if (one.startsWith(other) || other.startsWith(one)) {
            section.report(
                    "restore-path",
                    Phrase.of("and-backup-path", plan.restorePath(), plan.backupPath()),
                    Phrase.of("write-apart-directories"));
        }
    }

    private static String directory(String path) {
        return (path + "/").replaceAll("(?:/\\.?)+/", "/").replaceFirst("^\\./", "");
    }
}
