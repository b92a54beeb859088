package io.understudy.host.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The file systems that are mounted for this process; see proc(5). */
public record Mounts(List<Mount> all) {

    /** Where the images of mirrors are mounted. */
    public static final Path OF_MIRRORS = Path.of("/run/understudy/mirrors");

    /** The types whose files are on this host's disks, unlike those in memory or on a server. */
    private static final Set<String> ON_DISK =
            Set.of(
                    "ext2",
                    "ext3",
                    "ext4",
                    "xfs",
                    "btrfs",
                    "zfs",
                    "f2fs",
                    "jfs",
                    "bcachefs",
                    "overlay");

    /** One mount. */
    public record Mount(String source, Path point, String type) {

        /** A container's overlay does not belong to the host. */
        private boolean isOnDisk() {
            return ON_DISK.contains(type) && (!type.equals("overlay") || point.getNameCount() < 2);
        }
    }

    public static Mounts read() throws IOException {
        return new Mounts(
                new String(Files.readAllBytes(Path.of("/proc/self/mounts")), UTF_8)
                        .lines()
                        .map(line -> line.split(" ", -1))
                        .map(
                                words ->
                                        new Mount(
                                                words[0],
                                                Path.of(words[1].translateEscapes()),
                                                words[2]))
                        .toList());
    }

    /** Returns the mount points of this host's own disks, without the mirrors. */
    public List<Path> disks() {
        Set<String> mirrors =
                all.stream()
                        .filter(one -> one.point().startsWith(OF_MIRRORS))
                        .map(Mount::source)
                        .collect(Collectors.toSet());
        return all.stream()
                .filter(one -> one.isOnDisk() && !mirrors.contains(one.source()))
                .map(Mount::point)
                .distinct()
                .toList();
    }

    /** Returns whether a path is in memory or on a file server, where it needs no replication. */
    public boolean isOffDisk(Path path) {
        return all.stream()
                .filter(mount -> path.startsWith(mount.point()))
                .reduce((one, later) -> later.point().startsWith(one.point()) ? later : one)
                .filter(
                        mount ->
                                mount.type()
                                        .matches(
                                                "tmpfs|ramfs|nfs.*|cifs|smb3|ceph|fuse\\.(glusterfs|sshfs)"))
                .isPresent();
    }
}
