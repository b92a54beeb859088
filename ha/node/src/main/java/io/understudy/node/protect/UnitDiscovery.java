package io.understudy.node.protect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.host.packages.Packages;
import io.understudy.node.pairing.InstalledUnits;
import io.understudy.node.paths.ConfigurationScan;
import io.understudy.node.service.CronGate;
import io.understudy.node.service.Systemctl;
import io.understudy.node.service.SystemdUnit;
import io.understudy.text.Phrase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the units and jobs of an application.
 *
 * @param taken the units and jobs that instances have already
 */
record UnitDiscovery(Systemctl systemctl, Draft draft, Set<String> taken) {

    static final Duration LIMIT = Duration.ofSeconds(20);

    private static final List<String> CRON_DIRECTORIES =
            List.of(
                    "/etc/cron.d",
                    "/etc/cron.hourly",
                    "/etc/cron.daily",
                    "/etc/cron.weekly",
                    "/etc/cron.monthly",
                    "/var/spool/cron/crontabs",
                    "/var/spool/cron");

    static boolean isInUse(SystemdUnit unit) {
        return unit.serves() || unit.get("ActiveState").equals("activating");
    }

    /**
     * Returns the units that a name stands for: those that run if it is a pattern, or if its unit
     * only groups them, as Debian 12's postfix does.
     */
    List<SystemdUnit> resolve(String name) throws IOException, InterruptedException {
        List<SystemdUnit> units = new ArrayList<>();
        SystemdUnit unit = name.contains("*") ? null : systemctl.show(name, LIMIT);
        for (String part : unit == null ? systemctl.active(name, LIMIT) : unit.parts()) {
            Optional.of(systemctl.show(part, LIMIT))
                    .filter(UnitDiscovery::isInUse)
                    .ifPresent(units::add);
        }
        if (units.isEmpty() && unit != null) {
            units.add(unit.get("Id").equals(name) ? unit : systemctl.show(unit.get("Id"), LIMIT));
        }
        return units;
    }

    /** Returns the packages that a unit comes with. */
    static Set<String> packagesOf(SystemdUnit unit) throws IOException {
        return Packages.owners(
                unit.get("UnitFileState").equals("generated")
                        ? unit.programs()
                        : unit.list("FragmentPath"));
    }

    /**
     * Adds a profile's service, unless it is optional and does not run; returns whether it was
     * added.
     */
    boolean addFromProfile(ObjectNode service, Phrase reason)
            throws IOException, InterruptedException {
        if (!service.has("unit")) {
            draft.addService(service, reason);
            return true;
        }
        boolean added = false;
        for (SystemdUnit unit : resolve(service.path("unit").asText())) {
            if (Draft.isCritical(service) || isInUse(unit)) {
                ObjectNode resolved = service.deepCopy().put("unit", unit.name());
                if (added) {
                    resolved.put("name", Draft.nameOf(unit.name())).remove("probe");
                }
                draft.addService(resolved, reason);
                added = true;
            }
        }
        return added;
    }

    /** Adds a job if this host runs it; returns whether it does. */
    boolean addJob(String job, Phrase reason) throws IOException, InterruptedException {
        boolean runs =
                job.startsWith("/")
                        ? Files.exists(CronGate.content(job))
                        : systemctl.show(job, LIMIT).serves();
        if (runs && !taken.contains(job)) {
            draft.addText("jobs", job, reason);
        }
        return runs;
    }

