package io.understudy.systemtests;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A small ext4 file system of its own on a loop device, which can be filled, made read-only, broken
 * and frozen; needs root. Closing it mends nothing but leaves no mount, device or file behind,
 * whatever was done to it. Not thread safe.
 */
public final class LoopDisk implements AutoCloseable {

    private static final long LIMIT_SECONDS = 120;

    /** Large pieces first, then what is left. */
    /** With counts: where the disk has been unmounted meanwhile, it would fill the host's own. */
    private static final String FILL =
            "free=$(df -BM --output=avail \"${1%/*}\" | tr -dc 0-9); [ $free -lt 1024 ] || fallocate -l $((free - 16))M \"$1\"; { dd if=/dev/zero bs=1M count=$2; dd if=/dev/zero bs=4k count=$(($2 * 256)); } >> \"$1\" 2>/dev/null; sync -f \"$1\"";

    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: nothing more reaches the device. */
    private static final String STOP_WRITING =
            "open(D, '<', $ARGV[0]) && ioctl(D, 0x8004587D, my $flags = pack('L', 2)) or die $!";

    private static final int FULL_ROUNDS = 5;
    private static final int MOST_ROUNDS = 100;
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Path image;
    private final Path where;
    private boolean closed;

    private LoopDisk(Path image, Path where) {
        this.image = image;
        this.where = where;
    }

