package io.understudy.os.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives a member and its launcher more CPU than other programs. Without a CPU control group, as
 * outside systemd, the kernel shares the CPU between sessions, and a thread's priority counts only
 * within its own; see "autogroup" in sched(7).
 */
public final class SessionWeight {
    private static final int NICE = -15;
    private final List<Path> raised = new ArrayList<>();
    private boolean high;

    /** Raises the weight or restores it. Without the privilege, nothing changes. */
    public void set(boolean wanted) {
        if (wanted == high) {
            return;
        }
        high = wanted;
        try {
            if (wanted) {
                raise(ProcessHandle.current().pid());
                // The launcher runs the guard.
                for (ProcessHandle parent :
                        ProcessHandle.current().parent().filter(one -> one.pid() > 1).stream()
                                .toList()) {
                    raise(parent.pid());
                }
            } else {
                while (!raised.isEmpty()) {
                    Files.writeString(raised.remove(0), "0");
                }
            }
        } catch (IOException e) {
            System.getLogger(SessionWeight.class.getName())
                    .log(System.Logger.Level.DEBUG, "the CPU weight stays as it is", e);
        }
    }

    /** Leaves a terminal's session alone, and a weight that an administrator has set. */
    private void raise(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        long session = Long.parseLong(stat.substring(stat.lastIndexOf(')')).split(" ", -1)[4]);
        Path file = Path.of("/proc/" + pid + "/autogroup");
        String present = Files.readString(file).strip();
        if (session == pid && (present.endsWith(" 0") || present.endsWith(" " + NICE))) {
            Files.writeString(file, Integer.toString(NICE));
            raised.add(file);
        }
    }
}
