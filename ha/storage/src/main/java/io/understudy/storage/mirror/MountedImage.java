package io.understudy.storage.mirror;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.host.child.Children;
import io.understudy.host.file.MountCalls;
import io.understudy.host.file.Mounts;
import io.understudy.host.process.Launch;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.process.MirrorCommand;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The file system of an image while it is mounted. It holds each directory under its own path in
 * {@code files}, the list {@code paths} of those that are whole, and the names of the owners.
 */
final class MountedImage {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<String> ACCOUNT_FILES = List.of("passwd", "group");

    private final MirrorPlace place;
    private final Path directory;
    private final Map<String, OwnerMap> owners = new ConcurrentHashMap<>();
    private volatile String loop = "";

    /**
     * @param purpose names its mount point
     */
    MountedImage(MirrorPlace place, String purpose) {
        this.place = place;
        this.directory = place.mounts(purpose);
    }

    Path root() {
        return directory.resolve("root");
    }

    /** Has the mirror's process serve its image or a snapshot, and mounts that. */
    void mount(MirrorProcess process, MirrorCommand serve, Children children)
            throws IOException, InterruptedException {
        Files.createDirectories(root(), PrivateFiles.NEW_DIRECTORY);
        Path device = Files.write(directory.resolve("device"), new byte[0]);
        process.ask(MirrorReplica.CATCH_UP_LIMIT, serve, device);
        refreshSize();
        mount(device, children);
    }

    /** A loop device takes the size that the kernel has cached, at least up to Linux 6.1. */
    private void refreshSize() throws IOException {
        var unused = Files.size(directory.resolve("device"));
    }

    /** The kernel extends the file system within its journal, so that a power loss does no harm. */
    void fillDevice(Duration limit) throws IOException {
        refreshSize();
        run(limit, "losetup", "--set-capacity", loop);
        run(limit, "resize2fs", loop);
    }

    Path resolve(String path) {
        return root().resolve("files" + path);
    }

    static String run(Duration limit, String... command) throws IOException {
        CommandResult result = Command.of(command).run(limit);
        if (!result.succeeded()) {
            throw new PhrasedIOException("storage.command-failed", command[0], result.lastLine());
        }
        return result.lastLine();
    }

    /** Mounts an image file, with this host's IDs for the owners. */
    void mount(Path image, Children children) throws IOException, InterruptedException {
        Files.createDirectories(root(), PrivateFiles.NEW_DIRECTORY);
        loop =
                run(
                        LIMIT,
                        "losetup",
                        "--find",
                        "--show",
                        "--direct-io=on",
                        "--sector-size=" + Layout.PAGE,
                        image.toString());
        try {
            MountCalls.mountExt4(loop, root());
        } finally {
            // It takes effect with the unmount.
            run(LIMIT, "losetup", "--detach", loop);
        }
        for (String name : ACCOUNT_FILES) {
            owners.put(name, OwnerMap.of(ids(root().resolve(name)), hostIds(name)));
        }
        if (!owners.values().stream().allMatch(OwnerMap::isIdentity)) {
            mapOwners(children);
        }
    }

    private void mapOwners(Children children) throws IOException, InterruptedException {
        Process holder =
                children.pipe(
                        new Launch(
                                "unshare",
                                List.of("unshare", "--user", "sh", "-c", "echo; exec cat"),
                                Map.of(),
                                false,
                                Path.of("/"),
                                directory.resolve("log"),
                                Optional.empty()));
        try {
            var unused = holder.getInputStream().read();
            Path process = Path.of("/proc", Long.toString(holder.pid()));
            Files.writeString(process.resolve("uid_map"), owners.get("passwd").lines());
            Files.writeString(process.resolve("gid_map"), owners.get("group").lines());
            MountCalls.mapOwners(root(), process.resolve("ns/user"));
        } catch (IOException e) {
            throw new PhrasedIOException(
                    Phrase.of("mirror.ids-not-mapped", Trouble.describe(e)), e);
        } finally {
            holder.destroyForcibly();
        }
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file, ISO_8859_1) : List.of();
    }

    private static Map<String, Long> ids(Path file) throws IOException {
        return OwnerMap.parse(lines(file));
    }

    private Map<String, Long> hostIds(String name) throws IOException {
        return ids(place.onHost("/etc/" + name));
    }

    /** Changes whenever this host's accounts do. */
    long accountsRevision() {
        return ACCOUNT_FILES.stream()
                .mapToLong(name -> place.onHost("/etc/" + name).toFile().lastModified())
                .sum();
    }

    /** Stores the names of this host's accounts, for the other host. */
    void recordOwners() throws IOException {
        for (String name : ACCOUNT_FILES) {
            Map<String, Long> known = ids(root().resolve(name));
            Map<String, Long> all = owners.get(name).extend(known, hostIds(name));
            if (!all.equals(known)) {
                DurableFile.replace(
                        root().resolve(name), OwnerMap.format(all).getBytes(ISO_8859_1));
            }
        }
    }

    /** Returns the directories that it has whole. */
    List<String> paths() throws IOException {
        Path file = root().resolve("paths");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    void setPaths(Collection<String> paths) throws IOException {
        DurableFile.replace(root().resolve("paths"), String.join("\n", paths).getBytes(UTF_8));
    }

    /**
     * Returns where its file system is mounted, the newest first; also if an earlier run did it.
     */
    List<Path> mountPoints() throws IOException {
        List<Mounts.Mount> all = Mounts.read().all();
        Set<String> sources =
                all.stream()
                        .filter(one -> one.point().equals(root()))
                        .map(Mounts.Mount::source)
                        .collect(Collectors.toSet());
        List<Path> points =
                all.stream()
                        .filter(one -> sources.contains(one.source()))
                        .map(Mounts.Mount::point)
                        .collect(Collectors.toCollection(ArrayList::new));
        Collections.reverse(points);
        return points;
    }

    /** Writes everything, and unmounts it. Whoever still has a file open gets errors. */
    void unmount() throws IOException {
        if (!Files.exists(root())) {
            return;
        }
        MountCalls.sync(root());
        for (Path point : mountPoints()) {
            if (!MountCalls.unmount(point)) {
                MountCalls.shutDown(root());
                detachFileSystem();
                return;
            }
        }
    }

    private void detachFileSystem() throws IOException {
        for (Path point : mountPoints()) {
            MountCalls.detach(point, false);
        }
    }

    /** Cuts it off from the mirror's process without writing, and removes its mounts. */
    synchronized void abort() throws IOException {
        Path device = directory.resolve("device");
        if (Mounts.read().all().stream().anyMatch(one -> one.point().equals(device))) {
            MountCalls.detach(device, true);
        }
        detachFileSystem();
        for (Path left : List.of(device, root(), directory.resolve("log"), directory)) {
            Files.deleteIfExists(left);
        }
    }
}
