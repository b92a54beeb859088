package io.understudy.host.child;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.host.process.Child;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Enclosure;
import io.understudy.host.process.EnclosureMaker;
import io.understudy.host.process.Helper;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTree;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts this node's children so that none can be forgotten: each is told to the guard and written
 * down under {@code DATA/run} right after its start, and what a former life of this node left
 * running under the same key is ended first. What is started for an instance lives in an {@link
 * Enclosure} that the guard knows: so it ends with its purpose, also where it has gone into the
 * background and its parent is gone.
 */
public final class Children {

    private static final System.Logger LOG = System.getLogger(Children.class.getName());

    private static final Duration LEFT_LIMIT = Duration.ofSeconds(1);

    /** As long as the node's systemd unit waits for a guard that hangs. */
    private static final Duration GUARD_LIMIT = Duration.ofSeconds(10);

    private final ChildRecords records;
    private final Spawner spawner;
    private final GuardLink guard;
    private final EnclosureMaker enclosures;
    private final Map<String, EnclosureUse> uses = new ConcurrentHashMap<>();
    private final Map<Child, EnclosureUse> homes = new ConcurrentHashMap<>();

    /**
     * Does nothing yet.
     *
     * @param run the directory {@code DATA/run}
     * @param guard is told; {@link GuardLink#none()} to run without one
     * @param enclosures holds together what is started for an instance
     */
    public Children(Path run, Spawner spawner, GuardLink guard, EnclosureMaker enclosures) {
        this.records = new ChildRecords(run.resolve("children"));
        this.spawner = spawner;
        this.guard = guard;
        this.enclosures = enclosures;
    }

    /**
     * Returns those of a node, with control groups where it may make them.
     *
     * @throws InterruptedIOException if the thread is interrupted while that is tried out
     */
    public static Children of(NodeName node, Path data, Spawner spawner, GuardLink guard)
            throws InterruptedIOException {
        return new Children(data.resolve("run"), spawner, guard, EnclosureMaker.of(node, data));
    }

    /** Returns whether the guard can freeze what is started here. */
    public boolean canFreeze() {
        return enclosures.canFreeze();
    }

    /** Returns the line to the guard. */
    public GuardLink guard() {
        return guard;
    }

    /**
     * Starts a child.
     *
     * @param key names its purpose, unique in its instance, the same in every life of this node,
     *     for example {@code service.web}
     * @throws IOException if it cannot be started, or a guard is required and lost: then nothing
     *     runs on return
     */
    public Child start(InstanceName instance, String key, Launch launch, ChildKind kind)
            throws IOException, InterruptedException {
        awaitGuard(instance, Phrase.of("host.not-started", launch.name()));
        endLeftover(instance, key);
        EnclosureUse use = use(instance, key);
        Child child;
        synchronized (use) {
            use.prepare(enclosures.make(instance, key), kind);
            requireEmpty(instance, key, use.enclosure());
            child = spawner.start(launch, use.enclosure());
            use.houses(child);
            homes.put(child, use);
        }
        try {
            records.write(instance, key, child.identity());
            guard.child(instance, child.identity(), kind);
            requireGuard(Phrase.of("host.not-started", launch.name()));
        } catch (IOException e) {
            child.kill();
            throw e;
        }
        child.ended()
                .whenComplete(
                        (status, problem) -> {
                            clear(use, child);
                            guard.gone(child.identity());
                            records.remove(instance, key, child.identity());
                        });
        return child;
    }

    private EnclosureUse use(InstanceName instance, String key) {
        return uses.computeIfAbsent(instance + "~" + key, k -> new EnclosureUse(instance, guard));
    }

    private static void requireEmpty(InstanceName instance, String key, Enclosure enclosure)
            throws IOException, InterruptedException {
        List<Long> left = enclosure.processes();
        if (!left.isEmpty()) {
            enclosure.kill(LEFT_LIMIT);
            left = enclosure.processes();
        }
        if (!left.isEmpty()) {
            throw new PhrasedIOException("host.leftovers-alive", left, key, instance);
        }
    }

