package io.understudy.host.process;

import java.util.List;

/** Holds nothing together. */
final class Open implements Enclosure {

    @Override
    public String name() {
        return "";
    }

    @Override
    public void around(ProcessBuilder builder) {}

    @Override
    public List<Long> processes(MarkedProcesses now) {
        return List.of();
    }

    @Override
    public boolean populated(MarkedProcesses now) {
        return false;
    }
}
