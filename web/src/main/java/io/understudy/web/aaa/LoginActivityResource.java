package io.understudy.web.aaa;

import io.understudy.ejb.aaa.activity.LoginActivity;
import io.understudy.ejb.aaa.activity.RadiusLoginService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.part.HoursParameter;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The recent logins of the AAA service. */
@Path("dashboard/logins")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class LoginActivityResource {

    @Inject private RadiusLoginService logins;

    @GET
    @Needs(AaaPermissions.READ)
    @Operation(
            summary =
                    "Get the logins per minute, or beyond one hour per half hour, and the reject reasons")
    public LoginActivity get(
            @Parameter(description = HoursParameter.DESCRIPTION) @QueryParam("hours") String hours)
            throws RefusedException, ServiceException {
        return logins.activity(HoursParameter.parse(hours));
    }
}
