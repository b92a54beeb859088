package io.understudy.web.licences;

import io.understudy.ejb.licences.registration.ListedRegistrations;
import io.understudy.ejb.licences.registration.RegistrationFilter;
import io.understudy.ejb.licences.registration.RegistrationService;
import io.understudy.ejb.licences.registration.RemovedRegistration;
import io.understudy.ejb.management.SortOrder;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.part.PageSize;
import io.understudy.web.part.SortParameter;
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
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The registered products in the accounts that the caller may see. */
@Path("licences/registrations")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RegistrationResource {

    @Inject private RegistrationService registrations;
    @Inject private AccountCallers callers;
    @Context private SecurityContext security;

    @GET
    @Needs(LicencePermissions.READ)
    @Operation(summary = "List registrations by product and host")
    public ListedRegistrations list(
            @Parameter(description = "The account's ID") @QueryParam("account") String account,
            @Parameter(description = "ACTIVE, LAPSED or LEFT; default: the first two")
                    @QueryParam("state")
                    String state,
            @Parameter(description = "Text to find in identity, account, product, host or version")
                    @QueryParam("text")
                    String text,
            @Parameter(description = "The value of 'next' on the previous page")
                    @QueryParam("after")
                    String after,
            @Parameter(description = "The page size, 1 to 500; default: 50") @QueryParam("limit")
                    String limit,
            @Parameter(
                            description =
                                    SortParameter.DESCRIPTION
                                            + "product (default), host, account, used, seen, state")
                    @QueryParam("sort")
                    String sort)
            throws RefusedException, ServiceException {
        SortOrder order =
                SortParameter.parse(sort, "product", "host", "account", "used", "seen", "state");
        if (state != null && !List.of("", "ACTIVE", "LAPSED", "LEFT").contains(state)) {
            throw Malformed.value("state", state, Phrase.of("write", "ACTIVE, LAPSED, LEFT"));
        }
        int size = (int) PageSize.limit(limit);
        return registrations.list(
                callers.of(security),
                new RegistrationFilter(account, state, text),
                order,
                Objects.toString(after, ""),
                size);
    }

    @DELETE
    @Path("{identity}")
    @Needs(LicencePermissions.ACCOUNT)
    @Operation(summary = "Free a product's licences; needs the operator role in the account")
    public RemovedRegistration remove(@PathParam("identity") String identity)
            throws RefusedException, ServiceException {
        return registrations.remove(callers.forChange(security), identity);
    }
}
