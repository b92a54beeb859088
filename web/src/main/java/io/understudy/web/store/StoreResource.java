package io.understudy.web.store;

import io.understudy.text.Phrase;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** A route of version 0.1 that has nothing left to do: leases are votes, which need no reset. */
@Path("store")
@RequestScoped
public class StoreResource {

    /** Changes nothing. */
    @POST
    @Path("reset")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("member.recover")
    @Operation(
            summary = "Nothing needs to be reset",
            description = "Changes nothing: any two voters that run give leases by themselves.",
            deprecated = true)
    @APIResponse(responseCode = "200", description = "Nothing was to be done")
    public Done reset() {
        return new Done(false, Phrase.of("nothing-to-reset").toString());
    }

    /**
     * The answer.
     *
     * @param reset false
     * @param note why nothing was done
     */
    public record Done(boolean reset, String note) {}
}
