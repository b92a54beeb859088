package io.understudy.web.licences;

import io.understudy.ejb.licences.account.EntitlementService;
import io.understudy.ejb.licences.account.ExpiringLicence;
import io.understudy.part.control.ServiceException;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The entitlements that need renewing. */
@Path("dashboard/licences")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ExpiringLicenceResource {

    @Inject private EntitlementService entitlements;
    @Inject private AccountCallers callers;
    @Context private SecurityContext security;

    @GET
    @Needs(LicencePermissions.READ)
    @Operation(
            summary = "List the caller's entitlements that expire within 60 days",
            description = "At most 20, the earliest first, including those of the past 7 days.")
    public List<ExpiringLicence> list() throws ServiceException {
        return entitlements.expiring(callers.of(security));
    }
}
