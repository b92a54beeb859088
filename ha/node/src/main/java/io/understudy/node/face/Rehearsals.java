package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.RehearsalSchedule;
import io.understudy.core.procedure.RehearsalSettings;
import io.understudy.core.time.Schedule;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;

/** Failover rehearsals and their reports. Calls wait some seconds for a majority. */
public interface Rehearsals {

    /** Returns the kept rehearsals, newest first. */
    List<Rehearsal> reports();

    List<RehearsalSchedule> schedules();

    /**
     * Starts a rehearsal.
     *
     * @param dryRun only checks whether it could start
     * @throws RefusedException if the pair is not healthy
     */
    Rehearsal start(InstanceName instance, RehearsalSettings settings, boolean dryRun, String by)
            throws RefusedException;

    /** Ends a rehearsal early. An instance that has moved is moved back. */
    Rehearsal cancel(String id, String by) throws RefusedException;

    /** Sets an instance's schedule; "off" removes it. */
    RehearsalSchedule schedule(
            InstanceName instance,
            Schedule when,
            ZoneId zone,
            Duration window,
            RehearsalSettings settings)
            throws RefusedException;
}
