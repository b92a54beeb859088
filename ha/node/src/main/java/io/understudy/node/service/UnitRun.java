package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * One run of a unit, which can be watched without asking systemd.
 *
 * @param invocation systemd's ID of the run; empty if the unit does not serve
 * @param pid of the main process; 0 if it has none
 */
record UnitRun(String unit, String invocation, String pid) {

    static final UnitRun NONE = new UnitRun("", "", "0");

    static UnitRun of(SystemdUnit unit) {
        return unit.serves()
                ? new UnitRun(unit.get("Id"), unit.get("InvocationID"), unit.get("MainPID"))
                : NONE;
    }

    /** Returns true if this run certainly goes on; false if systemd has to be asked. */
    boolean goesOn() {
        try {
            // systemd keeps this link for the journal, for as long as the run lasts.
            return !invocation.isEmpty()
                    && Files.readSymbolicLink(Path.of("/run/systemd/units", "invocation:" + unit))
                            .toString()
                            .equals(invocation)
                    && (pid.equals("0") || "RSDI".indexOf(state()) >= 0);
        } catch (IOException ended) {
            return false;
        }
    }

    /** Returns whether a signal such as SIGSTOP has stopped the main process. */
    boolean isSuspended() {
        return state() == 'T';
    }

    private char state() {
        try {
            String stat = Files.readString(Path.of("/proc", pid, "stat"), ISO_8859_1);
            return pid.isEmpty() ? 'X' : stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException ended) {
            return 'X';
        }
    }
}
