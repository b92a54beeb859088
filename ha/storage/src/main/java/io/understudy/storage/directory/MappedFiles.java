package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells one round which files can change through {@code mmap} without a new timestamp.
 *
 * <p>The kernel sets the time when a mapped page becomes writable, and not at later writes. So a
 * file's times can be trusted if no process had it mapped when it was read, or if its pages were
 * written back first, which makes them read-only again.
 */
final class MappedFiles {

    /** File systems on which a write after a sync is known to set the time. */
    private static final Set<String> TRACKING = Set.of("ext2", "ext3", "ext4", "xfs", "btrfs");

    /** File systems on which a mapping that reads before it writes never sets the time. */
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    private static final Path PROCESSES = Path.of("/proc");
    private static final int INODE_FIELD = 4;

    /** A mapping that is newer than the list shows in its file's times. */
    private static final Duration LIST_LASTS = Duration.ofSeconds(10);

    /** The files that were mapped for writing at a time. */
    private record Listing(Set<Long> inodes, long millis) {}

    /** Of any directory, because a list costs more than an idle round. */
    private static volatile Listing newest;

    private final FileTree tree;
    private final Clock wall;
    private final String fileSystem;
    private final boolean requested;
    private Listing listing;
    private boolean found;

    /**
     * @param requested whether a switchover or an operator waits for this round
     */
    MappedFiles(FileTree tree, Clock wall, boolean requested) throws IOException {
        this.requested = requested;
        Listing shared = newest;
        if (!requested
                && shared != null
                && shared.millis() <= wall.millis()
                && wall.millis() - shared.millis() < LIST_LASTS.toMillis()) {
            listing = shared;
        }
        this.tree = tree;
        this.wall = wall;
        this.fileSystem = Files.getFileStore(tree.resolve("")).type();
    }

    /** Returns whether a file must be read although its times are as in the index. */
    boolean mayHaveChanged(FileEntry file) throws IOException {
        return !TRACKING.contains(fileSystem)
                && ((requested && IN_MEMORY.contains(fileSystem)) || isMapped(file));
    }

    /** Makes every later write change the file's times; returns false if that is impossible. */
    boolean trackWrites(FileEntry file) throws IOException {
        if (!isMapped(file)) {
            return true;
        }
        if (!TRACKING.contains(fileSystem)) {
            return false;
        }
        try (FileChannel channel = tree.openFile(file.path())) {
            channel.force(false);
        }
        return true;
    }

    private boolean isMapped(FileEntry file) throws IOException {
        long now = wall.millis();
        long changed = file.stamp().changedMillis();
        // The file's last write may have come through a mapping that is newer than the list.
        if (listing == null
                || (changed > listing.millis() - FileEntry.Stamp.RESOLUTION.toMillis()
                        && changed < now - FileEntry.Stamp.RESOLUTION.toMillis())) {
            listing = new Listing(listMappedInodes(), now);
            newest = listing;
        }
        boolean mapped = listing.inodes().contains(file.stamp().inode());
        found |= mapped;
        return mapped;
    }

    /** Returns whether this round has met a mapped file. */
    boolean wasFound() {
        return found;
    }

    /** Ignores devices, which stat and the maps number differently on btrfs and overlayfs. */
    private static Set<Long> listMappedInodes() throws IOException {
        Set<Long> inodes = new HashSet<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            for (Path process : processes) {
                addMappedInodes(process.resolve("maps"), inodes);
            }
        }
        return inodes;
    }

    /** A line is "ADDRESSES rw-s OFFSET DEVICE INODE PATH"; see proc(5). */
    private static void addMappedInodes(Path maps, Set<Long> inodes) {
        try (BufferedReader lines = Files.newBufferedReader(maps, ISO_8859_1)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                int access = line.indexOf(' ') + 1;
                if (line.startsWith("rw-s ", access)
                        || line.startsWith("-w-s ", access)
                        || line.startsWith("rwxs ", access)) {
                    inodes.add(Long.parseUnsignedLong(line.split(" ", 6)[INODE_FIELD]));
                }
            }
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException unreadable) {
            // The process has ended, or belongs to another user and this node is not root.
        }
    }
}
