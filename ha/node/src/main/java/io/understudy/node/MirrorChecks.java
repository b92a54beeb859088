package io.understudy.node;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.node.NodeName;
import io.understudy.host.packages.Packages;
import io.understudy.node.instance.Instances;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.storage.mirror.MirrorPlace;
import io.understudy.storage.mirror.MirrorReplica;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The alarms of this node's mirrors. */
final class MirrorChecks {

    private static final int MAX_ENTRIES = 10_000;

    private final Instances instances;
    private final Recoveries recoveries;

    /**
     * What the search has found in each directory. A clean one is searched again after dpkg has
     * run.
     */
    private final Map<String, Optional<Path>> changes = new HashMap<>();

    private long packagesRevision = Packages.revision();

    MirrorChecks(Instances instances, Recoveries recoveries) {
        this.instances = instances;
        this.recoveries = recoveries;
    }

    synchronized List<Fault> faults() throws IOException {
        NodeName self = instances.node().name();
        if (packagesRevision != Packages.revision()) {
            packagesRevision = Packages.revision();
            changes.clear();
        }
        List<Fault> faults = new ArrayList<>();
        for (InstanceLoop loop : recoveries.loops().values()) {
            InstanceConfiguration instance = loop.parts().instance();
            List<Fault> own = new ArrayList<>();
            loop.parts()
                    .mirror()
                    .flatMap(MirrorReplica::full)
                    .ifPresent(
                            why ->
                                    own.add(
                                            Fault.of(
                                                    "MIRROR_FULL",
                                                    Severity.ALARM,
                                                    instance.name(),
                                                    self,
                                                    why)));
            boolean follows =
                    loop.parts()
                            .mirror()
                            .filter(one -> one.observe().role() == DatabaseRole.STANDBY)
                            .isPresent();
            for (String path : follows ? instance.mirroredPaths() : List.<String>of()) {
                Path marker = MirrorPlace.markerIn(Path.of(path));
                if (changes.getOrDefault(path, Optional.of(marker)).isPresent()) {
                    changes.put(path, changedSince(marker, Path.of(path)));
                }
                changes.get(path)
                        .ifPresent(
                                file ->
                                        own.add(
                                                Fault.of(
                                                                "MIRROR_BYPASSED",
                                                                Severity.WARNING,
                                                                instance.name(),
                                                                self,
                                                                file,
                                                                ShellWord.of(marker))
                                                        .about(path)));
            }
            own.forEach(
                    fault ->
                            faults.add(
                                    fault.inInstance(instance.name().value())
                                            .onNode(self.value())));
        }
        return faults;
    }

    /**
     * Returns a file that was written in the directory which the mirror covers on the active node.
     */
    private static Optional<Path> changedSince(Path marker, Path directory) throws IOException {
        long since = marker.toFile().lastModified();
        if (since == 0) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.walk(directory)) {
            return all.limit(MAX_ENTRIES)
                    .filter(
                            file ->
                                    !file.startsWith(marker.getParent())
                                            && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                                            && file.toFile().lastModified() > since)
                    .findFirst();
        } catch (UncheckedIOException changing) {
            return Optional.empty();
        }
    }
}
