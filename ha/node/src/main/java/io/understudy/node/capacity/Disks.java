package io.understudy.node.capacity;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds and measures the file systems that a node and its instances write to. */
public final class Disks {

    private Disks() {}

    /** Returns the used share by mount point, as df calculates it. Blocks while a disk hangs. */
    public static Map<String, Double> measure(Path data, List<InstanceConfiguration> instances)
            throws IOException {
        Set<String> directories = new TreeSet<>(List.of("", "databases", "logs"));
        for (InstanceConfiguration instance : instances) {
            instance.files().forEach(files -> directories.add(files.path()));
            instance.copies()
                    .ifPresent(
                            plan ->
                                    directories.addAll(
                                            List.of(plan.backupPath(), plan.restorePath())));
            for (DatabaseConfiguration database : instance.databases()) {
                database.adoption().ifPresent(server -> directories.add(server.directory()));
            }
            for (ServiceConfiguration service : instance.services()) {
                if (service.probe() instanceof Probe.Volume volume) {
                    directories.add(volume.directory());
                }
            }
        }
        Map<String, Double> shares = new TreeMap<>();
        for (String name : directories) {
            Path directory = data.resolve(name);
            // A standby may not have the directory yet.
            if (Files.isDirectory(directory)) {
                FileStore disk = Files.getFileStore(directory);
                long used = disk.getTotalSpace() - disk.getUnallocatedSpace();
                shares.put(
                        mountPoint(directory).toString(),
                        (double) used / Math.max(1, used + disk.getUsableSpace()));
            }
        }
        return shares;
    }

    private static Path mountPoint(Path directory) throws IOException {
        Path top = directory.toRealPath();
        Object device = Files.getAttribute(top, "unix:dev");
        while (top.getParent() != null
                && device.equals(Files.getAttribute(top.getParent(), "unix:dev"))) {
            top = top.getParent();
        }
        return top;
    }
}
