package io.understudy.node.service;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.DurationText;
import io.understudy.host.child.Children;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.process.LeaseGate;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
    private static final String CRON = "cron";
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private static final Duration LONGEST_STOP = Duration.ofHours(1);

    /** Disabling a unit reloads systemd, which takes long on a busy host. */
    private static final Duration DISABLE_LIMIT = Duration.ofSeconds(90);

    /**
     * The service that a configured unit or job runs.
     *
     * @param triggers the sockets, paths and timers that follow it; not a timer that is a job
     */
    private record Target(String unit, ControlGroup group, String user, Set<String> triggers) {}

    private final InstanceName instance;
    private final Children children;
    private final Systemctl systemctl;
    private final LeaseGate gate;
    private final GateFiles files;
    private final CronGate cron;
    private final Path list;
    private final Map<String, Target> targets = new ConcurrentHashMap<>();
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private volatile List<String> configured = List.of();
    private List<String> listed;
    private boolean reloadDue;
    private boolean registered;
    private boolean rollbackPrepared;

    /** The sockets and path units that are to be started. */
    private final Set<String> due = new TreeSet<>();

    /** Whether nothing of the instance listens or waits for a restart on this standby. */
    private boolean quiet;

    private boolean released;
    private volatile boolean open;
    private volatile boolean frozen;

    public UnitGate(InstanceName instance, NodeName node, Children children, Path data) {
        this.instance = instance;
        this.children = children;
        this.systemctl = new Systemctl(children, data);
        this.gate = LeaseGate.of(instance);
        this.files = new GateFiles(gate);
        this.cron = new CronGate(gate, ControlGroup.ofService(node, data, instance + "~cron~jobs"));
        this.list = data.resolve(DIRECTORY).resolve(instance.value());
    }

    /**
     * Returns the control groups of the units and jobs, by name, while this node serves. Does not
     * block.
     */
    public Map<String, ControlGroup> groups() {
        Map<String, ControlGroup> groups = new TreeMap<>();
        targets.values().stream()
                .filter(one -> holds(one.unit()))
                .forEach(one -> groups.put(one.unit(), one.group()));
        if (holds(CRON)) {
            groups.put(CRON, cron.group());
        }
        return groups;
    }

    /** Returns the unit or job to which a control group belongs. Does not block. */
    public Optional<String> unitIn(Path group) {
        for (Target target : targets.values()) {
            if (group.startsWith(target.group().directory())) {
                return Optional.of(target.unit());
            }
        }
        return Optional.of(CRON).filter(any -> group.startsWith(cron.group().directory()));
    }

    /** Returns the units that run under an account of their own, by its name. Does not block. */
    public Map<String, String> users() {
        Map<String, String> users = new TreeMap<>();
        targets.values().stream()
                .filter(one -> !one.user().isEmpty())
                .forEach(one -> users.put(one.user(), one.unit()));
        return users;
    }

    /** See {@link GateFiles#wasStoppedOnRequest}. Does not block. */
    boolean wasStoppedOnRequest(String unit) {
        return files.wasStoppedOnRequest(unit);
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
    boolean prepare(SystemdUnit unit) throws InterruptedException {
        String name = unit.name();
        if (configured.contains(name)) {
            Target known = targets.get(name);
            if (known != null
                    && unit.triggers().stream()
                            .anyMatch(
                                    one ->
                                            !known.triggers().contains(one)
                                                    && !configured.contains(one))) {
                reread(name);
            } else if (!(holds(name) && gate.populated())) {
                tryUpdate();
            }
        }
        return holds(name);
    }

    private synchronized void reread(String name) throws InterruptedException {
        try {
            targets.put(name, read(name));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot read the triggers of " + name, e);
        }
        tryUpdate();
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
        Map<String, List<String>> namesByService = new LinkedHashMap<>();
        for (String name : wanted) {
            if (!name.startsWith("/")) {
                // A node that was killed may have written the file without a reload.
                reloadDue |= !targets.containsKey(name);
                namesByService
                        .computeIfAbsent(target(name).unit(), any -> new ArrayList<>())
                        .add(name);
            }
        }
        for (List<String> names : namesByService.values()) {
            add(names);
        }
        if (!rollbackPrepared && !wanted.isEmpty() && LeaseGate.systemdRuns()) {
            reloadDue |= GateFiles.prepareRollback();
            rollbackPrepared = true;
        }
        reload();
        for (Path job : cronJobs()) {
            if (open && !holds(CRON)) {
                children.hold(instance, cron.group());
                held.add(CRON);
            }
            cron.add(job, open && gate.populated());
        }
        startDue();
    }

    private List<Path> cronJobs() {
        return configured.stream().filter(name -> name.startsWith("/")).map(Path::of).toList();
    }

    /** Drops the cron jobs whose package was purged. */
    public synchronized void dropPurgedJobs() throws IOException {
        for (Path job : released ? List.<Path>of() : cronJobs()) {
            cron.dropIfPurged(job);
        }
    }

    /** Gates one service, which the instance has by these names. */
    private void add(List<String> names) throws IOException, InterruptedException {
        Target target = targets.get(names.get(0));
        Set<String> triggers = new TreeSet<>();
        names.forEach(name -> triggers.addAll(targets.get(name).triggers()));
        boolean taking = open && !holds(target.unit());
        if (taking) {
            children.hold(instance, target.group());
            held.add(target.unit());
            if (!names.contains(target.unit())) {
                // Nothing else starts the triggers of a service that runs on demand.
                due.addAll(triggers);
            }
        }
        if (taking || files.owns(target.unit())) {
            reloadDue |= files.addService(target.unit(), names, triggers);
            for (String trigger : triggers) {
                reloadDue |= files.addTrigger(trigger);
            }
        }
    }

    private Target target(String name) throws IOException, InterruptedException {
        if (!targets.containsKey(name)) {
            targets.put(name, read(name));
            quiet = false;
        }
        return targets.get(name);
    }

    private Target read(String name) throws IOException, InterruptedException {
        SystemdUnit unit = systemctl.show(name, LIMIT);
        if (!name.endsWith(".service")) {
            SystemdUnit service = systemctl.show(unit.triggered(), LIMIT);
            return new Target(
                    service.name(),
                    service.controlGroup(),
                    service.get("User"),
                    name.endsWith(".timer") ? Set.of() : Set.of(name));
        }
        Set<String> triggers = new TreeSet<>();
        for (String trigger : unit.triggers()) {
            boolean isJob = trigger.endsWith(".timer") && configured.contains(trigger);
            if (!isJob
                    && (files.triggers(name).contains(trigger)
                            || systemctl.show(trigger, LIMIT).isWanted())) {
                triggers.add(trigger);
            }
        }
        return new Target(name, unit.controlGroup(), unit.get("User"), triggers);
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
            cron.remove(Path.of(name), serving);
            return;
        }
        Target target = target(name);
        if (!files.owns(target.unit())) {
            LOG.log(System.Logger.Level.DEBUG, "{0} belongs to another instance", name);
        } else if (serving) {
            due.addAll(target.triggers());
        } else {
            // The other node keeps the application, so the gate stays until it cannot start here.
            for (String unit :
                    Stream.concat(target.triggers().stream(), Stream.of(name))
                            .distinct()
                            .toList()) {
                disable(unit);
            }
        }
        for (String trigger : target.triggers()) {
            files.removeUnit(trigger);
        }
        files.removeUnit(target.unit());
        reloadDue = true;
        letGo(target.unit(), target.group());
        targets.remove(name);
    }

    private void disable(String name) throws IOException, InterruptedException {
        SystemdUnit unit = systemctl.show(name, LIMIT);
        if (unit.get("LoadState").equals("loaded")) {
            // A generator enables such a unit for the one that it is part of.
            List<String> parents =
                    unit.get("UnitFileState").equals("enabled-runtime")
                            ? unit.list("PartOf")
                            : List.of();
            systemctl.require(
                    "disable",
                    Stream.concat(Stream.of("--now", name), parents.stream()).toList(),
                    DISABLE_LIMIT);
        }
    }

    private void reload() throws IOException, InterruptedException {
        if (reloadDue) {
            systemctl.require("daemon-reload", List.of(), LIMIT);
            reloadDue = false;
        }
    }

    private void startDue() throws IOException, InterruptedException {
        if (!due.isEmpty()) {
            systemctl.require("start", due, LIMIT);
            due.clear();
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
        quiet = false;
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
        due.clear();
        Map<String, ControlGroup> running = new TreeMap<>();
        for (Target target : targets.values()) {
            if (target.group().populated() && (holds(target.unit()) || files.owns(target.unit()))) {
                running.put(target.unit(), target.group());
            }
        }
        if (!running.isEmpty() && !limit.isZero()) {
            stop(running.keySet().stream(), limit);
        }
        if (!cronJobs().isEmpty() && cron.group().populated()) {
            running.put(CRON, cron.group());
        }
        for (Map.Entry<String, ControlGroup> one : running.entrySet()) {
            if (!one.getValue().kill(Duration.ofSeconds(1))) {
                throw new PhrasedIOException(
                        "service.unit-alive", one.getValue().processes(), one.getKey());
            }
        }
        targets.values().forEach(one -> letGo(one.unit(), one.group()));
        letGo(CRON, cron.group());
        return List.copyOf(running.keySet());
    }

    private boolean stop(Stream<String> units, Duration limit)
            throws IOException, InterruptedException {
        return !systemctl
                .run(
                        Stream.concat(
                                        Stream.of("stop"),
                                        units.map(unit -> unit.replace("@.", "@*.")))
                                .toList(),
                        limit)
                .timedOut();
    }

    /**
     * As {@link #close}, unless this node has just taken over. It also stops the triggers, and
     * units that wait for a restart.
     */
    public synchronized List<String> stopUnleased() throws IOException, InterruptedException {
        if (open || released) {
            return List.of();
        }
        List<String> running = close(LIMIT);
        if (!quiet || !running.isEmpty()) {
            Set<String> units = new TreeSet<>();
            for (Target target : targets.values()) {
                if (files.owns(target.unit())) {
                    units.add(target.unit());
                    units.addAll(target.triggers());
                }
            }
            quiet = units.isEmpty() || stop(units.stream(), LIMIT);
        }
        return running;
    }

    /**
     * Stops the units and jobs that the host has started, each within its own limit, so that their
     * data can be moved.
     */
    public synchronized void stopForMove() throws IOException, InterruptedException {
        update();
        List<String> units =
                targets.values().stream()
                        .flatMap(
                                one ->
                                        Stream.concat(
                                                Stream.of(one.unit()), one.triggers().stream()))
                        .distinct()
                        .toList();
        if (!units.isEmpty() && !stop(units.stream(), LONGEST_STOP)) {
            throw new PhrasedIOException(
                    "service.unit-killed",
                    String.join(", ", units),
                    DurationText.format(LONGEST_STOP));
        }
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

    private void letGo(String unit, ControlGroup group) {
        if (held.remove(unit)) {
            children.guard().ungroup(group.name());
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
        cron.group().remove();
        Files.deleteIfExists(list);
        startDue();
    }
}
