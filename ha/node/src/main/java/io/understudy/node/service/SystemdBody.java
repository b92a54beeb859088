package io.understudy.node.service;

import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.lease.Epoch;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Timers;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.systemd.OwnUnit;
import io.understudy.host.systemd.SlowStops;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A unit that systemd runs. Its control group is known to the guard before the unit is started, so
 * that it ends with the lease; that systemd would start it again after that is forbidden to it for
 * the time being by a runtime setting.
 */
final class SystemdBody implements ServiceBody {

    private static final Duration ASK_LIMIT = Duration.ofSeconds(5);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(1);

    /** While its process and its invocation stay the same, systemd is asked only so often. */
    private static final Duration ASK_EVERY = Duration.ofMinutes(1);

    /** systemd enforces a unit's limit itself, and then needs a moment to report that. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(5);

    private final ServiceCommands commands;
    private final Timers timers;
    private final String unit;
    private final Systemctl systemctl;
    private final Path mount;
    private final UnitGate gate;
    private volatile boolean worker;
    private volatile Optional<ControlGroup> group = Optional.empty();
    private volatile SystemdUnit seen;
    private volatile UnitRun run = UnitRun.NONE;
    private volatile long askedAt;
    private volatile boolean stoppedByOperator;
    private volatile Optional<Phrase> killed = Optional.empty();
    private volatile boolean touched;
    private volatile boolean delaysShutdown;

    SystemdBody(
            ServiceConfiguration service,
            ServiceCommands commands,
            Timers timers,
            Systemctl systemctl,
            Path mount,
            UnitGate gate) {
        this.gate = gate;
        this.commands = commands;
        this.timers = timers;
        this.unit = service.runBy().orElseThrow();
        this.seen = new SystemdUnit(unit, Map.of());
        this.systemctl = systemctl;
        this.mount = mount;
    }

    @Override
    public void start(Epoch asOf) throws IOException, InterruptedException {
        systemctl.requireRunning(ASK_LIMIT);
        seen = systemctl.show(unit, ASK_LIMIT);
        Optional<Phrase> unfit = seen.unfit();
        if (unfit.isPresent()) {
            throw new PhrasedIOException(unfit.get());
        }
        boolean first = !touched;
        touched = true;
        stoppedByOperator = false;
        if (!seen.isOver()) {
            // A unit that the host has started may have to save its data; one of ours has failed.
            end(
                    first ? longer(timers.stopLimit(), stopLimit()) : timers.stopLimit(),
                    seen.triggers());
        }
        worker = gate.prepare(seen) && seen.isWorker();
        systemctl.forbidRestart(seen, worker, ASK_LIMIT);
        hold(seen.group());
        Duration limit = longer(timers.startLimit(), seen.startLimit().plus(REPORT_TIME));
        CommandResult result = systemctl.run(List.of("start", unit), limit);
        ask(ASK_LIMIT);
        hold(seen.group());
        if (result.timedOut()) {
            throw new PhrasedIOException("service.unit-late", unit, limit.toSeconds());
        }
        if (!result.succeeded()) {
            throw new PhrasedIOException("service.unit-cannot-start", unit, result.lastLine());
        }
        if (isHollow()) {
            end(timers.stopLimit(), seen.triggers());
            throw new PhrasedIOException(seen.hollow());
        }
        if (!delaysShutdown) {
            delaysShutdown = systemctl.delayShutdown(unit, ASK_LIMIT);
        }
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private void ask(Duration limit) throws IOException, InterruptedException {
        seen = systemctl.show(unit, limit);
        run = UnitRun.of(seen);
        askedAt = System.nanoTime();
    }

    /**
     * A unit that has exited and yet counts as active may have left its server in its control
     * group.
     */
    private boolean isHollow() {
        return seen.hasExited() && !group.map(ControlGroup::populated).orElse(false);
    }

    private void hold(String path) throws IOException, InterruptedException {
        ControlGroup now = new ControlGroup(mount.resolve(path.replaceFirst("^/+", "")));
        if (!group.equals(Optional.of(now))) {
            group = Optional.of(now);
            commands.hold(now);
        }
    }

    @Override
    public Optional<Phrase> ended() {
        if (!touched) {
            return Optional.of(Phrase.of("service.not-started"));
        }
        return !stoppedByOperator && ((seen.isOver() && !isRestarting()) || isHollow())
                ? Optional.of(ending())
                : Optional.empty();
    }

    /** Its end is known only from a look, after which the runner asks anyway. */
    @Override
    public boolean tellEnd(Runnable told) {
        return true;
    }

    /** Returns whether systemd is between two runs of a worker. */
    private boolean isRestarting() {
        return worker && (!seen.isOver() || !seen.get("Job").isEmpty());
    }

    private Phrase ending() {
        return isHollow() ? Phrase.of("service.unit-empty", unit) : seen.word();
    }

    @Override
    public ProbeResult look(Epoch asOf, Duration limit) throws InterruptedException {
        boolean unchanged =
                !stoppedByOperator
                        && System.nanoTime() - askedAt < ASK_EVERY.toNanos()
                        && run.goesOn()
                        && group.filter(ControlGroup::populated).isPresent();
        return unchanged ? ProbeResult.GOOD : lookClosely(limit);
    }

