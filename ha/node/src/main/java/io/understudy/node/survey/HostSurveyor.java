package io.understudy.node.survey;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.config.service.StartMode;
import io.understudy.host.packages.Packages;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.CronGate;
import io.understudy.node.service.HostChecks;
import io.understudy.node.service.SystemdUnit;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Surveys this host. */
record HostSurveyor(HostChecks host) {

    /** Returns what {@link HostSurvey#configuration} is for an instance. */
    static int digest(InstanceConfiguration instance, Set<String> observed) {
        return List.of(
                        instance.units(),
                        instance.jobs(),
                        instance.compare(),
                        instance.local(),
                        observed,
                        instance.absoluteFiles(),
                        instance.services().stream()
                                .map(one -> List.of(one.start(), one.critical()))
                                .toList())
                .hashCode();
    }

    /** Returns the services that the site has installed itself. */
    static List<ServiceConfiguration> ownServices(InstanceConfiguration instance) {
        return instance.services().stream().filter(BuiltInServices::isSitesOwn).toList();
    }

    /**
     * @param observed the files and accounts that its units were seen to use on either host
     */
    HostSurvey survey(InstanceConfiguration instance, Set<String> observed)
            throws IOException, InterruptedException {
        List<Phrase> blocking = new ArrayList<>();
        List<Phrase> missing = new ArrayList<>(host.missingJobs(instance));
        List<String> replaced = new ArrayList<>();
        List<SystemdUnit> units = new ArrayList<>();
        for (ServiceConfiguration service : ownServices(instance)) {
            host.missing(instance, service)
                    .ifPresent(
                            service.critical() && service.mode() != StartMode.MANUAL
                                    ? blocking::add
                                    : missing::add);
            host.unguardedContainer(service).ifPresent(missing::add);
            if (service.kind() == ServiceKind.SYSTEMD) {
                SystemdUnit unit = host.show(service.runBy().orElseThrow());
                units.add(unit);
                if (runsReplacedProgram(unit)) {
                    replaced.add(service.name());
                }
            }
        }
        for (String name : instance.unitJobs()) {
            SystemdUnit job = host.show(name);
            units.addAll(List.of(job, host.show(job.triggered())));
        }
        List<String> compared = new ArrayList<>();
        List<String> installed = new ArrayList<>(instance.absoluteFiles());
        for (SystemdUnit unit : units) {
            compared.addAll(unit.list("FragmentPath"));
            compared.add("/etc/systemd/system/" + unit.name() + ".d");
            installed.addAll(unit.programs());
        }
        compared.addAll(instance.compare());
        compared.remove(HostAccounts.LOGINS);
        FileHashes hashes =
                new FileHashes(
                        Stream.concat(instance.absoluteFiles().stream(), instance.local().stream())
                                .map(Path::of)
                                .toList(),
                        instance.files().stream()
                                .flatMap(
                                        files ->
                                                files.exclude().stream()
                                                        .map(pattern -> files.path() + pattern))
                                .filter(instance.compare()::contains)
                                .map(Path::of)
                                .toList());
        for (String job : instance.cronJobs()) {
            if (Files.exists(CronGate.content(job))) {
                hashes.add(CronGate.comparedAs(job), String.join("\n", CronGate.lines(job)));
            }
        }
        installed.addAll(compared);
        installed.addAll(instance.cronJobs());
        observed.stream().filter(name -> name.startsWith("/")).forEach(compared::add);
        for (String name : compared) {
            if (!hashes.addWithTarget(Path.of(name))) {
                missing.add(Phrase.of("survey.too-many-files", name, FileHashes.MAX_FILES));
            }
        }
        Map<String, String> accounts = HostAccounts.existing(observed);
        if (instance.compare().contains(HostAccounts.LOGINS)) {
            accounts.putAll(HostAccounts.logins(Path.of("/etc"), instance.local()));
        }
        return new HostSurvey(
                blocking,
                missing,
                Packages.versions(Packages.owners(installed)),
                hashes.result(),
                accounts,
                replaced,
                digest(instance, observed));
    }

    private static boolean runsReplacedProgram(SystemdUnit unit) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", unit.get("MainPID"), "exe"))
                    .toString()
                    .endsWith(" (deleted)");
        } catch (IOException notRunning) {
            return false;
        }
    }
}
