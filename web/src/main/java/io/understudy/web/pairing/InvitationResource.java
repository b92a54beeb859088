package io.understudy.web.pairing;

import io.understudy.core.node.NodeName;
import io.understudy.core.view.InvitationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Hosts that are invited to become members. */
@Path("invitation")
@RequestScoped
public class InvitationResource {

    /** The code is worth the cluster's secret. */
    private static final String MEMBERS = "member.change";

    @Inject private NodeSource source;

    /**
     * Whom to invite.
     *
     * @param members by name; null or empty: all that are not heard
     */
    public record Guests(List<String> members) {}

    /** Tells who has come. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary = "Get this node's latest invitation, and who has joined",
            description = "Only callers who may invite see the `line` with the code.")
    @APIResponse(responseCode = "404", description = "There was none since this node started")
    public InvitationView invitation(@Context SecurityContext caller) throws RefusedException {
        InvitationView view =
                source.node()
                        .hosts()
                        .invitation()
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.NOT_FOUND,
                                                Phrase.of("nobody-was-invited-by")));
        return Caller.of(caller).isGranted(MEMBERS) ? view : view.withoutLine();
    }

    /** Opens the door. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MEMBERS)
    @Operation(
            summary = "Invite hosts to join the cluster",
            description =
                    "`members` defaults to all that are offline. Run the returned"
                            + " `line` on each host within an hour. Each member can join once, and"
                            + " any earlier code is revoked.")
    @APIResponse(responseCode = "409", description = "No member is missing, or the port is in use")
    public InvitationView invite(Guests body) throws RefusedException {
        List<NodeName> names = new ArrayList<>();
        for (String name :
                body == null || body.members() == null ? List.<String>of() : body.members()) {
            if (!NodeName.isValid(name)) {
                throw Malformed.because(
                        Phrase.of(
                                "sentence",
                                Phrase.of(
                                        "and-said",
                                        Phrase.of("no-name", name),
                                        Phrase.of("use-node-name"))));
            }
            names.add(NodeName.of(name));
        }
        return source.node().hosts().invite(names);
    }

    /** Closes the door. */
    @DELETE
    @Produces(MediaType.APPLICATION_JSON)
    @Needs(MEMBERS)
    @Operation(summary = "Revoke the invitation")
    @APIResponse(responseCode = "404", description = "There was none since this node started")
    public InvitationView end(@Context SecurityContext caller) throws RefusedException {
        source.node().hosts().endInvitation();
        return invitation(caller);
    }
}
