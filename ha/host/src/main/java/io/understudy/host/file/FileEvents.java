package io.understudy.host.file;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.understudy.host.process.ControlGroup;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reports the files that other processes write on this host's disks, in any mount namespace; see
 * fanotify(7). A write counts when the file is closed. No process waits for this. Thread-safe.
 */
public final class FileEvents implements AutoCloseable {

    private static final int FAN_CLOEXEC_NONBLOCK = 0x3;
    private static final int O_CLOEXEC_NONBLOCK = 0x80800;
    private static final int FAN_MARK_ADD = 0x1;
    private static final int FAN_MARK_REMOVE = 0x2;
    private static final int FAN_MARK_IGNORE_ALWAYS = 0x60;
    private static final int FAN_MARK_FILESYSTEM = 0x100;
    private static final long FAN_CLOSE_WRITE = 0x8;
    private static final long FAN_OPEN = 0x20;
    private static final int AT_FDCWD = -100;
    private static final int POLLIN = 1;
    private static final int POLL_MILLIS = 1_000;

    /** Of {@code struct fanotify_event_metadata}. */
    private static final int EVENT_BYTES = 24;

    private static final int EVENTS_AT_ONCE = 128;

    /**
     * An access to a file.
     *
     * @param group the process's control group; empty if the process is gone
     * @param descriptor a link to the open file, which is valid during the call
     */
    public record Access(Path path, boolean written, Optional<Path> group, Path descriptor) {}

    private final int group;
    private final Consumer<Access> listener;
    private final Predicate<Path> locked;
    private final long self = ProcessHandle.current().pid();
    private final Path groupRoot = ControlGroup.mount().orElse(Path.of("/"));
    private volatile boolean closed;

    /**
     * Reports nothing until {@link #watch}.
     *
     * @param listener is called on one thread, and must be quick
     * @param locked the files on which this process may hold a lock. Closing any descriptor of such
     *     a file would release it (fcntl(2)), so those of their events stay open.
     * @throws IOException if the kernel refuses, as without CAP_SYS_ADMIN
     */
    public FileEvents(Consumer<Access> listener, Predicate<Path> locked) throws IOException {
        this.listener = listener;
        this.locked = locked;
        group = Libc.C.fanotify_init(FAN_CLOEXEC_NONBLOCK, O_CLOEXEC_NONBLOCK);
        if (group < 0) {
            throw new IOException("fanotify: " + Libc.C.strerror(Native.getLastError()));
        }
        Threads.create("understudy-file-events", this::run).start();
    }

    /** Watches the disks that are mounted now, also for files that are opened if {@code opens}. */
    public synchronized void watch(boolean opens) throws IOException {
        for (Path disk : Mounts.read().disks()) {
            if (!closed) {
                String point = disk.toString();
                long mask = FAN_CLOSE_WRITE | (opens ? FAN_OPEN : 0);
                if (Libc.C.fanotify_mark(
                                        group,
                                        FAN_MARK_ADD | FAN_MARK_FILESYSTEM,
                                        mask,
                                        AT_FDCWD,
                                        point)
                                < 0
                        && point.equals("/")) {
                    throw new IOException("fanotify: " + Libc.C.strerror(Native.getLastError()));
                }
                if (!opens) {
                    Libc.C.fanotify_mark(
                            group,
                            FAN_MARK_REMOVE | FAN_MARK_FILESYSTEM,
                            FAN_OPEN,
                            AT_FDCWD,
                            point);
                }
            }
        }
    }

    /** Reads without a pause: a waiting event keeps its file system from being unmounted. */
    private void run() {
        byte[] buffer = new byte[EVENT_BYTES * EVENTS_AT_ONCE];
        ByteBuffer events = ByteBuffer.wrap(buffer).order(ByteOrder.nativeOrder());
        try {
            while (!closed) {
                Libc.C.poll(new int[] {group, POLLIN}, new NativeLong(1), POLL_MILLIS);
                int length = Libc.C.read(group, buffer, new NativeLong(buffer.length)).intValue();
                Map<Integer, Optional<Path>> groups = new HashMap<>();
                for (int at = 0; at < length; at += events.getInt(at)) {
                    int pid = events.getInt(at + 20);
                    // A process of another container has the number 0.
                    if (pid != 0 && pid != self) {
                        groups.computeIfAbsent(pid, this::groupOf);
                    }
                }
                for (int at = 0; at < length; at += events.getInt(at)) {
                    // A full queue is reported without a file.
                    if (events.getInt(at + 16) >= 0) {
                        report(
                                events.getInt(at + 16),
                                (events.getLong(at + 8) & FAN_CLOSE_WRITE) != 0,
                                events.getInt(at + 20),
                                groups);
                    }
                }
            }
        } finally {
            synchronized (this) {
                closed = true;
                Libc.C.close(group);
            }
        }
    }

    private void report(
            int descriptor, boolean written, int pid, Map<Integer, Optional<Path>> groups) {
        Path link = Path.of("/proc/self/fd/" + descriptor);
        try {
            Path path = Files.readSymbolicLink(link);
            if (locked.test(path)) {
                Libc.C.fanotify_mark(
                        group,
                        FAN_MARK_ADD | FAN_MARK_IGNORE_ALWAYS,
                        FAN_CLOSE_WRITE | FAN_OPEN,
                        descriptor,
                        null);
                return;
            }
            if (groups.containsKey(pid)) {
                listener.accept(new Access(path, written, groups.get(pid), link));
            }
        } catch (IOException | InvalidPathException e) {
            System.getLogger(FileEvents.class.getName())
                    .log(System.Logger.Level.DEBUG, "a file has no usable name", e);
        }
        Libc.C.close(descriptor);
    }

    private Optional<Path> groupOf(int pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/cgroup")).stream()
                    .filter(line -> line.startsWith("0::/"))
                    .map(
                            line ->
                                    groupRoot.resolve(
                                            line.substring("0::/".length())
                                                    .replace(" (deleted)", "")))
                    .findFirst();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Ends the reports within a second. */
    @Override
    public void close() {
        closed = true;
    }
}
