package io.understudy.storage.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.host.child.Children;
import io.understudy.host.file.MountCalls;
import io.understudy.host.process.OpenFiles;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.directory.TreeCopy;
import io.understudy.storage.mirror.block.CopyState;
import io.understudy.storage.mirror.process.MirrorCommand;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves directories into an image and out of it. Each step can be repeated after a power loss: the
 * image's list of paths says which side counts, and changes only when the other has all data. The
 * original stays where it is, covered by the mirror.
 */
public record PathMoves(MirrorPlace place, Children children, Clock wall) {

    /** Stops what still writes to the directories. */
    public interface Quiesce {
        void run() throws IOException, InterruptedException;
    }

    /** Holds the time at which the directories that are not whole yet began to be copied. */
    private Path stagedSince() {
        return place.root().resolve("staged-since");
    }

    private List<String> known() throws IOException {
        return place.isInUse() ? Files.readAllLines(place.knownPaths()) : List.of();
    }

    /** Notes that this node has an image for these paths, or is about to. */
    void remember(List<String> paths) throws IOException {
        List<String> all = Stream.concat(known().stream(), paths.stream()).distinct().toList();
        if (!all.equals(known())) {
            DurableFile.makeDirectories(place.root());
            DurableFile.replace(place.knownPaths(), String.join("\n", all).getBytes(UTF_8));
        }
    }

    /** Marks the host's own directories as outdated. They must not be covered. */
    void mark(List<String> paths) throws IOException {
        for (String path : paths) {
            Path marker = place.marker(path);
            if (!Files.exists(marker)) {
                Files.createDirectories(place.onHost(path));
                Files.createDirectories(marker.getParent(), PrivateFiles.NEW_DIRECTORY);
                DurableFile.replace(marker, new byte[0]);
                DurableFile.syncDirectory(place.onHost(path));
            }
        }
    }

    /** Fails unless the host's own directories may fill a new image. */
    void requireOriginals(List<String> paths) throws IOException {
        for (String path : paths) {
            if (Files.exists(place.marker(path))) {
                throw new PhrasedIOException(
                        "mirror.image-missing",
                        place.node(),
                        path,
                        ShellWord.of(place.marker(path)));
            }
        }
    }

    /** Copies the directories that the image lacks, while their application may run. */
    void stage(MountedImage image, List<String> wanted) throws IOException {
        List<String> whole = image.paths();
        Files.deleteIfExists(stagedSince());
        Instant since = Instant.MAX;
        for (String path : wanted) {
            if (whole.stream()
                    .noneMatch(
                            other ->
                                    Path.of(other).startsWith(path)
                                            || Path.of(path).startsWith(other))) {
                Instant began = copy(image, path).begin(wall);
                since = began.isBefore(since) ? began : since;
            }
        }
        MountCalls.sync(image.root());
        DurableFile.replace(stagedSince(), since.toString().getBytes(UTF_8));
    }

    private TreeCopy copy(MountedImage image, String path) throws IOException {
        return new TreeCopy(place.onHost(path).toRealPath(), image.resolve(path));
    }

    /** Makes the image hold exactly these directories, and covers the host's with them. */
    void arrange(MountedImage image, List<String> wanted, Quiesce quiesce)
            throws IOException, InterruptedException {
        for (String path : image.paths()) {
            if (!wanted.contains(path)) {
                moveOut(image, path);
                DurableFile.removeTree(image.resolve(path));
                Files.deleteIfExists(stagedSince());
            }
        }
        List<String> whole = image.paths();
        List<String> lacking = wanted.stream().filter(path -> !whole.contains(path)).toList();
        if (!lacking.isEmpty()) {
            if (!Files.exists(stagedSince())
                    || !lacking.stream().map(image::resolve).allMatch(Files::exists)) {
                stage(image, lacking);
            }
            quiesce.run();
            for (String path : lacking) {
                requireNoWriter(place.onHost(path).toRealPath());
                copy(image, path).finish(Instant.parse(Files.readString(stagedSince())));
            }
            MountCalls.sync(image.root());
            image.setPaths(wanted);
        }
        forgetStaged();
        mark(wanted);
        for (String path : wanted) {
            MountCalls.bind(image.resolve(path), place.onHost(path));
        }
    }

    /**
     * A file that stays open would be written where the mirror covers it, and those writes be lost.
     */
    private static void requireNoWriter(Path directory) throws IOException {
        Optional<Phrase> writer = writerIn(directory);
        if (writer.isPresent()) {
            throw new PhrasedIOException(writer.get());
        }
    }

    private static Optional<Phrase> writerIn(Path directory) {
        return ProcessHandle.allProcesses()
                .map(ProcessHandle::pid)
                .filter(pid -> pid != ProcessHandle.current().pid())
                .flatMap(
                        pid ->
                                OpenFiles.of(List.of(pid)).written().stream()
                                        .filter(
                                                file ->
                                                        file.startsWith(directory)
                                                                && isHostsFile(pid, file))
                                        .map(
                                                file ->
                                                        Phrase.of(
                                                                "mirror.open-file",
                                                                pid.toString(),
                                                                file)))
                .findFirst();
    }

    /** A container may have a file of its own under the same name. */
    private static boolean isHostsFile(long pid, Path file) {
        try {
            return Files.isSameFile(file, Path.of("/proc/" + pid + "/root" + file));
        } catch (IOException ended) {
            return false;
        }
    }

    /** What an image from the other node holds is not this host's copy. */
    void forgetStaged() throws IOException {
        if (Files.deleteIfExists(stagedSince())) {
            DurableFile.syncDirectory(place.root());
        }
    }

    private void moveOut(MountedImage image, String path) throws IOException {
        new TreeCopy(image.resolve(path), place.onHost(path))
                .replace("before-mirror-" + CopyDirectory.stamp());
        unmark(path);
        image.setPaths(image.paths().stream().filter(other -> !other.equals(path)).toList());
    }

    private void unmark(String path) throws IOException {
        if (Files.deleteIfExists(place.marker(path))) {
            DurableFile.syncDirectory(place.marker(path).getParent());
        }
    }

    /**
     * Gives up a mirror whose process has ended, if there is one. Its image is set aside.
     *
     * @param serves whether this host gets the data even if its copy was last the standby
     */
    public void retire(boolean serves) throws IOException, InterruptedException {
        if (!place.isInUse()) {
            return;
        }
        new MountedImage(place, MirrorReplica.LIVE).abort();
        Optional<CopyState> state = place.state().filter(CopyState::usable);
        if (state.isPresent() && (serves || state.get().ledEpoch() != 0)) {
            // It completes a catch-up that was interrupted.
            MirrorProcess process = new MirrorProcess(place, children, "00", true);
            MountedImage image = new MountedImage(place, MirrorReplica.LIVE);
            try {
                process.ask(
                        MirrorReplica.CATCH_UP_LIMIT,
                        MirrorCommand.LEAD,
                        0,
                        Math.max(1, state.get().ledEpoch()),
                        0);
                image.mount(process, MirrorCommand.MOUNT, children);
                for (String path : image.paths()) {
                    moveOut(image, path);
                }
                image.unmount();
            } finally {
                process.kill(Phrase.of("mirror.stopped"));
                image.abort();
            }
        }
        if (state.isPresent()) {
            place.copies().setAside();
        }
        DurableFile.removeTree(place.copies().data());
        for (String path : known()) {
            unmark(path);
        }
        forgetStaged();
        Files.delete(place.knownPaths());
        DurableFile.syncDirectory(place.root());
    }
}