    @Override
    public ProbeResult lookClosely(Duration limit) throws InterruptedException {
        try {
            SystemdUnit now = systemctl.show(unit, limit);
            // Before the new state is visible, so that the unit never seems to have ended.
            stoppedByOperator = isAdministered(now, limit);
            seen = now;
            run = UnitRun.of(now);
            askedAt = System.nanoTime();
        } catch (IOException e) {
            if (!stoppedByOperator) {
                return ProbeResult.bad(Phrase.cause(e));
            }
        }
        if (stoppedByOperator) {
            return ProbeResult.of(
                    ProbeResult.Outcome.STOPPED, Phrase.of("service.unit-stopped", unit));
        }
        if (run.isSuspended()) {
            return ProbeResult.bad(Phrase.of("service.unit-suspended", unit));
        }
        return (seen.serves() || isRestarting()) && !isHollow()
                ? ProbeResult.GOOD
                : ProbeResult.bad(ending());
    }

    /** Returns whether somebody has systemd stop or restart the unit, or has just done so. */
    private boolean isAdministered(SystemdUnit now, Duration limit)
            throws IOException, InterruptedException {
        if (now.serves()) {
            // Reported once, so that a restart between two looks gets the time of a start.
            return !worker
                    && !stoppedByOperator
                    && !now.get("InvocationID").equals(seen.get("InvocationID"));
        }
        boolean hasJob = !now.get("Job").isEmpty();
        boolean requested =
                gate.wasStoppedOnRequest(unit) || (hasJob && (!worker || stoppedByOperator));
        for (String needed : requested ? now.list("BindsTo") : List.<String>of()) {
            // systemd itself stops a unit when one that it is bound to fails.
            if (!systemctl.show(needed, limit).serves() && !gate.wasStoppedOnRequest(needed)) {
                return false;
            }
        }
        return requested;
    }

    @Override
    public Duration stopLimit() {
        return seen.stopLimit().isZero() ? Duration.ZERO : seen.stopLimit().plus(REPORT_TIME);
    }

    @Override
    public Optional<Phrase> killedAtStop() {
        return killed;
    }

    @Override
    public void stop(Epoch asOf, Duration limit) throws IOException, InterruptedException {
        killed = Optional.empty();
        if (!touched) {
            return;
        }
        if (limit.isZero()) {
            kill();
        }
        // Units that would start it again have to stop with it.
        end(limit.isZero() ? ASK_LIMIT : limit, seen.triggers());
        touched = false;
        stoppedByOperator = false;
        group.filter(any -> !gate.holds(unit)).ifPresent(commands::letGo);
        group = Optional.empty();
        systemctl.allowRestart(unit);
        if (delaysShutdown) {
            delaysShutdown = false;
            systemctl.releaseShutdown(unit, ASK_LIMIT);
        }
    }

    private void end(Duration limit, List<String> triggers)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("stop", unit));
        command.addAll(triggers);
        if (delaysShutdown && OwnUnit.isHostShuttingDown()) {
            command.add("--job-mode=ignore-dependencies");
        }
        boolean running = !seen.isOver();
        CommandResult result;
        SlowStops.set(unit, limit.compareTo(timers.stopLimit()) > 0 ? limit : Duration.ZERO);
        try {
            result = systemctl.run(command, limit);
        } finally {
            SlowStops.set(unit, Duration.ZERO);
        }
        if (!result.succeeded()) {
            systemctl.run(List.of("kill", "--signal=SIGKILL", unit), ASK_LIMIT);
        }
        if (group.isPresent() && !group.get().kill(KILL_LIMIT)) {
            throw new PhrasedIOException("service.unit-alive", group.get().processes(), unit);
        }
        ask(ASK_LIMIT);
        if (!result.succeeded() && !seen.isOver()) {
            // The unit's commands for the time after a stop are still running.
            systemctl.run(command, ASK_LIMIT);
            ask(ASK_LIMIT);
        }
        if (running && (!result.succeeded() || seen.get("Result").equals("timeout"))) {
            killed =
                    Optional.of(
                            Phrase.of(
                                    "service.unit-killed",
                                    unit,
                                    DurationText.format(
                                            result.timedOut() ? limit : seen.stopLimit())));
        }
        if (!seen.isOver()) {
            throw new PhrasedIOException("service.unit-not-stopped", unit, seen.get("ActiveState"));
        }
    }

    @Override
    public void kill() throws InterruptedException {
        Optional<ControlGroup> now = group;
        if (now.isPresent()) {
            now.get().kill(KILL_LIMIT);
        }
    }

    @Override
    public boolean canFreeze() {
        return !seen.hasWatchdog();
    }

    @Override
    public Optional<Counted> counted() {
        return group.flatMap(
                own ->
                        own.number("cpu.stat", "usage_usec ")
                                .flatMap(
                                        micros ->
                                                own.number("memory.current", "")
                                                        .map(
                                                                bytes ->
                                                                        new Counted(
                                                                                micros * 1_000,
                                                                                bytes))));
    }

    @Override
    public List<Long> processes() {
        List<Long> all = new ArrayList<>();
        String main = seen.get("MainPID");
        if (!main.equals("0") && !main.isEmpty()) {
            all.add(Long.parseLong(main));
        }
        group.ifPresent(
                g -> g.processes().stream().filter(p -> !all.contains(p)).forEach(all::add));
        return all;
    }

    @Override
    public Optional<Long> mainProcess() {
        String main = seen.get("MainPID");
        return main.equals("0") || main.isEmpty()
                ? ServiceBody.super.mainProcess()
                : Optional.of(Long.parseLong(main));
    }
}
