package io.understudy.host.process;

import java.time.Duration;
import java.util.List;

/**
 * A mark in the environment, which processes inherit: for hosts that let this node make no control
 * groups. What clears or overwrites its environment gets away from it.
 */
public record Mark(String name) implements Enclosure {

    private static final Duration REST = Duration.ofSeconds(10);

    /** Refuses what is no mark of a node: others might carry it as well. */
    static Mark of(String name) {
        if (!name.matches("understudy-[^\\s/]+/[^\\s/]+")) {
            throw new IllegalArgumentException("'" + name + "' is no mark of a node's processes");
        }
        return new Mark(name);
    }

    @Override
    public void around(ProcessBuilder builder) {
        builder.environment().put(MarkedProcesses.VARIABLE, name);
    }

    @Override
    public List<Long> processes(MarkedProcesses now) {
        return now.with(name);
    }

    @Override
    public boolean populated(MarkedProcesses now) {
        return !now.with(name).isEmpty();
    }

    /** All processes of the host are read for it. */
    @Override
    public Duration rest() {
        return REST;
    }
}
