package io.understudy.node.service;

import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.lease.Epoch;
import io.understudy.core.timing.Timers;
import io.understudy.host.process.ControlGroup;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A resource agent, run as it is. What it starts lives in a control group that the guard knows, so
 * that daemons end with the lease. An agent is believed when it says that something does not run
 * only after the control group is empty, and never when it says nothing.
 */
final class OcfBody implements ServiceBody {

    private static final System.Logger LOG = System.getLogger(OcfBody.class.getName());
    private static final Duration METADATA_LIMIT = Duration.ofSeconds(5);
    private static final Duration CLEAN_LIMIT = Duration.ofSeconds(3);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(1);

    /** A monitor action is a whole shell script: not as often as a probe of our own. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final ServiceConfiguration service;
    private final ServiceCommands commands;
    private final Timers timers;
    private final OcfAgent agent;
    private final ControlGroup group;
    private volatile boolean touched;
    private volatile boolean daemons;
    private volatile OcfMetadata metadata = OcfMetadata.UNKNOWN;

    OcfBody(
            ServiceConfiguration service,
            ServiceCommands commands,
            Timers timers,
            OcfAgent agent,
            ControlGroup group) {
        this.service = service;
        this.commands = commands;
        this.timers = timers;
        this.agent = agent;
        this.group = group;
    }

    @Override
    public void start(Epoch asOf) throws IOException, InterruptedException {
        agent.require();
        metadata = commands.metadata(agent, METADATA_LIMIT);
        List<Phrase> wrong = metadata.problems(agent.name(), service.parameters());
        if (!wrong.isEmpty()) {
            throw new PhrasedIOException(wrong.get(0));
        }
        Optional<Phrase> refused =
                commands.validate(service, agent, metadata, asOf, timers.startLimit());
        if (refused.isPresent()) {
            throw new PhrasedIOException(refused.get());
        }
        group.make();
        commands.hold(group);
        clearOutside(asOf);
        touched = true;
        daemons = false;
        Duration limit = shorter(metadata.timeout("start"), timers.startLimit());
        CommandResult result = act(asOf, "start", limit, true);
        if (!result.succeeded()) {
            throw new PhrasedIOException(said("start", result, limit));
        }
        daemons = group.populated();
    }

    /** What runs already was not started by us and would outlive the lease. */
    private void clearOutside(Epoch asOf) throws IOException, InterruptedException {
        Duration limit = shorter(metadata.timeout("monitor"), timers.startLimit());
        CommandResult found = act(asOf, "monitor", limit, false);
        if (OcfCode.NOT_RUNNING.is(found)) {
            group.kill(KILL_LIMIT);
            return;
        }
        if (OcfCode.refuses(found)) {
            throw new PhrasedIOException(said("monitor", found, limit));
        }
        if (found.succeeded() && !group.populated()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "service ''{0}'' was already running outside Understudy; it is stopped"
                            + " and started under the lease; do not start it at boot",
                    service.name());
        }
        end(asOf, timers.stopLimit());
    }

    @Override
    public Optional<Phrase> ended() {
        if (!touched) {
            return Optional.of(Phrase.of("service.not-started"));
        }
        return daemons && !group.populated()
                ? Optional.of(Phrase.of("service.processes-gone"))
                : Optional.empty();
    }

    @Override
    public ProbeResult look(Epoch asOf, Duration limit) throws InterruptedException {
        Duration own = metadata.timeout("monitor");
        Duration every = service.interval().orElse(INTERVAL);
        try {
            CommandResult result = act(asOf, "monitor", own, false, every);
            daemons |= result.succeeded() && group.populated();
            return result.succeeded()
                    ? ProbeResult.GOOD
                    : ProbeResult.bad(said("monitor", result, own));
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
            group.kill(KILL_LIMIT);
        }
        end(asOf, limit.isZero() ? CLEAN_LIMIT : limit);
        touched = false;
        daemons = false;
        commands.letGo(group);
        group.remove();
    }

    private void end(Epoch asOf, Duration limit) throws IOException, InterruptedException {
        Duration own = shorter(metadata.timeout("stop"), limit);
        CommandResult result = act(asOf, "stop", own, false);
        if (group.populated()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "service ''{0}'': {1}; its processes are killed",
                    service.name(),
                    result.succeeded()
                            ? "the agent reports stopped, but processes are still running"
                            : said("stop", result, own));
            if (!group.kill(KILL_LIMIT)) {
                throw new PhrasedIOException(
                        "service.processes-alive", group.processes(), service.name());
            }
        }
        if (result.succeeded()) {
            return;
        }
        Duration look = shorter(metadata.timeout("monitor"), CLEAN_LIMIT);
        CommandResult after = act(asOf, "monitor", look, false);
        if (!OcfCode.NOT_RUNNING.is(after)) {
            throw new PhrasedIOException(
                    "service.not-stopped",
                    service.name(),
                    said("stop", result, own),
                    said("monitor", after, look));
        }
    }

    @Override
    public void kill() throws InterruptedException {
        if (touched) {
            group.kill(KILL_LIMIT);
        }
    }

    @Override
    public List<Long> processes() {
        return group.processes();
    }

    @Override
    public Optional<Duration> interval() {
        return Optional.of(INTERVAL);
    }

    private CommandResult act(Epoch asOf, String action, Duration limit, boolean inside)
            throws IOException, InterruptedException {
        return act(asOf, action, limit, inside, Duration.ZERO);
    }

    private CommandResult act(
            Epoch asOf, String action, Duration limit, boolean inside, Duration every)
            throws IOException, InterruptedException {
        List<String> command = List.of(agent.file().toString(), action);
        CommandResult result =
                commands.runLogged(
                        service,
                        command,
                        inside ? Optional.of(group) : Optional.empty(),
                        agent.environment(
                                service, commands.resource(service), action, limit, every),
                        asOf,
                        limit);
        if (result.timedOut() && inside) {
            group.kill(KILL_LIMIT);
        }
        return result;
    }

    private Phrase said(String action, CommandResult result, Duration limit) {
        return OcfCode.said(agent, action, result, limit);
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }
}
