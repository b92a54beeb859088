package io.understudy.web.licences;

import io.understudy.core.text.Phrase;
import io.understudy.licences.view.ListedRegistrations;
import io.understudy.node.face.RefusedException;
import io.understudy.web.part.PartPath;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The products that have registered, in the accounts that the caller may see. */
@Path("licences/registrations")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RegistrationResource {

    @Inject private LicencePart part;
    @Context private SecurityContext caller;

    /** Returns registrations. */
    @GET
    @Needs(LicencePart.READ)
    @Operation(summary = "Registrations by product and host; 'next' goes on as 'after'")
    public ListedRegistrations registrations(
            @Parameter(description = "Its number") @QueryParam("account") String account,
            @Parameter(description = "ACTIVE, LAPSED or LEFT; left out: the first two")
                    @QueryParam("state")
                    String state,
            @Parameter(description = "In identity, account, product, host or version")
                    @QueryParam("text")
                    String text,
            @QueryParam("after") String after,
            @Parameter(description = "At most so many, 1 to 500, usually 50") @QueryParam("limit")
                    String limit)
            throws RefusedException {
        if (state != null && !List.of("", "ACTIVE", "LAPSED", "LEFT").contains(state)) {
            throw Malformed.value("state", state, Phrase.of("write", "ACTIVE, LAPSED, LEFT"));
        }
        return part.ask(
                "GET",
                LicencePart.by(
                        caller,
                        "registrations",
                        "account",
                        account,
                        "state",
                        state,
                        "text",
                        text,
                        "after",
                        after,
                        "limit",
                        PartPath.limit(limit)),
                null,
                ListedRegistrations.class);
    }

    /** Removes a registration. */
    @DELETE
    @Path("{identity}")
    @Needs(LicencePart.ACCOUNT)
    @Operation(summary = "Free the licences of a product that is gone; for the account's operators")
    public Map<String, String> remove(@PathParam("identity") String identity)
            throws RefusedException {
        part.ask(
                "DELETE",
                LicencePart.changedBy(caller, "registrations/" + PartPath.word(identity)),
                null,
                Map.class);
        return Map.of("identity", identity);
    }
}
