package io.understudy.web.aaa;

import io.understudy.ejb.aaa.activity.LoginActivity;
import io.understudy.ejb.aaa.activity.RadiusLoginService;
import io.understudy.part.control.ServiceException;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The recent logins of the AAA service. */
@Path("dashboard/logins")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class LoginActivityResource {

    @Inject private RadiusLoginService logins;

    @GET
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get the logins per minute and the reject reasons of the last hour")
    public LoginActivity get() throws ServiceException {
        return logins.activity();
    }
}
