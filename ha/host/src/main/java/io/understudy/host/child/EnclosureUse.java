package io.understudy.host.child;

import io.understudy.core.instance.InstanceName;
import io.understudy.host.process.Child;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Enclosure;
import io.understudy.os.process.ProcessId;
import java.util.List;
import java.util.Optional;

/**
 * The processes that run at present for one purpose of an instance, in one enclosure: a child, or
 * commands. Its methods are called by one thread at a time, which holds its monitor.
 */
final class EnclosureUse {

    private final InstanceName instance;
    private final GuardLink guard;
    private volatile Enclosure enclosure = Enclosure.none();
    private volatile Optional<ChildKind> told = Optional.empty();
    private volatile Optional<Child> child = Optional.empty();
    private int commands;
    private List<ProcessId> asked = List.of();
    private long lookedAt;
    private boolean looked;

    EnclosureUse(InstanceName instance, GuardLink guard) {
        this.instance = instance;
        this.guard = guard;
    }

    InstanceName instance() {
        return instance;
    }

    Enclosure enclosure() {
        return enclosure;
    }

    /** The guard knows it before anything lives in it. */
    void prepare(Enclosure now, ChildKind kind) {
        boolean same = now.name().equals(enclosure.name()) && told.equals(Optional.of(kind));
        enclosure = now;
        if (!same) {
            told = Optional.of(kind);
            guard.group(instance, now.name(), kind);
        }
    }

    void houses(Child started) {
        child = Optional.of(started);
    }

    boolean isOf(Child one) {
        return child.equals(Optional.of(one));
    }

    /** The enclosure is empty. */
    void vacate() {
        child = Optional.empty();
        told = Optional.empty();
        guard.ungroup(enclosure.name());
        enclosure.remove();
    }

    void commandBegins() {
        commands++;
    }

    /**
     * A command has ended.
     *
     * @return whether what is in there now was left behind, and it is time to look
     */
    boolean commandEnds() {
        commands--;
        long now = System.nanoTime();
        boolean due = !looked || now - lookedAt >= enclosure.rest().toNanos();
        if (commands > 0 || !due) {
            return false;
        }
        looked = true;
        lookedAt = now;
        return true;
    }

    /**
     * Ends what is in there by SIGTERM, so that it can tidy up (a lock file that stays may stop
     * others on the host), and by SIGKILL what was asked before and is still there.
     */
    void end() {
        List<ProcessId> there = enclosure.identities();
        for (ProcessId one : there) {
            if (asked.contains(one)) {
                one.kill();
            } else {
                one.terminate();
            }
        }
        asked = there;
    }

    /** Any thread: whether commands, not a child, are here that die with the lease. */
    boolean isKept() {
        return child.isEmpty() && told.equals(Optional.of(ChildKind.LEASED));
    }
}
