package io.understudy.node;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Settings;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.history.Happenings;
import io.understudy.node.instance.Instances;
import io.understudy.node.instance.PendingChange;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.service.UnitGate;
import io.understudy.node.survey.SurveyMonitor;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The regular checks of protected applications: the survey of the hosts, and the gates. */
record ApplicationChecks(Instances instances, Recoveries recoveries, Happenings events) {

    private static final Duration GATE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration PATHS_INTERVAL = Duration.ofSeconds(10);

    /** A package update keeps a unit stopped for less than this. */
    private static final Duration LONG_STOP = Duration.ofMinutes(1);

    void register(AlarmChecks checks) {
        checks.register("host-survey", SurveyMonitor.INTERVAL, this::survey);
        checks.register(
                "paths",
                PATHS_INTERVAL,
                () -> instances.surveys().paths().check(instances.node().name()));
        checks.register("mirrors", PATHS_INTERVAL, new MirrorChecks(instances, recoveries)::faults);
        checks.register("gates", GATE_INTERVAL, this::gates);
    }

    private List<Fault> survey() throws IOException, InterruptedException {
        Map<InstanceConfiguration, NodeName> active = new HashMap<>();
        for (InstanceLoop loop : recoveries.loops().values()) {
            InstanceConfiguration instance = loop.parts().instance();
            boolean moved = loop.situation().lease().isHeldBy(instance.backup());
            active.put(instance, moved ? instance.backup() : instance.home());
            loop.parts().followPackages();
        }
        return instances
                .surveys()
                .check(
                        active,
                        peer ->
                                instances.peering().heartbeat().facts(peer).contact()
                                        == Contact.HEARD);
    }

    private List<Fault> gates() throws IOException, InterruptedException {
        String self = instances.node().name().value();
        List<Fault> faults = new ArrayList<>();
        for (InstanceLoop loop : recoveries.loops().values()) {
            String name = loop.settings().instance().value();
            for (String service : loop.parts().runner().stoppedOutside(LONG_STOP)) {
                faults.add(
                        Fault.of("UNIT_STOPPED", Severity.WARNING, name, service, self)
                                .inInstance(name)
                                .onNode(self)
                                .about(service));
            }
            try {
                try {
                    loop.parts().gate().update();
                } finally {
                    stopUnleased(loop);
                }
            } catch (IOException e) {
                faults.add(
                        Fault.of(
                                        "UNITS_NOT_GATED",
                                        Severity.WARNING,
                                        name,
                                        self,
                                        Trouble.describe(e))
                                .inInstance(name)
                                .onNode(self));
            }
        }
        retireRemovedMirrors();
        releaseRemoved();
        return faults;
    }

    private void stopUnleased(InstanceLoop loop) throws IOException, InterruptedException {
        Settings settings = loop.settings();
        if (!settings.alone() && loop.situation().lease().isHeldBy(settings.peer())) {
            for (String unit : loop.parts().gate().stopUnleased()) {
                loop.parts().files().compareAgain();
                events.append(
                        Optional.of(settings.instance()),
                        "UNIT_STOPPED_ON_STANDBY",
                        "WARNING",
                        Map.of("node", settings.self().value(), "unit", unit));
            }
        }
    }

    /** The units get their data back before their gates are removed. */
    private void retireRemovedMirrors() throws IOException, InterruptedException {
        Path directory = recoveries.databaseDirectory();
        for (Path kept :
                Files.isDirectory(directory) ? DurableFile.list(directory) : List.<Path>of()) {
            String name = kept.getFileName().toString();
            if (InstanceName.isValid(name) && recoveries.isGone(InstanceName.of(name))) {
                instances
                        .pathMoves(InstanceName.of(name))
                        .retire(PendingChange.keepsHere(instances.data(), name));
            }
        }
    }

    /** Completes a removal that a crash or an error has interrupted. */
    private void releaseRemoved() throws IOException, InterruptedException {
        Path directory = instances.data().resolve(UnitGate.DIRECTORY);
        if (Files.isDirectory(directory)) {
            for (Path file : DurableFile.list(directory)) {
                String name = file.getFileName().toString();
                if (InstanceName.isValid(name) && recoveries.isGone(InstanceName.of(name))) {
                    new UnitGate(
                                    InstanceName.of(name),
                                    instances.node().name(),
                                    instances.children(),
                                    instances.data())
                            .release(PendingChange.keepsHere(instances.data(), name));
                }
            }
        }
    }
}
