package io.understudy.storage.mirror;

import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.host.file.Mounts;
import io.understudy.host.process.EnclosureMaker;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.directory.TreeCopy;
import io.understudy.storage.mirror.block.CopyState;
import io.understudy.storage.mirror.process.MirrorMain;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where one node keeps an instance's mirror.
 *
 * @param data the node's data directory
 * @param hostRoot from which the mirrored paths count
 */
public record MirrorPlace(InstanceName instance, NodeName node, Path data, Path hostRoot) {

    public MirrorPlace(InstanceName instance, NodeName node, Path data) {
        this(instance, node, data.toAbsolutePath(), Path.of("/"));
    }

    /**
     * Among the instance's databases, so that its copies are listed, kept and dropped as theirs.
     */
    Path root() {
        return data.resolve("databases")
                .resolve(instance.value())
                .resolve(MirrorConfiguration.NAME);
    }

    CopyDirectory copies() {
        return new CopyDirectory(root(), Optional.empty());
    }

    /** Lists every path that this node has mirrored; exists until the mirror is given up here. */
    Path knownPaths() {
        return root().resolve("paths");
    }

    /** Returns whether this node has, or had, an image that is not given up yet. */
    public boolean isInUse() {
        return Files.exists(knownPaths());
    }

    Path mounts(String purpose) {
        return Mounts.OF_MIRRORS
                .resolve(EnclosureMaker.marks(node.value(), data).node())
                .resolve(instance.value())
                .resolve(purpose);
    }

    Path onHost(String path) {
        return hostRoot.resolve(path.substring(1));
    }

    /** Lies in the directory that the mirror covers, and says that its content is outdated. */
    Path marker(String path) {
        return markerIn(onHost(path));
    }

    public static Path markerIn(Path directory) {
        return directory.resolve(TreeCopy.OWN).resolve("mirrored");
    }

    /** Returns the stored state; empty without an image. */
    Optional<CopyState> state() throws IOException {
        Path file = copies().data().resolve(MirrorMain.STATE);
        return Files.exists(file)
                ? CopyState.newest(ByteBuffer.wrap(Files.readAllBytes(file)))
                : Optional.empty();
    }
}
