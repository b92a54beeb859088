package io.understudy.web.instance;

import io.understudy.core.instance.InstanceName;
import io.understudy.node.face.HoldOrder;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.EndTime;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Maintenance of an instance: while it is held, nothing is done to it by itself. */
@Path("instances/{name}/hold")
@RequestScoped
public class HoldResource {

    @Inject private NodeSource source;

    /** Holds the instance; answers when a majority keeps it. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("instance.hold")
    @Operation(
            summary = "Start maintenance mode: no automatic failover, start or repair",
            description =
                    "Give a `reason`, and either `for` (like `2h`) or `until` (like"
                            + " `2026-01-02T15:30:00+01:00`). `replace` replaces a current hold."
                            + " The hold expires by itself, after a reminder.")
    @APIResponse(responseCode = "200", description = "Held; both nodes know, across restarts")
    @APIResponse(responseCode = "409", description = "`HELD` already; says by whom and why")
    public HoldView hold(
            @PathParam("name") String name,
            HoldRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        if (body == null) {
            throw Malformed.because(Phrase.of("hold-needs"));
        }
        AuditNote.comment(request, body.reason());
        InstanceName instance = source.instance(name);
        EndTime end = EndTime.parse(body.lasts(), body.until());
        return HoldView.of(
                source.node()
                        .holds()
                        .hold(
                                new HoldOrder(
                                        instance,
                                        caller.getUserPrincipal().getName(),
                                        body.reason() == null ? "" : body.reason(),
                                        end.lasts(),
                                        end.until(),
                                        Boolean.TRUE.equals(body.replace()))));
    }

    /** Releases the instance; answers when a majority knows. */
    @DELETE
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("instance.hold")
    @Operation(summary = "End maintenance mode")
    @APIResponse(responseCode = "200", description = "Released; the hold that ended")
    @APIResponse(responseCode = "409", description = "It is not held")
    public HoldView release(@PathParam("name") String name, @Context SecurityContext caller)
            throws RefusedException {
        return HoldView.of(
                source.node()
                        .holds()
                        .release(source.instance(name), caller.getUserPrincipal().getName()));
    }
}
