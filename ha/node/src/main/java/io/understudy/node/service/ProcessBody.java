package io.understudy.node.service;

import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.lease.Epoch;
import io.understudy.core.service.ServiceEnd;
import io.understudy.host.process.Child;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A process in the foreground, child of this node. */
final class ProcessBody implements ServiceBody {

    private static final Duration VISIT = Duration.ofSeconds(30);
    private static final System.Logger LOG = System.getLogger(ProcessBody.class.getName());
    private static final Duration LEFT_LIMIT = Duration.ofSeconds(1);
    private static final Duration SETTLE = Duration.ofMillis(100);

    private final ServiceConfiguration service;
    private final ServiceCommands commands;
    private volatile Optional<Child> child = Optional.empty();
    private volatile Runnable told = () -> {};

    ProcessBody(ServiceConfiguration service, ServiceCommands commands) {
        this.service = service;
        this.commands = commands;
    }

    @Override
    public void start(Epoch asOf) throws IOException, InterruptedException {
        kill();
        child = Optional.empty();
        Child started = commands.start(service, asOf);
        child = Optional.of(started);
        started.over().whenComplete((nothing, error) -> told.run());
    }

    @Override
    public boolean tellEnd(Runnable listener) {
        told = listener;
        return true;
    }

    @Override
    public Optional<Phrase> ended() {
        Optional<Child> now = child;
        if (now.isEmpty()) {
            return Optional.of(Phrase.of("heard.process-gone"));
        }
        return now.filter(Child::isOver).map(ProcessBody::ending);
    }

    /** One that ends well has often only started the service: the mend is said with it. */
    private static Phrase ending(Child ended) {
        Phrase status = ServiceEnd.said(ended.exitStatus());
        if (!ended.leftBehind().isEmpty()) {
            return Phrase.of("heard.background", status);
        }
        return ended.exitStatus() == 0 ? Phrase.of("heard.foreground", status) : status;
    }

    @Override
    public boolean hasEnded() {
        Optional<Child> now = child;
        return now.isEmpty() || now.get().isOver();
    }

    @Override
    public boolean startsInVain() {
        return child.filter(Child::isOver).filter(ProcessBody::wentAway).isPresent();
    }

    /** Said that all went well, and goes on where nobody looks after it. */
    private static boolean wentAway(Child ended) {
        return ended.exitStatus() == 0 && !ended.leftBehind().isEmpty();
    }

    @Override
    public void stop(Epoch asOf, Duration limit) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        Optional<Child> now = child;
        if (now.isPresent() && now.get().isAlive()) {
            if (!left(deadline).isZero()) {
                commands.askToStop(service, now.get(), asOf, left(deadline));
            }
            now.get().end(left(deadline));
            if (now.get().isDoomed()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "service ''{0}'' (process {1}) is killed and hangs in the kernel;"
                                + " check the disks that it uses",
                        service.name(),
                        Long.toString(now.get().pid()));
            } else if (now.get().isAlive()) {
                throw new PhrasedIOException(
                        "service.process-alive", service.name(), now.get().pid());
            }
        }
        if (now.isPresent()) {
            endLeftBehind(now.get());
        }
        child = Optional.empty();
        commands.endStop(service);
    }

    /** Also of one that ended by itself a moment ago. */
    private void endLeftBehind(Child ended) throws IOException, InterruptedException {
        if (!ended.enclosure().kill(LEFT_LIMIT)) {
            throw new PhrasedIOException(
                    "service.children-alive", ended.enclosure().processes(), service.name());
        }
    }

    private static Duration left(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    @Override
    public void kill() throws InterruptedException {
        Optional<Child> now = child;
        if (now.isPresent()) {
            now.get().kill();
        }
    }

    @Override
    public List<Long> processes() {
        return child.filter(c -> !c.hasEnded()).map(Child::pid).stream().toList();
    }

    /** Its end is noticed at once; one that is asked nothing else is visited for its log only. */
    @Override
    public Optional<Duration> interval() {
        return service.probe() instanceof Probe.Alive ? Optional.of(VISIT) : Optional.empty();
    }

    @Override
    public Duration settle() {
        return SETTLE;
    }
}
