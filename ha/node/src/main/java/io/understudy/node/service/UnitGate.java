package io.understudy.node.service;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.host.child.Children;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.process.LeaseGate;
import io.understudy.os.process.CommandResult;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lets the units and jobs of one instance run only while this node serves it, whatever starts them.
 * Thread-safe; the methods block for systemd.
 */
public final class UnitGate {

    /** Lists what has a gate, in a file for each instance. It is in the data directory. */
    public static final String DIRECTORY = "gates";

    private static final System.Logger LOG = System.getLogger(UnitGate.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** The service that a configured unit or timer runs. */
    private record Target(String unit, ControlGroup group) {}

    private final InstanceName instance;
    private final Children children;
    private final Systemctl systemctl;
    private final LeaseGate gate;
    private final GateFiles files;
    private final Path list;
    private final Map<String, Target> targets = new ConcurrentHashMap<>();
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private volatile List<String> configured = List.of();
    private List<String> listed;
    private boolean reloadDue;
    private boolean registered;
    private boolean released;
    private volatile boolean open;
    private volatile boolean frozen;

    public UnitGate(InstanceName instance, Children children, Path data) {
        this.instance = instance;
        this.children = children;
        this.systemctl = new Systemctl(children, data);
        this.gate = LeaseGate.of(instance);
        this.files = new GateFiles(gate);
        this.list = data.resolve(DIRECTORY).resolve(instance.value());
    }

    /** Returns the file with the content of a cron job, whether that is protected or not. */
    public static Path cronContent(String job) {
        Path file = Path.of(job);
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        || !Files.exists(GateFiles.kept(file))
                ? file
                : GateFiles.kept(file);
    }

    /**
     * Returns whether the guard knows the unit's control group until {@link #close}. Does not
     * block.
     */
    boolean holds(String unit) {
        return held.contains(unit);
    }

    /** Names the units and jobs, before any of them is started. Does not block. */
    public void configure(InstanceConfiguration instance) {
        configured =
                Stream.concat(instance.units().stream(), instance.jobs().stream())
                        .filter(name -> name.startsWith("/") || LeaseGate.systemdRuns())
                        .toList();
    }

    /**
     * Returns whether a unit that is about to start has its gate; it may have been added a moment
     * ago.
     */
    boolean prepare(String unit) throws InterruptedException {
        if (configured.contains(unit) && !(holds(unit) && gate.populated())) {
            tryUpdate();
        }
        return holds(unit);
    }

    /** Adds, repairs and removes gates. It starts no process if all is in place. */
    public synchronized void update() throws IOException, InterruptedException {
        if (released) {
            return;
        }
        List<String> wanted = configured;
        if (open && !wanted.isEmpty() && !frozen && !(registered && gate.populated())) {
            createGate();
        }
        removeOthers(wanted, open);
        for (String name : wanted) {
            if (name.startsWith("/")) {
                files.addCron(Path.of(name));
                if (open && gate.populated()) {
                    files.enableCron(Path.of(name));
                }
            } else {
                add(name);
            }
        }
        reloadDue |= !wanted.isEmpty() && LeaseGate.systemdRuns() && GateFiles.prepareRollback();
        reload();
    }

    private void add(String name) throws IOException, InterruptedException {
        // A node that was killed may have written the file without a reload.
        boolean known = targets.containsKey(name);
        Target target = target(name);
        boolean taking = open && !holds(target.unit());
        if (taking) {
            children.hold(instance, target.group());
            held.add(target.unit());
        }
        reloadDue |=
                ((taking || files.owns(target.unit())) && files.addUnit(target.unit(), name))
                        || !known;
    }

    private Target target(String name) throws IOException, InterruptedException {
        if (!targets.containsKey(name)) {
            SystemdUnit unit = systemctl.show(name, LIMIT);
            if (name.endsWith(".timer")) {
                unit = systemctl.show(unit.timerService(), LIMIT);
            }
            targets.put(name, new Target(unit.name(), unit.controlGroup()));
        }
        return targets.get(name);
    }

    private void removeOthers(List<String> wanted, boolean serving)
            throws IOException, InterruptedException {
        if (listed == null) {
            listed = Files.exists(list) ? Files.readAllLines(list) : List.of();
        }
        for (String name : listed) {
            if (!wanted.contains(name)) {
                remove(name, serving);
            }
        }
        if (!listed.equals(wanted)) {
            GateFiles.write(list, String.join("\n", wanted));
            listed = wanted;
        }
    }

    private void remove(String name, boolean serving) throws IOException, InterruptedException {
        if (name.startsWith("/")) {
            files.removeCron(Path.of(name));
            return;
        }
        Target target = target(name);
        if (files.removeUnit(target.unit()) && !serving) {
            // The other node keeps the application, so this one must not start it at boot.
            systemctl.run(List.of("disable", "--now", name), LIMIT);
        }
        reloadDue = true;
        letGo(target);
        targets.remove(name);
    }

    private void reload() throws IOException, InterruptedException {
        if (reloadDue) {
            CommandResult result = systemctl.run(List.of("daemon-reload"), LIMIT);
            if (!result.succeeded()) {
                throw new PhrasedIOException(
                        "storage.command-failed", "systemctl daemon-reload", result.lastLine());
            }
            reloadDue = false;
        }
    }

    private void createGate() throws IOException, InterruptedException {
        children.hold(instance, gate);
        Files.createDirectories(gate.directory());
        registered = true;
        // Makes the guard look again, in case the lease has just ended.
        children.hold(instance, gate);
    }

    /**
     * Lets them start, under the lease. A gate that cannot be installed is no reason not to serve.
     */
    public synchronized void open() throws InterruptedException {
        open = true;
        frozen = false;
        registered = false;
        tryUpdate();
    }

    private void tryUpdate() throws InterruptedException {
        try {
            update();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot install the gate of " + instance, e);
        }
    }

    /** The guard has removed the gate, which stays away until {@link #open}. Does not block. */
    public void frozen() {
        frozen = true;
    }

    /** Prevents further starts. Does not block. */
    public void shut() {
        if (open) {
            open = false;
            if (gate.populated()) {
                gate.signal();
            }
        }
    }

    /**
     * Stops what still runs: jobs, and units that were started by hand.
     *
     * @param limit for an orderly stop; zero kills at once
     * @return the units that were running
     */
    public synchronized List<String> close(Duration limit)
            throws IOException, InterruptedException {
        open = false;
        if (registered || (listed != null && !listed.isEmpty() && gate.populated())) {
            gate.signal();
            children.guard().ungroup(gate.name());
            registered = false;
        }
        List<Target> running = new ArrayList<>();
        for (Target target : targets.values()) {
            if (target.group().populated() && (holds(target.unit()) || files.owns(target.unit()))) {
                running.add(target);
            }
        }
        List<String> units = running.stream().map(Target::unit).sorted().toList();
        if (!running.isEmpty() && !limit.isZero()) {
            systemctl.run(Stream.concat(Stream.of("stop"), units.stream()).toList(), limit);
        }
        for (Target target : running) {
            if (!target.group().kill(Duration.ofSeconds(1))) {
                throw new PhrasedIOException(
                        "service.unit-alive", target.group().processes(), target.unit());
            }
        }
        targets.values().forEach(this::letGo);
        return units;
    }

    /** As {@link #close}, unless this node has just taken over. */
    public synchronized List<String> stopUnleased() throws IOException, InterruptedException {
        return open || released ? List.of() : close(LIMIT);
    }

    /** Stops the units of a new standby, which would otherwise write into the replicated files. */
    public synchronized void standBy() throws IOException, InterruptedException {
        if (!open) {
            tryUpdate();
            stopUnleased()
                    .forEach(
                            unit ->
                                    LOG.log(
                                            System.Logger.Level.INFO,
                                            "stopped {0}, because this node is the standby",
                                            unit));
        }
    }

    private void letGo(Target target) {
        if (held.remove(target.unit())) {
            children.guard().ungroup(target.group().name());
        }
    }

    /**
     * Hands units and jobs back to the host, for good.
     *
     * @param served false if another node keeps the application; its units are then disabled here
     */
    public synchronized void release(boolean served) throws IOException, InterruptedException {
        released = true;
        removeOthers(List.of(), served);
        reload();
        Files.deleteIfExists(list);
    }
}
