package io.understudy.web.member;

import io.understudy.core.node.NodeName;
import io.understudy.core.view.StopPlan;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.RemovalView;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.NodeStopProbe;
import io.understudy.web.node.NodeSource;
import io.understudy.web.node.StopRequest;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Who takes part in the cluster. */
@Path("members/{name}")
@RequestScoped
public class MemberResource {

    @Inject private NodeSource source;

    /**
     * How to remove.
     *
     * @param force whether the member will not come back as it is; null: no
     */
    public record Remove(Boolean force) {}

    /** Removes a member that cannot be reached. */
    @POST
    @Path("remove")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("member.change")
    @Operation(
            summary = "Remove a member that is permanently lost",
            description =
                    "Needs `force`. Its groups become stand-alone. Refused while the"
                            + " member is online, or unless another node serves all its instances.")
    @APIResponse(responseCode = "200", description = "Done")
    @APIResponse(responseCode = "409", description = "Not possible now; 'next' says what to do")
    public RemovalView remove(
            @PathParam("name") String name, Remove body, @Context SecurityContext caller)
            throws RefusedException, InvalidConfigurationException {
        boolean force = body != null && Boolean.TRUE.equals(body.force());
        return source.node()
                .membership()
                .remove(member(name), force, caller.getUserPrincipal().getName());
    }

    /** Admits a removed member. */
    @POST
    @Path("admit")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("member.change")
    @Operation(summary = "Let a removed member rejoin")
    @APIResponse(responseCode = "200", description = "Done; start it")
    @APIResponse(responseCode = "409", description = "It is not removed")
    public RemovalView admit(@PathParam("name") String name, @Context SecurityContext caller)
            throws RefusedException {
        return source.node().membership().admit(member(name), caller.getUserPrincipal().getName());
    }

    /** Begins an orderly stop. */
    @POST
    @Path("stop")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("node.stop")
    @Operation(
            summary = "Start a graceful stop of any node",
            description = "Its instances are parked, or handed over with `handOver`.")
    @RequestBody(required = false)
    @APIResponse(
            responseCode = "202",
            description = "Started",
            content = @Content(schema = @Schema(implementation = Stopping.class)))
    @APIResponse(responseCode = "503", description = "It does not answer, or is a witness")
    public Response stop(
            @PathParam("name") String name,
            StopRequest body,
            @Context HttpServletRequest request,
            @Context SecurityContext caller)
            throws RefusedException {
        boolean handOver = body != null && Boolean.TRUE.equals(body.handOver());
        StopPlan plan = StopPlan.of(source.node().status().view(), name);
        source.node().hosts().stop(member(name), handOver, caller.getUserPrincipal().getName());
        AuditNote.follow(
                request,
                new NodeStopProbe(
                        source.node().status(), name, name.equals(source.names().node())));
        return Response.accepted(
                        new Stopping(name, plan.handedOver(handOver), plan.parked(handOver)))
                .build();
    }

    /**
     * The answer.
     *
     * @param stopping the node that stops
     * @param handedOver the instances that the other node is to take over
     * @param parked the instances that nobody serves afterwards
     */
    public record Stopping(String stopping, List<String> handedOver, List<String> parked) {}

    static NodeName member(String name) throws RefusedException {
        if (!NodeName.isValid(name)) {
            throw Malformed.because(
                    Phrase.of(
                            "sentence",
                            Phrase.of(
                                    "and-said",
                                    Phrase.of("no-name", name),
                                    Phrase.of("use-node-name"))));
        }
        return NodeName.of(name);
    }
}
