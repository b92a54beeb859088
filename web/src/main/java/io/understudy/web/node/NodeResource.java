package io.understudy.web.node;

import io.understudy.core.view.InfoView;
import io.understudy.node.face.Readiness;
import io.understudy.node.face.RefusedException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.NodeStopProbe;
import io.understudy.web.security.AccessGate;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** This node itself. */
@Path("node")
@RequestScoped
public class NodeResource {

    @Inject private NodeSource source;
    @Inject private Subsystems alerts;
    @Inject private AccessGate gate;

    /** Returns what /health answers, with the words that are not for everybody. */
    @GET
    @Path("readiness")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(summary = "Get the reasons behind `/health`")
    public Readiness readiness() throws RefusedException {
        return source.readiness();
    }

    /** Returns high availability in the fields of the health-monitor pairs. */
    @GET
    @Path("ha-info")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary = "Get the fields of a health-monitor pair's `gethainfo`",
            description = "A null value does not apply here.")
    public InfoView haInfo() throws RefusedException {
        return source.node().infos().haInfo();
    }

    /** Returns the server in the fields of the health-monitor pairs. */
    @GET
    @Path("server-info")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary = "Get the fields of a health-monitor pair's `getserverinfo`",
            description = "A null value does not apply here.")
    public InfoView serverInfo(@Context SecurityContext caller) throws RefusedException {
        return ServerInfoDetails.add(
                source.node().infos().serverInfo(),
                gate.activeSessions(),
                alerts.alertsIfPresent(),
                Caller.of(caller));
    }

    /** Begins an orderly stop. */
    @POST
    @Path("stop")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("node.stop")
    @Operation(
            summary = "Start a graceful stop of this node",
            description =
                    "Its instances are parked, or handed over with `handOver`. The node"
                            + " stays stopped until it is started on its host. The launcher sets"
                            + " `shutdown` when the host shuts down: groups with automatic failover"
                            + " are then handed over if possible, and nothing cancels the stop.")
    @RequestBody(required = false)
    @APIResponse(responseCode = "202", description = "Started")
    public Response stop(
            StopRequest body,
            @Context HttpServletRequest request,
            @Parameter(description = "true: the host shuts down") @QueryParam("shutdown")
                    boolean shutdown,
            @Context SecurityContext caller)
            throws RefusedException {
        boolean handOver = body != null && Boolean.TRUE.equals(body.handOver());
        String by = caller.getUserPrincipal().getName();
        AuditNote.follow(
                request, new NodeStopProbe(source.node().status(), source.names().node(), true));
        if (shutdown) {
            source.node().actions().stopForShutdown(by);
        } else {
            source.node().actions().stopNode(handOver, by);
        }
        return Response.accepted().build();
    }
}