    /**
     * Adds the packages' cron files and active timers, sockets and path units; with {@code
     * services}, also the running ones.
     */
    void fromPackages(Set<String> packages, boolean services)
            throws IOException, InterruptedException {
        for (String name : packages) {
            Phrase reason = Phrase.of("protect.by-package", name);
            for (String path : Packages.contents(List.of(name))) {
                String file = Path.of(path).getFileName().toString();
                if (path.matches("/etc/cron\\.\\w+/[\\w-]+")) {
                    addJob(path, reason);
                } else if (path.matches(".*/systemd/system/[^@]*\\.(timer|socket|path)")) {
                    addJob(file, reason);
                } else if (services && path.matches(".*/systemd/system/[^@]*\\.service")) {
                    SystemdUnit unit = systemctl.show(file, LIMIT);
                    if (unit.get("SubState").equals("running")
                            && !InstalledUnits.belongsToHost(file)
                            && !taken.contains(unit.get("Id"))) {
                        draft.addUnit(unit.get("Id"), false, reason);
                    }
                }
            }
        }
    }

    /** Adds the sockets and path units that start a unit, so that both hosts use the same. */
    void addTriggers(SystemdUnit unit) throws IOException, InterruptedException {
        for (String trigger : unit.list("TriggeredBy")) {
            if (!trigger.endsWith(".timer")) {
                addJob(trigger, Phrase.of("protect.by-unit", "TriggeredBy", unit.name()));
            }
        }
    }

    /** Adds the services behind the sockets that the configuration names, such as PHP-FPM. */
    void fromSockets(ConfigurationScan settings) throws IOException {
        for (Path path : settings.paths()) {
            if (Files.exists(path)
                    && Files.readAttributes(path, BasicFileAttributes.class).isOther()
                    && !path.startsWith("/dev")) {
                OpenResources.unitAt(path.toRealPath())
                        .filter(
                                unit ->
                                        !InstalledUnits.belongsToHost(unit)
                                                && !taken.contains(unit)
                                                && !unit.matches(
                                                        "(mysql|mariadb|postgresql|understudy).*"))
                        .ifPresent(
                                unit ->
                                        draft.addUnit(
                                                unit,
                                                true,
                                                Phrase.of("protect.by-named-socket", path)));
            }
        }
    }

    /** Adds the cron jobs that run as one of these users, or name a replicated path. */
    void fromCron(Set<String> users) throws IOException, InterruptedException {
        for (File file :
                CRON_DIRECTORIES.stream()
                        .flatMap(directory -> Stream.ofNullable(new File(directory).listFiles()))
                        .flatMap(Stream::of)
                        .sorted()
                        .toList()) {
            String job = file.getPath();
            if (!file.getName().matches("[\\w-]+")
                    || !Files.isRegularFile(file.toPath(), LinkOption.NOFOLLOW_LINKS)) {
                continue;
            }
            List<String> lines = CronGate.lines(job);
            Optional<String> user =
                    users.stream()
                            .filter(
                                    one ->
                                            CronGate.isCrontab(job)
                                                    ? one.equals(file.getName()) && !lines.isEmpty()
                                                    : job.startsWith("/etc/cron.d/")
                                                            && lines.stream()
                                                                    .anyMatch(
                                                                            line ->
                                                                                    line.matches(
                                                                                            "(@\\w+|(\\S+\\s+){4}\\S+)\\s+"
                                                                                                    + Pattern
                                                                                                            .quote(
                                                                                                                    one)
                                                                                                    + "\\s.*")))
                            .findFirst();
            Optional<String> path =
                    new ConfigurationScan(lines)
                            .paths().stream()
                                    .map(Path::toString)
                                    .filter(
                                            one ->
                                                    draft.replicates(one)
                                                            && !one.startsWith("/etc/"))
                                    .findFirst();
            if (user.isPresent()) {
                addJob(job, Phrase.of("protect.by-account", user.get()));
            } else if (path.isPresent() && CronGate.isCrontab(job)) {
                // Its other lines may be the host's.
                if (!draft.without.contains(job)
                        && !draft.values("jobs").contains(job)
                        && !taken.contains(job)) {
                    draft.refuse("jobs", Phrase.of("protect.unclear-crontab", job, path.get()));
                }
            } else if (path.isPresent()) {
                addJob(job, Phrase.of("protect.by-job-path", path.get()));
            }
        }
    }
}
