package io.understudy.node.service;

import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.lease.Epoch;
import io.understudy.core.timing.Timers;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.systemd.OwnUnit;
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

    private final ServiceCommands commands;
    private final Timers timers;
    private final String unit;
    private final Systemctl systemctl;
    private final Path mount;
    private final UnitGate gate;
    private volatile boolean worker;
    private volatile Optional<ControlGroup> group = Optional.empty();
    private volatile SystemdUnit seen;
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
        touched = true;
        if (!seen.isOver()) {
            end(timers.stopLimit(), List.of());
        }
        worker = gate.prepare(unit) && seen.isWorker();
        systemctl.forbidRestart(seen, worker, ASK_LIMIT);
        hold(seen.group());
        CommandResult result = systemctl.run(List.of("start", unit), timers.startLimit());
        seen = systemctl.show(unit, ASK_LIMIT);
        hold(seen.group());
        if (result.timedOut()) {
            throw new PhrasedIOException(
                    "service.unit-late", unit, timers.startLimit().toSeconds());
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
        return (seen.isOver() && !isRestarting()) || isHollow()
                ? Optional.of(ending())
                : Optional.empty();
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
        try {
            seen = systemctl.show(unit, limit);
            boolean good = (seen.serves() || isRestarting()) && !isHollow();
            return good ? ProbeResult.GOOD : ProbeResult.bad(ending());
        } catch (IOException e) {
            return ProbeResult.bad(Phrase.cause(e));
        }
    }

    @Override
    public void stop(Epoch asOf, Duration limit) throws IOException, InterruptedException {
        if (!touched) {
            return;
        }
        if (limit.isZero()) {
            kill();
        }
        // Units that would start it again have to stop with it.
        end(limit.isZero() ? ASK_LIMIT : limit, seen.triggers());
        touched = false;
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
        CommandResult result = systemctl.run(command, limit);
        if (!result.succeeded()) {
            systemctl.run(List.of("kill", "--signal=SIGKILL", unit), ASK_LIMIT);
        }
        if (group.isPresent() && !group.get().kill(KILL_LIMIT)) {
            throw new PhrasedIOException("service.unit-alive", group.get().processes(), unit);
        }
        seen = systemctl.show(unit, ASK_LIMIT);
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

    /** As systemd accounts for the unit, where it does; as old as the last look. */
    @Override
    public Optional<Counted> counted() {
        SystemdUnit now = seen;
        try {
            return Optional.of(
                    new Counted(
                            Long.parseLong(now.get("CPUUsageNSec")),
                            Long.parseLong(now.get("MemoryCurrent"))));
        } catch (NumberFormatException notSet) {
            // "[not set]", or 2^64-1 of older versions.
            return Optional.empty();
        }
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
}
