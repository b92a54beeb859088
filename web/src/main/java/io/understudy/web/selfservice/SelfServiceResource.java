package io.understudy.web.selfservice;

import io.understudy.ejb.aaa.selfservice.SelfService;
import io.understudy.ejb.otp.TotpSecret;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.people.OwnTotpResource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.ClientAddressFilter;
import io.understudy.web.security.OpenToAll;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/**
 * REST resource for RADIUS users themselves. They have no role, so the routes are open to all and
 * {@link SelfService} checks each request. No route takes the name of another user.
 */
@Path("self-service")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class SelfServiceResource {
    private static final String SESSION = "X-Self-Service";
    private static final String SESSION_DESCRIPTION = "The `session` of the last sign-in or change";

    @Inject private SelfService service;
    @Inject private NodeSource source;
    @Context private HttpServletRequest request;

    /**
     * The credentials of a RADIUS user.
     *
     * @param code a TOTP or recovery code, if the user has a token
     */
    public record SelfServiceSignIn(String name, String password, String code) {}

    /** The present password and the new one. */
    public record SelfServicePassword(String password, String fresh) {}

    /** The site that offers self-service. */
    public record SelfServiceSite(String cluster) {}

    @GET
    @OpenToAll
    @Operation(summary = "Get the cluster's name if self-service is on")
    public SelfServiceSite site() throws RefusedException, ServiceException {
        requireAvailable();
        return new SelfServiceSite(source.names().cluster());
    }

    @POST
    @Path("session")
    @Consumes(MediaType.APPLICATION_JSON)
    @OpenToAll
    @Operation(
            summary = "Sign in to self-service as a RADIUS user, over HTTPS",
            description = "`CODE_NEEDED` asks to repeat the request with `code`.")
    public SelfService.SelfServiceSession signIn(SelfServiceSignIn body)
            throws RefusedException, ServiceException {
        requireAvailable();
        if (body == null || body.name() == null || body.password() == null) {
            throw Malformed.lacks("name", "password");
        }
        return audited(service.signIn(body.name(), body.password(), body.code(), address()));
    }

    @GET
    @Path("account")
    @OpenToAll
    @Operation(summary = "Get the signed-in RADIUS user's usage and quotas")
    public SelfService.SelfServiceAccount account(
            @Parameter(description = SESSION_DESCRIPTION) @HeaderParam(SESSION) String session)
            throws RefusedException, ServiceException {
        requireAvailable();
        return service.account(session);
    }

    @PUT
    @Path("password")
    @Consumes(MediaType.APPLICATION_JSON)
    @OpenToAll
    @Operation(summary = "Change the signed-in RADIUS user's password")
    public SelfService.SelfServiceSession changePassword(
            @Parameter(description = SESSION_DESCRIPTION) @HeaderParam(SESSION) String session,
            SelfServicePassword body)
            throws RefusedException, ServiceException {
        requireAvailable();
        if (body == null || body.password() == null || body.fresh() == null) {
            throw Malformed.lacks("password", "fresh");
        }
        source.access().audit().requireWritable();
        return audited(service.changePassword(session, body.password(), body.fresh(), address()));
    }

    @GET
    @Path("totp/secret")
    @OpenToAll
    @Operation(summary = "Generate a TOTP secret for the signed-in RADIUS user; nothing is stored")
    public TotpSecret secret(
            @Parameter(description = SESSION_DESCRIPTION) @HeaderParam(SESSION) String session)
            throws RefusedException, ServiceException {
        requireAvailable();
        return service.newSecret(session, source.names().cluster());
    }

    @PUT
    @Path("totp")
    @Consumes(MediaType.APPLICATION_JSON)
    @OpenToAll
    @Operation(summary = "Enrol or replace the signed-in RADIUS user's TOTP token")
    public SelfService.SelfServiceSession enrol(
            @Parameter(description = SESSION_DESCRIPTION) @HeaderParam(SESSION) String session,
            OwnTotpResource.TotpEnrolment body)
            throws RefusedException, ServiceException {
        requireAvailable();
        if (body == null || body.password() == null || body.code() == null) {
            throw Malformed.lacks("password", "secret", "code");
        }
        source.access().audit().requireWritable();
        return audited(
                service.enrol(
                        session,
                        body.password(),
                        TotpSecret.parse(body.secret()),
                        body.code(),
                        address()));
    }

    private void requireAvailable() throws RefusedException, ServiceException {
        service.requireEnabled();
        if (!request.isSecure()) {
            throw new RefusedException(
                    ErrorCode.HTTPS_NEEDED,
                    Phrase.of("came-over-plain-http-which"),
                    Phrase.of("selfservice-use-https"));
        }
    }

    private String address() {
        return ClientAddressFilter.clientAddress(request);
    }

    /** No console account can have this name, so the records cannot be confused. */
    private SelfService.SelfServiceSession audited(SelfService.SelfServiceSession session) {
        AuditNote.entered(request, session.name() + " (self-service)");
        return session;
    }
}
