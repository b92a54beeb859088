package io.understudy.part.os;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Builds the start of a child's command line from what this host's {@code setpriv} supports. */
public final class Setpriv {

    private static final long PROBE_SECONDS = 15;

    private final String program;
    private Boolean parentDeathSignal;

    private static final Setpriv HOST = new Setpriv("setpriv");

    Setpriv(String program) {
        this.program = program;
    }

    /** Returns the one on this process's PATH. */
    public static Setpriv ofHost() {
        return HOST;
    }

    /**
     * Returns the words to put before a command; the list may be changed. The kernel kills the
     * child when the starting thread ends if {@code setpriv} has {@code --pdeathsig} (util-linux
     * 2.33). Without it the node ends the child with the rest of the service's processes.
     *
     * @param options further options, such as the user; empty for none
     */
    public List<String> prefix(List<String> options) {
        List<String> words = new ArrayList<>(options);
        if (hasParentDeathSignal()) {
            words.addAll(List.of("--pdeathsig", "KILL"));
        }
        if (!words.isEmpty()) {
            words.add(0, program);
        }
        return words;
    }

    private synchronized boolean hasParentDeathSignal() {
        if (parentDeathSignal != null) {
            return parentDeathSignal;
        }
        try {
            Process probe =
                    new ProcessBuilder(program, "--pdeathsig", "KILL", "true")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            try {
                if (!probe.waitFor(PROBE_SECONDS, TimeUnit.SECONDS)) {
                    return false;
                }
                parentDeathSignal = probe.exitValue() == 0;
                return parentDeathSignal;
            } finally {
                probe.destroyForcibly();
            }
        } catch (IOException notInstalled) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
