package io.understudy.node.survey;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.config.service.StartMode;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.HostChecks;
import io.understudy.node.service.SystemdUnit;
import io.understudy.node.service.UnitGate;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Surveys this host. */
record HostSurveyor(HostChecks host) {

    /** Returns what {@link HostSurvey#configuration} is for an instance. */
    static int digest(InstanceConfiguration instance) {
        return List.of(
                        instance.units(),
                        instance.jobs(),
                        instance.compare(),
                        paths(instance),
                        instance.services().stream()
                                .map(one -> List.of(one.start(), one.critical()))
                                .toList())
                .hashCode();
    }

    private static List<String> paths(InstanceConfiguration instance) {
        return instance.files().stream()
                .map(DirectoryConfiguration::path)
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    /** Returns the services that the site has installed itself. */
    static List<ServiceConfiguration> ownServices(InstanceConfiguration instance) {
        return instance.services().stream()
                .filter(
                        one ->
                                BuiltInServices.commandOf(one).isEmpty()
                                        && one.kind() != ServiceKind.USERS)
                .toList();
    }

    HostSurvey survey(InstanceConfiguration instance) throws IOException, InterruptedException {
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
            if (service.kind() == ServiceKind.SYSTEMD) {
                SystemdUnit unit = host.show(service.runBy().orElseThrow());
                units.add(unit);
                if (runsReplacedProgram(unit)) {
                    replaced.add(service.name());
                }
            }
        }
        for (String name : instance.timerJobs()) {
            SystemdUnit timer = host.show(name);
            units.addAll(List.of(timer, host.show(timer.timerService())));
        }
        List<String> compared = new ArrayList<>();
        List<String> installed = new ArrayList<>(paths(instance));
        for (SystemdUnit unit : units) {
            compared.addAll(unit.list("FragmentPath"));
            compared.add("/etc/systemd/system/" + unit.name() + ".d");
            installed.addAll(unit.programs());
        }
        instance.cronJobs().forEach(job -> compared.add(UnitGate.cronContent(job).toString()));
        compared.addAll(instance.compare());
        FileHashes hashes = new FileHashes(paths(instance).stream().map(Path::of).toList());
        for (String name : compared) {
            Path path = Path.of(name);
            if (Files.exists(path) && !hashes.add(path.toRealPath())) {
                missing.add(Phrase.of("survey.too-many-files", name, FileHashes.MAX_FILES));
            }
        }
        installed.addAll(compared);
        installed.addAll(instance.cronJobs());
        return new HostSurvey(
                blocking,
                missing,
                Packages.versions(Packages.owners(installed)),
                hashes.result(),
                replaced,
                digest(instance));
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
