package io.understudy.web.procedure;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.RehearsalSchedule;
import io.understudy.core.procedure.RehearsalSettings;
import io.understudy.core.procedure.RehearsalSettings.RehearsalMode;
import io.understudy.core.time.Schedule;
import io.understudy.core.time.Zones;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Rehearsals;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Failover rehearsals, their schedules and their reports. */
@Path("rehearsals")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RehearsalResource {

    private static final String RUN = "instance.rehearse";
    private static final Duration STAY = Duration.ofMinutes(1);
    private static final Duration MAX_OUTAGE = Duration.ofSeconds(30);
    private static final Duration WINDOW = Duration.ofHours(1);

    @Inject private NodeSource source;

    /**
     * @param rehearsals newest first
     */
    public record RehearsalList(List<Rehearsal> rehearsals, List<RehearsalSchedule> schedules) {}

    /**
     * @param mode null for SWITCHOVER
     * @param stay null for 1m
     * @param maxOutage null for 30s
     * @param dryRun true only checks whether it could start
     */
    public record RehearsalRequest(
            String instance, RehearsalMode mode, String stay, String maxOutage, Boolean dryRun) {}

    /**
     * @param zone null for that of the node
     * @param window null for 1h
     */
    public record RehearsalScheduleRequest(
            String schedule,
            String zone,
            String window,
            RehearsalMode mode,
            String stay,
            String maxOutage) {}

    @GET
    @Needs("cluster.read")
    @Operation(summary = "List the rehearsals and their schedules")
    @APIResponse(responseCode = "200", description = "The kept reports, and the schedules")
    public RehearsalList listRehearsals() throws RefusedException {
        Rehearsals rehearsals = source.node().rehearsals();
        return new RehearsalList(rehearsals.reports(), rehearsals.schedules());
    }

    @GET
    @Path("{id}")
    @Needs("cluster.read")
    @Operation(summary = "Show a rehearsal and its report")
    @APIResponse(responseCode = "200", description = "The rehearsal")
    @APIResponse(responseCode = "404", description = "It is unknown, or no longer kept")
    public Rehearsal showRehearsal(@PathParam("id") String id) throws RefusedException {
        return source.node().rehearsals().reports().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_FOUND,
                                        Phrase.of("rehearsal.unknown", id),
                                        Phrase.of("rehearsal.see-list")));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(RUN)
    @Operation(summary = "Start a rehearsal")
    @APIResponse(responseCode = "200", description = "The rehearsal has started")
    @APIResponse(responseCode = "400", description = "A field is invalid")
    @APIResponse(responseCode = "404", description = "There is no such instance")
    @APIResponse(responseCode = "409", description = "The pair is not healthy, or busy")
    public Rehearsal startRehearsal(
            RehearsalRequest body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException {
        if (body == null || body.instance() == null) {
            throw Malformed.lacks("instance");
        }
        InstanceName instance = source.instance(body.instance());
        boolean dryRun = Boolean.TRUE.equals(body.dryRun());
        AuditNote.name(request, instance.value());
        Rehearsal rehearsal =
                source.node()
                        .rehearsals()
                        .start(
                                instance,
                                settings(body.mode(), body.stay(), body.maxOutage()),
                                dryRun,
                                Caller.of(caller).getName());
        AuditNote.comment(
                request,
                rehearsal.settings().mode() + " " + (dryRun ? "--dry-run" : rehearsal.id()));
        return rehearsal;
    }

    @POST
    @Path("{id}/cancel")
    @Needs("instance.move")
    @Operation(summary = "End a rehearsal early, and move the instance back")
    @APIResponse(responseCode = "200", description = "The rehearsal, which is ending")
    @APIResponse(responseCode = "409", description = "It is not running")
    public Rehearsal cancelRehearsal(@PathParam("id") String id, @Context SecurityContext caller)
            throws RefusedException {
        return source.node().rehearsals().cancel(id, Caller.of(caller).getName());
    }

    @PUT
    @Path("schedules/{instance}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(RUN)
    @Operation(
            summary = "Set the rehearsal schedule of an instance",
            description = "The schedule `off` removes it.")
    @APIResponse(responseCode = "200", description = "The new schedule")
    @APIResponse(responseCode = "400", description = "A field is invalid")
    @APIResponse(responseCode = "404", description = "There is no such instance")
    public RehearsalSchedule scheduleRehearsals(
            @PathParam("instance") String name,
            RehearsalScheduleRequest body,
            @Context HttpServletRequest request)
            throws RefusedException {
        if (body == null || body.schedule() == null) {
            throw Malformed.lacks("schedule");
        }
        Optional<Schedule.Fault> fault = Schedule.fault(body.schedule());
        if (fault.isPresent()) {
            throw RequestFields.invalid("schedule", body.schedule(), fault.get().mend());
        }
        ZoneId zone =
                body.zone() == null
                        ? ZoneId.systemDefault()
                        : Zones.find(body.zone())
                                .orElseThrow(
                                        () ->
                                                RequestFields.invalid(
                                                        "zone",
                                                        body.zone(),
                                                        Phrase.of("procedure.write-zone")));
        Rehearsals rehearsals = source.node().rehearsals();
        // The schedule of a removed instance can still be turned off.
        boolean scheduled =
                rehearsals.schedules().stream().anyMatch(one -> one.instance().equals(name));
        RehearsalSchedule schedule =
                rehearsals.schedule(
                        scheduled ? InstanceName.of(name) : source.instance(name),
                        Schedule.of(body.schedule()),
                        zone,
                        RequestFields.duration(
                                "window", body.window(), WINDOW, Duration.ofMinutes(1)),
                        settings(body.mode(), body.stay(), body.maxOutage()));
        AuditNote.comment(
                request,
                schedule.schedule() + " " + schedule.zone() + " " + schedule.settings().mode());
        return schedule;
    }

    private static RehearsalSettings settings(RehearsalMode mode, String stay, String maxOutage)
            throws RefusedException {
        return new RehearsalSettings(
                Objects.requireNonNullElse(mode, RehearsalMode.SWITCHOVER),
                RequestFields.duration("stay", stay, STAY, Duration.ZERO).toMillis(),
                RequestFields.duration("maxOutage", maxOutage, MAX_OUTAGE, Duration.ofMillis(1))
                        .toMillis());
    }
}
