package io.understudy.node.service;

import io.understudy.host.child.Children;
import io.understudy.host.process.Launch;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.SystemdUnitName;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Speaks to systemd through its command, without a shell; every call has a limit. */
public final class Systemctl {

    private static final System.Logger LOG = System.getLogger(Systemctl.class.getName());

    private static final Set<String> RUNS =
            Set.of("running", "degraded", "starting", "maintenance");

    /** Of two settings that of the later name holds; "systemctl edit" writes override.conf. */
    private static final String DROP_IN = "zzzz-understudy.conf";

    private static final Path RUNTIME = Path.of("/run/systemd/system");

    private final Children children;
    private final Path directory;
    private final List<String> program;
    private final Path runtime;

    /**
     * @param directory where it is run, and its log
     */
    public Systemctl(Children children, Path directory) {
        this(children, directory, "systemctl", RUNTIME);
    }

    /** For tests: another program, another place for runtime settings. */
    Systemctl(Children children, Path directory, String program, Path runtime) {
        this.children = children;
        this.directory = directory;
        this.program = List.of(program, "--no-ask-password", "--no-pager");
        this.runtime = runtime;
    }

    public CommandResult run(List<String> arguments, Duration limit)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(program);
        command.addAll(arguments);
        return run("systemctl " + String.join(" ", arguments), command, limit);
    }

    /** As {@link #run}, but a failure is an exception. */
    void require(String verb, Collection<String> arguments, Duration limit)
            throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of(verb), arguments.stream()).toList();
        CommandResult result = run(command, limit);
        if (!result.succeeded()) {
            String name = "systemctl " + String.join(" ", command);
            throw result.timedOut()
                    ? new PhrasedIOException("storage.command-late", name)
                    : new PhrasedIOException("storage.command-failed", name, result.lastLine());
        }
    }

    private CommandResult run(String name, List<String> command, Duration limit)
            throws IOException, InterruptedException {
        return children.run(
                new Launch(
                        name,
                        command,
                        Map.of("LC_ALL", "C"),
                        true,
                        directory,
                        directory.resolve("logs").resolve("systemctl.log"),
                        Optional.empty()),
                "",
                limit);
    }

    /**
     * @throws IOException if systemd does not run this host: cause, next step
     */
    public void requireRunning(Duration limit) throws IOException, InterruptedException {
        String state = run(List.of("is-system-running"), limit).lastLine().strip();
        if (!RUNS.contains(state)) {
            throw new PhrasedIOException("no-systemd", state);
        }
    }

    /** Returns the active units that match a pattern. */
    public List<String> active(String pattern, Duration limit)
            throws IOException, InterruptedException {
        return run(
                        List.of(
                                "list-units",
                                "--state=active",
                                "--plain",
                                "--no-legend",
                                "--full",
                                pattern),
                        limit)
                .output()
                .lines()
                .map(line -> line.strip().split(" ", 2)[0])
                .filter(name -> name.endsWith(".service"))
                .toList();
    }

    public SystemdUnit show(String unit, Duration limit) throws IOException, InterruptedException {
        // A template has properties only as an instance.
        String shown = unit.replace("@.service", "@understudy.service");
        CommandResult result =
                run(List.of("show", "--property=" + SystemdUnit.PROPERTIES, shown), limit);
        if (!result.succeeded()) {
            throw new PhrasedIOException(
                    result.timedOut()
                            ? Phrase.of("systemd-late", unit, limit.toMillis())
                            : Phrase.of("systemd-silent", unit, result.lastLine()));
        }
        Map<String, String> properties = new HashMap<>();
        for (String line : result.output().split("\n")) {
            int end = line.indexOf('=');
            if (end > 0) {
                properties.merge(
                        line.substring(0, end),
                        line.substring(end + 1).strip(),
                        (first, next) -> first + " " + next);
            }
        }
        return new SystemdUnit(unit, properties);
    }

    /**
     * Keeps systemd from starting the unit again by itself: whether it may run, the lease says.
     *
     * @param unit as it is now
     * @param worker whether systemd still restarts it after a planned exit, which its gate makes
     *     safe
     * @throws IOException if this node may not say so, or another setting is stronger
     */
    void forbidRestart(SystemdUnit unit, boolean worker, Duration limit)
            throws IOException, InterruptedException {
        Path place = dropIn(unit.name());
        Files.createDirectories(place.getParent());
        String planned =
                "RestartForceExitStatus=0" + (unit.hasRuntimeLimit() ? " SIGTERM\n" : "\n");
        Files.writeString(place, "[Service]\nRestart=no\n" + (worker ? planned : ""));
        if (!unit.restarts()) {
            // It holds also when somebody has systemd read its files again.
            return;
        }
        CommandResult result = run(List.of("daemon-reload"), limit);
        if (!result.succeeded()) {
            throw new PhrasedIOException(
                    "service.no-runtime-setting", unit.name(), result.lastLine());
        }
        SystemdUnit now = show(unit.name(), limit);
        if (now.restarts()) {
            throw new PhrasedIOException(
                    "service.unit-restarts",
                    unit.name(),
                    now.get("Restart"),
                    place,
                    now.get("DropInPaths"));
        }
    }

    /** The unit's own setting holds again when systemd reads its files the next time. */
    void allowRestart(String unit) {
        try {
            Files.deleteIfExists(dropIn(unit));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "removing the runtime setting of " + unit, e);
        }
    }

    private Path dropIn(String unit) {
        return runtime.resolve(unit + ".d").resolve(DROP_IN);
    }

    /**
     * Leaves it to this node to stop a unit at a shutdown. systemd waits for a transient unit that
     * ends with this process. Ordering the unit before the node's own could create a cycle.
     *
     * @return whether {@link #releaseShutdown} is needed
     */
    boolean delayShutdown(String unit, Duration limit) throws IOException, InterruptedException {
        if (SystemdUnitName.ofThisProcess().isEmpty()) {
            return false;
        }
        CommandResult result =
                run(
                        "systemd-run",
                        List.of(
                                "systemd-run",
                                "--no-ask-password",
                                "--collect",
                                "--unit=" + delayUnit(unit),
                                "--description=Understudy stops " + unit + " at shutdown",
                                "--property=After=" + unit,
                                "--property=KillSignal=SIGCONT",
                                "tail",
                                "--pid=" + ProcessHandle.current().pid(),
                                "-f",
                                "/dev/null"),
                        limit);
        if (!result.succeeded()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "at a shutdown, systemd stops {0} before the switchover: {1}",
                    unit,
                    result.lastLine());
        }
        return result.succeeded();
    }

    void releaseShutdown(String unit, Duration limit) throws IOException, InterruptedException {
        run(List.of("kill", delayUnit(unit)), limit);
    }

    private static String delayUnit(String unit) {
        return "understudy-order-"
                + unit.replace('@', '-').replaceFirst("\\.service$", "")
                + ".service";
    }
}
