package io.understudy.web.people;

import io.understudy.access.api.AdminAccounts;
import io.understudy.access.api.AuthenticatedUser;
import io.understudy.access.api.LoginSessions;
import io.understudy.access.api.SecondFactors;
import io.understudy.ejb.otp.TotpSecret;
import io.understudy.node.face.RefusedException;
import io.understudy.otp.Totp;
import io.understudy.part.control.ServiceException;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** REST resource for the TOTP token of the signed-in account. */
@Path("session/totp")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class OwnTotpResource {
    @Inject private NodeSource source;
    @Context private SecurityContext security;
    @Context private HttpServletRequest request;

    /**
     * A request to enrol a token.
     *
     * @param secret in Base32
     * @param code the code that the authenticator shows for it now
     */
    public record TotpEnrolment(String password, String secret, String code) {}

    /**
     * A request to remove the token.
     *
     * @param code a TOTP or recovery code
     */
    public record TotpRemoval(String password, String code) {}

    /**
     * The result of an enrolment.
     *
     * @param recoveryCodes shown only once
     * @param half of the new session
     */
    public record TotpEnrolled(List<String> recoveryCodes, String half) {}

    @GET
    @Needs("own")
    @Operation(summary = "Get whether the caller's account has a TOTP token")
    public SecondFactors.TotpState status() throws RefusedException {
        return source.access().secondFactors().status(user().name());
    }

    @GET
    @Path("secret")
    @Needs("own")
    @Operation(summary = "Generate a TOTP secret for an enrolment; nothing is stored")
    public TotpSecret secret() throws RefusedException {
        return TotpSecret.generate("Understudy " + source.names().cluster(), user().name());
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("own")
    @Operation(summary = "Enrol a TOTP token for the caller, and end their other sessions")
    @APIResponse(
            responseCode = "200",
            description = "Enrolled, and signed in again",
            content = @Content(schema = @Schema(implementation = TotpEnrolled.class)))
    public Response enrol(TotpEnrolment body) throws RefusedException, ServiceException {
        if (body == null || body.password() == null || body.code() == null) {
            throw Malformed.lacks("password", "secret", "code");
        }
        Totp secret = TotpSecret.parse(body.secret());
        SecondFactors.Enrolled enrolled =
                source.access()
                        .secondFactors()
                        .enrol(
                                authenticate(body.password()),
                                secret,
                                body.code(),
                                Caller.of(security).getName());
        Response resumed = resume(enrolled.account());
        String half = ((SessionView) resumed.getEntity()).half();
        return Response.fromResponse(resumed)
                .entity(new TotpEnrolled(enrolled.recoveryCodes(), half))
                .build();
    }

    @POST
    @Path("removal")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("own")
    @Operation(summary = "Remove the caller's TOTP token, and end their other sessions")
    @APIResponse(
            responseCode = "200",
            description = "Removed, and signed in again",
            content = @Content(schema = @Schema(implementation = SessionView.class)))
    public Response remove(TotpRemoval body) throws RefusedException {
        if (body == null || body.password() == null) {
            throw Malformed.lacks("password", "code");
        }
        String name = authenticate(body.password());
        SecondFactors tokens = source.access().secondFactors();
        tokens.verify(name, body.code());
        return resume(tokens.reset(name, Caller.of(security).getName()));
    }

    private AuthenticatedUser user() throws RefusedException {
        return SessionResource.localUser(Caller.of(security));
    }

    /** Checks the caller's password, and returns the account's name. */
    private String authenticate(String password) throws RefusedException {
        source.access().sessions().prove(user(), password, Caller.of(security).address());
        return user().name();
    }

    private Response resume(AdminAccounts.AccountView account) throws RefusedException {
        LoginSessions sessions = source.access().sessions();
        return SessionResource.begun(sessions, sessions.resume(user(), account.version()), request);
    }
}
