package io.understudy.web.devices;

import io.understudy.ejb.devices.DeviceJobService;
import io.understudy.ejb.devices.DriftService;
import io.understudy.ejb.devices.view.DeviceDrift;
import io.understudy.ejb.devices.view.DeviceJob;
import io.understudy.ejb.devices.view.DeviceJobDevices;
import io.understudy.ejb.devices.view.DeviceJobRequest;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Configuration checks, pushes and rollbacks, and the drift report. */
@Path("devices")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class DeviceJobResource {

    @Inject private DeviceJobService jobs;
    @Inject private DriftService drift;

    @GET
    @Path("drift")
    @Needs(DevicePermissions.READ)
    @Operation(
            summary = "Count the devices that lack a server or otherwise differ from their group",
            description = "'strangers' lists RADIUS clients that are not in the inventory.")
    public DeviceDrift drift() throws ServiceException {
        return drift.report();
    }

    @GET
    @Path("jobs")
    @Needs(DevicePermissions.READ)
    @Operation(summary = "List the last 30 jobs, newest first")
    public List<DeviceJob> list() throws ServiceException {
        return jobs.list();
    }

    @GET
    @Path("jobs/{id}")
    @Needs(DevicePermissions.READ)
    @Operation(summary = "Get a job with the results of up to 500 devices, failures first")
    public DeviceJobDevices get(@PathParam("id") long id) throws ServiceException {
        return jobs.find(id);
    }

    @POST
    @Path("jobs")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(DevicePermissions.PUSH)
    @Operation(
            summary = "Check devices, push their group's configuration, or undo a push",
            description =
                    "A push changes two devices of each kind first, then ten, then all, and stops"
                            + " at the first failure of a kind.")
    @APIResponse(
            responseCode = "202",
            description = "The queued job",
            content = @Content(schema = @Schema(implementation = DeviceJob.class)))
    public Response submit(
            DeviceJobRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws ServiceException {
        DeviceJob job = jobs.submit(body, Caller.of(caller).getName());
        AuditNote.comment(request, "job " + job.id() + ": " + job.kind() + " of " + job.devices());
        AuditNote.name(request, Long.toString(job.id()));
        AuditNote.follow(request, elapsed -> outcome(jobs.find(job.id()).job()));
        return Response.accepted(job).build();
    }

    private static Optional<AuditNote.Completion> outcome(DeviceJob job) {
        String outcome = job.failed() > 0 ? "FAILED" : job.stopped() ? "STOPPED" : "DONE";
        return Optional.ofNullable(job.ended()).map(time -> new AuditNote.Completion(outcome, ""));
    }

    @DELETE
    @Path("jobs/{id}")
    @Needs(DevicePermissions.PUSH)
    @Operation(summary = "Stop a job; devices in progress are completed and the others skipped")
    public DeviceJob stop(@PathParam("id") long id) throws ServiceException {
        return jobs.stop(id);
    }
}
