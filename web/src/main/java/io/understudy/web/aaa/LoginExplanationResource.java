package io.understudy.web.aaa;

import io.understudy.ejb.aaa.activity.LoginExplanation;
import io.understudy.ejb.aaa.activity.LoginExplanationService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for the explanation of one login. */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class LoginExplanationResource {

    @Inject private LoginExplanationService explanations;

    /** Explains an entry of the authentication log. */
    @GET
    @Path("logins/{id}/explanation")
    @Needs(AaaPermissions.READ)
    @Operation(
            summary = "Show the rules that a login reached, in order, and the one that decided",
            description =
                    "'basis' says whether they were recorded at the time or evaluated again now.")
    public LoginExplanation explain(
            @PathParam("id") String id,
            @Parameter(description = "Use today's rules even if those of the time were recorded")
                    @QueryParam("current")
                    String current)
            throws RefusedException, ServiceException {
        return explanations.explain(
                Malformed.number("id", id, 1, Long.MAX_VALUE, 0),
                Malformed.flag("current", current));
    }
}