    /** Ends what a child left in the background, unless its successor has done so. */
    private void clear(EnclosureUse use, Child child) {
        homes.remove(child);
        List<Long> left = child.lookBehind();
        synchronized (use) {
            if (!use.isOf(child)) {
                return;
            }
            if (!left.isEmpty()) {
                // Of one that was killed others stay behind as a matter of course.
                boolean byItself = child.exitStatus() == 0;
                LOG.log(
                        byItself ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                        "{0} has ended and left processes {1} in the background; they are ended",
                        child,
                        left);
            }
            try {
                if (left.isEmpty() || use.enclosure().kill(LEFT_LIMIT)) {
                    use.vacate();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Runs a short command for an instance; its limit ends it. What it leaves in the background is
     * ended after it, as soon as no other command of the same key runs.
     *
     * @param key names its purpose, as for {@link #start}; no child has the same
     * @param kind with what it dies at the latest
     * @see Spawner#run(Launch, Enclosure, String, Duration)
     */
    public CommandResult run(
            InstanceName instance, String key, ChildKind kind, Launch launch, Duration limit)
            throws IOException, InterruptedException {
        EnclosureUse use = use(instance, key);
        try {
            return spawner.run(launch, enclose(use, key, kind, launch), "", limit);
        } finally {
            synchronized (use) {
                List<Long> left = use.commandEnds() ? use.enclosure().staying() : List.of();
                if (!left.isEmpty()) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "''{0}'' has ended and left processes {1} in the background; they are"
                                    + " ended",
                            launch.name(),
                            left);
                    use.end();
                }
            }
        }
    }

    /**
     * Runs a short command for an instance; its limit ends it, with all that it started. What it
     * leaves in the background otherwise goes on until {@link #endKept}, or the end of the lease.
     */
    public CommandResult runAndKeep(
            InstanceName instance, String key, Launch launch, Duration limit)
            throws IOException, InterruptedException {
        EnclosureUse use = use(instance, key);
        boolean ended = false;
        try {
            Enclosure enclosure = enclose(use, key, ChildKind.LEASED, launch);
            CommandResult result = spawner.runAndKeep(launch, enclosure, limit);
            ended = !result.timedOut();
            return result;
        } finally {
            synchronized (use) {
                use.commandEnds();
                if (!ended) {
                    use.enclosure().signal();
                }
            }
        }
    }

    private Enclosure enclose(EnclosureUse use, String key, ChildKind kind, Launch launch)
            throws IOException, InterruptedException {
        synchronized (use) {
            use.commandBegins();
            use.prepare(enclosures.make(use.instance(), key), kind);
        }
        if (kind == ChildKind.LEASED && guard.guarded()) {
            awaitGuard(use.instance(), Phrase.of("host.not-started", launch.name()));
        }
        return use.enclosure();
    }

    /**
     * Ends what commands of an instance that die with its lease left in the background, and those
     * that still run; returns at once.
     */
    public void endKept(InstanceName instance) {
        for (EnclosureUse use : uses.values()) {
            if (use.instance().equals(instance) && use.isKept()) {
                use.enclosure().signal();
            }
        }
    }

    /** Runs a short command where what it starts is to live on, which the guard holds already. */
    public CommandResult runIn(Enclosure held, Launch launch, Duration limit)
            throws IOException, InterruptedException {
        return spawner.runAndKeep(launch, held, limit);
    }

    /** Ends what commands of one key left in the background; returns at once. */
    public void endKept(InstanceName instance, String key) {
        EnclosureUse use = uses.get(instance + "~" + key);
        if (use != null) {
            use.enclosure().signal();
        }
    }

    /**
     * Runs a short command for no instance; it is neither guarded nor written down, as its limit
     * ends it.
     *
     * @see Spawner#run(Launch, String, Duration)
     */
    public CommandResult run(Launch launch, String input, Duration limit)
            throws IOException, InterruptedException {
        return spawner.run(launch, input, limit);
    }

    /**
     * Starts a program that is given lines; it is neither guarded nor written down, and ends with
     * this node.
     *
     * @see Spawner#help(Launch)
     */
    public Helper help(Launch launch) throws IOException, InterruptedException {
        return spawner.help(launch);
    }

    /**
     * Starts a program that streams data; it is not guarded, and ends with this node.
     *
     * @see Spawner#pipe(Launch)
     */
    public Process pipe(Launch launch) throws IOException, InterruptedException {
        return spawner.pipe(launch);
    }

    /**
     * Has the guard hold whatever lives in {@code group} to the instance's lease.
     *
     * @throws IOException if a guard is required and lost: then nothing may be started in it
     */
    public void hold(InstanceName instance, Enclosure group)
            throws IOException, InterruptedException {
        awaitGuard(instance, Phrase.of("host.nothing-started", group.name()));
        guard.group(instance, group.name(), ChildKind.LEASED);
    }

    /** Tells the guard that a child's kind has changed. */
    public void kind(Child child, ChildKind kind) {
        guard.kind(child.identity(), kind);
        EnclosureUse home = homes.get(child);
        if (home != null) {
            synchronized (home) {
                if (home.isOf(child)) {
                    home.prepare(home.enclosure(), kind);
                }
            }
        }
    }

    /**
     * Ends what a former life of this node left running under {@code key}.
     *
     * @throws IOException if it cannot be ended
     */
    public void endLeftover(InstanceName instance, String key)
            throws IOException, InterruptedException {
        Optional<ProcessId> left = records.read(instance, key);
        if (left.isEmpty() || !left.get().isAlive()) {
            return;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "process {0} of an earlier run of this node ({1} of instance {2}) still"
                        + " runs and is ended",
                Long.toString(left.get().pid()),
                key,
                instance);
        if (!ProcessTree.kill(left.get())) {
            throw new PhrasedIOException("host.leftover-alive", left.get().pid(), key, instance);
        }
    }

    /** Returns when the guard knows the instance's present tenure; usually at once. */
    private void awaitGuard(InstanceName instance, Phrase without)
            throws IOException, InterruptedException {
        Optional<GuardedLeases> leases = guard.leases();
        boolean caughtUp = leases.isEmpty() || leases.get().awaitCaughtUp(instance, GUARD_LIMIT);
        requireGuard(without);
        if (!caughtUp) {
            throw new PhrasedIOException("host.guard-late", without, GUARD_LIMIT.toSeconds());
        }
    }

    private void requireGuard(Phrase without) throws IOException {
        if (guard.required() && !guard.guarded()) {
            throw new PhrasedIOException("host.guard-lost", without);
        }
    }
}
