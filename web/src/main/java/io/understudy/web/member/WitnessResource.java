package io.understudy.web.member;

import io.understudy.core.view.WitnessView;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Adds and removes the witness of a running pair. */
@Path("witness")
@RequestScoped
public class WitnessResource {
    @Inject private NodeSource source;

    /** The witness to add. */
    public record AddWitnessRequest(String name, String address) {}

    /** The witness to remove, and the arbiter that replaces it; all but the name may be null. */
    public record RemoveWitnessRequest(
            String name,
            String castingVote,
            String gateway,
            String gatewayTokens,
            String share,
            String fenceAgent,
            String fenceOptionsFile) {}

    /** Returns the phase. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary = "Get whether the pair has a witness",
            description =
                    "`phase` is PAIR, INVITED, ADDING, WITNESS or REMOVING."
                            + " A change is complete when there is no `waitingFor`.")
    public WitnessView witness() throws RefusedException {
        return source.node().witnesses().witness();
    }

    /** Invites a witness. */
    @POST
    @Path("add")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("member.change")
    @Operation(
            summary = "Add a witness to a running pair",
            description = "Then invite its host. It votes once it answers both nodes.")
    @APIResponse(responseCode = "200", description = "Started")
    @APIResponse(responseCode = "409", description = "Not possible now")
    public WitnessView addWitness(AddWitnessRequest body, @Context HttpServletRequest request)
            throws RefusedException {
        if (body == null || body.name() == null || body.address() == null) {
            throw Malformed.lacks("name", "address");
        }
        AuditNote.name(request, body.name());
        AuditNote.change(request, "", body.name() + "@" + body.address());
        return source.node()
                .witnesses()
                .addWitness(MemberResource.member(body.name()), body.address());
    }

    /** Removes the witness. */
    @POST
    @Path("remove")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("member.change")
    @Operation(
            summary = "Replace the witness by a casting vote",
            description = "Both nodes must run; the witness need not. Also cancels an addition.")
    @APIResponse(responseCode = "200", description = "Started")
    @APIResponse(responseCode = "409", description = "Not possible now")
    public WitnessView removeWitness(RemoveWitnessRequest body, @Context HttpServletRequest request)
            throws RefusedException {
        if (body == null || body.name() == null) {
            throw Malformed.missing("name");
        }
        Map<String, String> keys = new HashMap<>();
        keys.put("cluster.casting-vote", body.castingVote());
        keys.put("cluster.gateway", body.gateway());
        keys.put("cluster.gateway-tokens", body.gatewayTokens());
        keys.put("cluster.share", body.share());
        keys.put("cluster.fence-agent", body.fenceAgent());
        keys.put("cluster.fence-options-file", body.fenceOptionsFile());
        keys.values().removeIf(Objects::isNull);
        if (body.fenceAgent() != null && !body.fenceAgent().matches("fence_\\w+")) {
            // Only the node file may name an arbitrary program.
            throw Malformed.value(
                    "fenceAgent", body.fenceAgent(), Phrase.of("write", "fence_NAME"));
        }
        if (body.castingVote() == null && (body.share() != null || body.fenceAgent() != null)) {
            keys.put("cluster.casting-vote", body.share() != null ? "share" : "fence");
        }
        AuditNote.name(request, body.name());
        AuditNote.change(request, body.name(), keys.toString());
        return source.node().witnesses().removeWitness(MemberResource.member(body.name()), keys);
    }
}