    /** Says why this host gives no disks of our own, after a try; empty if it does. */
    public static String obstacle() throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return "disks of their own can be mounted by root only";
        }
        Path trial = Files.createTempDirectory("understudy-disk-").toRealPath();
        Path where = trial.resolve("mount");
        try (LoopDisk disk = mount(trial.resolve("image"), where, 2)) {
            disk.freeze();
            disk.thaw();
            return "";
        } catch (IOException e) {
            return "this host lets nobody mount and freeze a disk on a loop device: "
                    + e.getMessage();
        } finally {
            Files.deleteIfExists(where);
            Files.deleteIfExists(trial.resolve("image"));
            Files.deleteIfExists(trial);
        }
    }

    /**
     * Makes and mounts it.
     *
     * @param image the file that holds it; made here
     * @param where the directory at which it is mounted; made if it is not there
     */
    public static LoopDisk mount(Path image, Path where, int megabytes) throws IOException {
        Files.createDirectories(where);
        run("truncate", "-s", megabytes + "M", image.toString());
        run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        LoopDisk disk = new LoopDisk(image, where);
        disk.mountImage();
        // Also when this process is told to end: a disk that stays frozen hangs whoever looks.
        Runtime.getRuntime().addShutdownHook(new Thread(disk::closeAtEnd, "close-disk"));
        return disk;
    }

    private void mountImage() throws IOException {
        run("mount", "-o", "loop,errors=remount-ro", image.toString(), where.toString());
    }

    private void closeAtEnd() {
        try {
            close();
        } catch (IOException e) {
            System.err.println(where + " is left mounted: " + e.getMessage());
        }
    }

    /** Returns where it is mounted. */
    public Path where() {
        return where;
    }

    /**
     * Writes until nothing more can be written, also not after others have deleted what they were
     * just writing: a node looks at its volumes by small files that live for milliseconds. Returns
     * some 0.2 s after the disk was full.
     *
     * @throws IOException also if others go on making room
     */
    public void fill() throws IOException {
        long size = Files.size(image);
        long held = -1;
        int unchanged = 0;
        for (int round = 0; unchanged < FULL_ROUNDS; round++) {
            if (round == MOST_ROUNDS) {
                throw new IOException(where + " does not stay full: others make room there");
            }
            attempt("sh", "-c", FILL, "sh", filling().toString(), Long.toString(size >> 20));
            long now = Files.size(filling());
            if (now > size) {
                throw new IOException(where + " is not mounted any more");
            }
            unchanged = now == held ? unchanged + 1 : 0;
            held = now;
            LockSupport.parkNanos(ROUND_NANOS);
        }
    }

    /** Takes away what {@link #fill} has written. */
    public void empty() throws IOException {
        Files.deleteIfExists(filling());
    }

    private Path filling() {
        return where.resolve("filling");
    }

    /**
     * Makes it read-only. The kernel refuses that while a file is open there for writing, and a
     * node looks at its volumes by small files that live for milliseconds: hence several tries.
     */
    public void readOnly() throws IOException {
        for (int round = 1; round < MOST_ROUNDS; round++) {
            if (attempt("mount", "-o", "remount,ro", where.toString()) == 0) {
                return;
            }
            LockSupport.parkNanos(ROUND_NANOS);
        }
        run("mount", "-o", "remount,ro", where.toString());
    }

    /** Lets it be written again after {@link #readOnly}. */
    public void writable() throws IOException {
        run("mount", "-o", "remount,rw", where.toString());
    }

    /**
     * Does what ext4 does after an error of the disk: its journal ends and it is read-only for
     * good.
     */
    public void abort() throws IOException {
        run("mount", "-o", "remount,abort", where.toString());
    }

    /** Mounts it again without the writes that were not synced. Nothing may be using it. */
    public void losePower() throws IOException {
        stopWriting();
        unmount();
        mountImage();
    }

    /** Drops the writes that were not synced, and refuses all further ones. */
    public void stopWriting() throws IOException {
        // It must never reach a file system of this machine.
        run("mountpoint", "-q", where.toString());
        run("perl", "-e", STOP_WRITING, where.toString());
    }

    /** Copies its image. It must be frozen. */
    public void copyTo(Path copy) throws IOException {
        run("cp", "--sparse=always", image.toString(), copy.toString());
    }

    /** Replaces its contents by those of a copy. Nothing may be using it. */
    public void restore(Path copy) throws IOException {
        unmount();
        run("cp", "--sparse=always", "--remove-destination", copy.toString(), image.toString());
        mountImage();
    }

    private void unmount() throws IOException {
        run("umount", where.toString());
        // Deleting the mount point also detaches it in the mount namespaces that have a copy.
        Files.delete(where);
        Files.createDirectory(where);
        // Until its loop device is free, a mount would find the old file system again.
        run(
                "sh",
                "-c",
                "while losetup -j \"$0\" | grep -q .; do sleep 0.1; done",
                image.toString());
    }

    /** Makes every write hang in the kernel. */
    public void freeze() throws IOException {
        run("fsfreeze", "--freeze", where.toString());
    }

    /** Lets the writes go on. */
    public void thaw() throws IOException {
        run("fsfreeze", "--unfreeze", where.toString());
    }

    /** Thaws it if it is frozen. */
    public void thawIfFrozen() throws IOException {
        attempt("fsfreeze", "--unfreeze", where.toString());
    }

    /** Returns the mounts under {@code directory} and the loop devices on files there. */
    public static List<String> left(Path directory) throws IOException {
        List<String> found = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("/proc/mounts"))) {
            if (line.contains(directory.toString())) {
                found.add(line);
            }
        }
        try (DirectoryStream<Path> devices =
                Files.newDirectoryStream(Path.of("/sys/block"), "loop*")) {
            for (Path device : devices) {
                Path file = device.resolve("loop/backing_file");
                if (Files.exists(file) && Files.readString(file).startsWith(directory.toString())) {
                    found.add(device.getFileName() + " on " + Files.readString(file).strip());
                }
            }
        }
        return found;
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        thawIfFrozen();
        try {
            if (attempt("umount", where.toString()) != 0) {
                // Whatever still uses it: it is out of the way, and goes when that ends.
                run("umount", "--lazy", where.toString());
            }
            closed = true;
        } finally {
            Files.deleteIfExists(image);
        }
    }

    private static void run(String... command) throws IOException {
        int status = attempt(command);
        if (status != 0) {
            throw new IOException(List.of(command) + " answers " + status);
        }
    }

    private static int attempt(String... command) throws IOException {
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try {
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException(List.of(command) + " hangs");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted: " + List.of(command), e);
        }
        return process.exitValue();
    }
}
