package io.understudy.os.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the start of a child's command line: the change of user, and the parent-death signal by
 * which the kernel kills the child when its parent dies. Each way is tried before it is relied on.
 *
 * <p>{@code setpriv --pdeathsig} needs util-linux 2.33. On older hosts Python makes the same system
 * call; RHEL 8 has one for its package manager. With neither, children are ended by the guard or
 * its sentinel alone.
 */
public final class ChildPrefix {

    private static final System.Logger LOG = System.getLogger(ChildPrefix.class.getName());
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(30);
    private static final String PARENT_DEATH = "--pdeathsig=KILL";

    /** prctl(PR_SET_PDEATHSIG, SIGKILL), then exec; Python's ignored signals are restored first. */
    private static final String PRCTL =
            "import ctypes,os,signal,sys;"
                    + "ctypes.CDLL(None).prctl(1,9,0,0,0)==0 or sys.exit(126);"
                    + "[signal.signal(s,signal.SIG_DFL) for s in (signal.SIGPIPE,signal.SIGXFSZ)];"
                    + "os.execvp(sys.argv[1],sys.argv[1:])";

    private static ChildPrefix host;

    private final Optional<String> setpriv;
    private final boolean setprivSignals;
    private final List<String> fallback;

    /**
     * Probes the programs.
     *
     * @param setprivs where {@code setpriv} may be
     * @param pythons where Python may be
     */
    public ChildPrefix(List<String> setprivs, List<String> pythons) {
        setpriv = installed(setprivs).findFirst();
        setprivSignals = setpriv.filter(s -> works(List.of(s, PARENT_DEATH, "--"))).isPresent();
        fallback =
                installed(setprivSignals ? List.of() : pythons)
                        .map(python -> List.of(python, "-I", "-S", "-c", PRCTL))
                        .filter(ChildPrefix::works)
                        .findFirst()
                        .orElse(List.of());
        if (!setprivSignals && fallback.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "this host has neither setpriv --pdeathsig nor Python 3, so the kernel does not"
                            + " end services with a killed node; the guard ends them a moment later."
                            + " Install util-linux 2.33 or python3");
        }
    }

    /** Returns this host's; the first call probes it. */
    public static synchronized ChildPrefix ofHost() {
        if (host == null) {
            host =
                    new ChildPrefix(
                            List.of("/usr/bin/setpriv", "/bin/setpriv"),
                            List.of("/usr/libexec/platform-python", "/usr/bin/python3"));
        }
        return host;
    }

    /**
     * Returns the words to put before a command.
     *
     * @param name of the child, for the error
     * @param account under which it runs; empty: this process's
     * @throws IOException if the account cannot be changed on this host
     */
    public List<String> words(String name, Optional<Account> account) throws IOException {
        List<String> words = new ArrayList<>();
        if (account.isPresent()) {
            if (setpriv.isEmpty()) {
                throw new IOException(
                        ("'%s' must run as %s and the host has no setpriv (package util-linux);"
                                        + " install it or run the node as another user than root")
                                .formatted(name, account.get().user()));
            }
            words.add("--reuid=" + account.get().user());
            words.add("--regid=" + account.get().group());
            words.add(account.get().allGroups() ? "--init-groups" : "--clear-groups");
        }
        if (setprivSignals) {
            words.add(PARENT_DEATH);
        }
        if (!words.isEmpty()) {
            words.add(0, setpriv.orElseThrow());
            words.add("--");
        }
        // Last, because a change of user clears the parent-death signal.
        words.addAll(fallback);
        return words;
    }

    private static Stream<String> installed(List<String> programs) {
        return programs.stream().filter(program -> Files.isExecutable(Path.of(program)));
    }

    /** The result is kept for the life of the process, so an interrupt must not decide it. */
    private static boolean works(List<String> prefix) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("/bin/sh", "-c", ":"));
        boolean interrupted = Thread.interrupted();
        boolean works = Command.of(command).output(PROBE_LIMIT).isPresent();
        while (!works && Thread.interrupted()) {
            interrupted = true;
            works = Command.of(command).output(PROBE_LIMIT).isPresent();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return works;
    }
}
