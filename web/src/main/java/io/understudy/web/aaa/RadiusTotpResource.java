package io.understudy.web.aaa;

import io.understudy.ejb.aaa.totp.RadiusTotpService;
import io.understudy.ejb.aaa.totp.TotpStatus;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for the TOTP tokens of RADIUS users. */
@Path("aaa/totp")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RadiusTotpResource {
    @Inject private RadiusTotpService tokens;
    @Inject private NodeSource source;

    /**
     * A request for a token.
     *
     * @param secret the Base32 secret of an existing token; null to generate one
     */
    public record TotpRequest(String secret) {}

    @GET
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get whether a user has a TOTP token")
    public TotpStatus status(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name)
            throws RefusedException, ServiceException {
        return tokens.status(AaaParameters.required("name", name));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(
            summary = "Give a user a TOTP token",
            description = "The secret and the recovery codes are shown only in this response.")
    public RadiusTotpService.IssuedTotp enrol(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            TotpRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.name(request, AaaParameters.required("name", name));
        return tokens.enrol(name, body == null ? null : body.secret(), source.names().cluster());
    }

    @DELETE
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Remove a user's TOTP token and recovery codes")
    public TotpStatus reset(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.name(request, AaaParameters.required("name", name));
        return tokens.reset(name);
    }
}
