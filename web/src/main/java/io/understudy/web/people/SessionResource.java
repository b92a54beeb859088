package io.understudy.web.people;

import io.understudy.access.account.model.ExternalRole;
import io.understudy.access.account.model.SessionTicket;
import io.understudy.access.api.AdminAccounts;
import io.understudy.access.api.AuthenticatedUser;
import io.understudy.access.api.LoginSessions;
import io.understudy.access.role.Role;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.ClientAddressFilter;
import io.understudy.web.security.Needs;
import io.understudy.web.security.OpenToAll;
import io.understudy.web.security.SessionCookies;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Who asks; signing in and out. */
@Path("session")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class SessionResource {

    @Inject private NodeSource source;
    @Inject private ServiceRegistry services;

    /**
     * Who wants to sign in.
     *
     * @param name of the account
     * @param password its
     * @param code a TOTP or recovery code, if the account has a token
     */
    public record SignIn(String name, String password, String code) {}

    /**
     * The password again, or a new one.
     *
     * @param password the present one
     * @param fresh the new one; null: it stays
     */
    public record Password(String password, String fresh) {}

    /**
     * Who follows a link.
     *
     * @param code from the link
     * @param name of the first administrator; null: only ask whether one is needed
     * @param password of the first administrator
     */
    @Schema(name = "LinkSignIn")
    public record Link(String code, String name, String password) {}

    /**
     * How one may sign in here.
     *
     * @param httpsPort where names and passwords are taken; 0: nowhere
     * @param provider where one can sign in too, as the button calls it; null: nowhere
     * @param publicUrl the URL to which the provider redirects; null: that of the request
     * @param cluster the name of the cluster
     * @param node the name of this node
     */
    public record Ways(
            int httpsPort, String provider, String publicUrl, String cluster, String node) {}

    /**
     * What came of signing out.
     *
     * @param everywhere whether all members know; else only this node does, until it restarts
     */
    public record SignedOut(boolean everywhere) {}

    /** Returns who asks, and what they may do. */
    @GET
    @Needs("cluster.read")
    @Operation(summary = "Get the caller's identity and permissions")
    public SessionView session(@Context SecurityContext request) {
        return view(Caller.of(request), services.names(), null);
    }

    static SessionView view(Caller caller, String half) {
        return view(caller, null, half);
    }

    private static SessionView view(Caller caller, List<String> parts, String half) {
        boolean session = caller.visitor().flatMap(AuthenticatedUser::session).isPresent();
        return new SessionView(
                caller.account(),
                caller.rights().role().map(Role::word).orElse("file"),
                caller.permissions(),
                session ? "session" : caller.visitor().isPresent() ? "program" : "file",
                caller.rights().idle(),
                granted(caller)
                        .map(granted -> granted.by().name().toLowerCase(Locale.ROOT))
                        .orElse(null),
                parts,
                half);
    }

    /** Says by whom the caller is known, if they have no account here. */
    static Optional<ExternalRole> granted(Caller caller) {
        return caller.visitor().flatMap(AuthenticatedUser::session).map(SessionTicket::granted);
    }

    /** Says where names and passwords are taken. */
    @GET
    @Path("ways")
    @OpenToAll
    @Operation(summary = "Get the HTTPS port and the identity provider for signing in")
    public Ways ways() throws RefusedException {
        LoginSessions signIns = source.access().sessions();
        NodeSource.Names names = source.names();
        return new Ways(
                signIns.httpsPort(),
                signIns.provider().orElse(null),
                signIns.proxy().publicUrl().orElse(null),
                names.cluster(),
                names.node());
    }

    /** Begins a session. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @OpenToAll
    @Operation(
            summary = "Sign in with name and password, over HTTPS",
            description =
                    "Sets a cookie. Send it with each request, with `half` of the"
                            + " response as `X-Session`. `CODE_NEEDED` asks to repeat the request with `code`.")
    @APIResponse(
            responseCode = "200",
            description = "Signed in",
            content = @Content(schema = @Schema(implementation = SessionView.class)))
    @APIResponse(responseCode = "403", description = "Wrong, or not over HTTPS")
    public Response signIn(SignIn body, @Context HttpServletRequest request)
            throws RefusedException {
        requireHttps(source.access().sessions(), request);
        if (body == null || body.name() == null || body.password() == null) {
            throw Malformed.lacks("name", "password");
        }
        LoginSessions signIns = source.access().sessions();
        return begun(
                signIns,
                signIns.signIn(offer(body.name(), body.password(), request), body.code()),
                request);
    }

    private static LoginSessions.Credentials offer(
            String name, String password, HttpServletRequest request) {
        return new LoginSessions.Credentials(
                name,
                password,
                ClientAddressFilter.clientAddress(request),
                SessionCookies.known(request.getHeader(HttpHeaders.COOKIE)));
    }

    static void requireHttps(LoginSessions signIns, HttpServletRequest request)
            throws RefusedException {
        if (!request.isSecure()) {
            int port = signIns.httpsPort();
            String home =
                    signIns.proxy()
                            .publicUrl()
                            .orElse("https://" + request.getServerName() + ":" + port + "/");
            throw new RefusedException(
                    ErrorCode.HTTPS_NEEDED,
                    Phrase.of("came-over-plain-http-which"),
                    port == 0
                            ? Phrase.of("write-https-first")
                            : Phrase.of("open-and-sign-in", home));
        }
    }

    static Response begun(
            LoginSessions signIns, LoginSessions.Session session, HttpServletRequest request)
            throws RefusedException {
        AuthenticatedUser visitor =
                signIns.session(session.ticket(), session.half(), true)
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.ACCOUNT_CHANGED,
                                                Phrase.of("account-was-changed-at"),
                                                Phrase.of("sign-in-again")));
        Caller caller = Caller.of(visitor, ClientAddressFilter.clientAddress(request));
        AuditNote.entered(request, caller.account());
        Response.ResponseBuilder answer = Response.ok(view(caller, session.half()));
        SessionCookies.of(session).forEach(c -> answer.header(HttpHeaders.SET_COOKIE, c));
        return answer.build();
    }

    /** Follows a link that root has made on this node's host. */
    @POST
    @Path("link")
    @Consumes(MediaType.APPLICATION_JSON)
    @OpenToAll
    @Operation(
            summary = "Redeem a link from `understudy access users link`, over HTTPS",
            description =
                    "Creates the first administrator, or else starts an administrator"
                            + " session of one hour.")
    @APIResponse(
            responseCode = "200",
            description = "Signed in; or `first`: repeat with name and password",
            content = @Content(schema = @Schema(implementation = LinkResult.class)))
    @APIResponse(responseCode = "403", description = "Used, too old, or not over HTTPS")
    public Response follow(Link body, @Context HttpServletRequest request) throws RefusedException {
        requireHttps(source.access().sessions(), request);
        if (body == null || body.code() == null) {
            throw Malformed.lacks("code");
        }
        LoginSessions signIns = source.access().sessions();
        signIns.requireGood(body.code());
        if (signIns.lacksAdministrator() && body.name() == null) {
            return Response.ok(LinkResult.NEEDS_ACCOUNT).build();
        }
        Response signedIn =
                begun(
                        signIns,
                        signIns.follow(body.code(), offer(body.name(), body.password(), request)),
                        request);
        LinkResult result = LinkResult.of((SessionView) signedIn.getEntity());
        return Response.fromResponse(signedIn).entity(result).build();
    }

    /** Takes the password again, for what the table asks it for. */
    @POST
    @Path("password")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(summary = "Reauthenticate with the password, for ten minutes")
    @APIResponse(
            responseCode = "200",
            description = "Reauthenticated",
            content = @Content(schema = @Schema(implementation = SessionView.class)))
    @APIResponse(responseCode = "403", description = "Wrong password")
    public Response prove(Password body, @Context SecurityContext request) throws RefusedException {
        Caller caller = Caller.of(request);
        return Response.ok(view(caller, null))
                .header(HttpHeaders.SET_COOKIE, SessionCookies.ticket(proven(body, caller)))
                .build();
    }

    private String proven(Password body, Caller caller) throws RefusedException {
        if (body == null || body.password() == null) {
            throw Malformed.lacks("password");
        }
        return source.access().sessions().prove(person(caller), body.password(), caller.address());
    }

    static AuthenticatedUser person(Caller caller) throws RefusedException {
        return caller.visitor()
                .filter(v -> v.session().filter(ticket -> !ticket.ofRoot()).isPresent())
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.UNKNOWN_ACCOUNT,
                                        Phrase.of("whoever-asks-has-no"),
                                        Phrase.of("sign-in-with-name-first")));
    }

    /** Returns the caller if it is signed in with an account of this cluster. */
    static AuthenticatedUser localUser(Caller caller) throws RefusedException {
        if (granted(caller).isPresent()) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("password-not-kept-here", caller.account()),
                    Phrase.of("change-where-kept"));
        }
        return person(caller);
    }

    /** Changes the caller's own password; all other sessions of the account end. */
    @PUT
    @Path("password")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("own")
    @Operation(summary = "Change the caller's password to `fresh`, and end their other sessions")
    @APIResponse(
            responseCode = "200",
            description = "Changed, and signed in again",
            content = @Content(schema = @Schema(implementation = SessionView.class)))
    public Response change(
            Password body, @Context SecurityContext request, @Context HttpServletRequest servlet)
            throws RefusedException {
        Caller caller = Caller.of(request);
        AuthenticatedUser user = localUser(caller);
        proven(body, caller);
        if (body.fresh() == null) {
            throw Malformed.lacks("fresh");
        }
        AdminAccounts.AccountView changed =
                source.access()
                        .accounts()
                        .change(
                                caller.account(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(body.fresh()),
                                caller.getName());
        AuditNote.change(servlet, "", "password " + AuditNote.CHANGED);
        LoginSessions signIns = source.access().sessions();
        return begun(signIns, signIns.resume(user, changed.version()), servlet);
    }

    /** Ends the session. */
    @DELETE
    @Needs("cluster.read")
    @Operation(
            summary = "Sign out",
            description = "`everywhere=true` ends all sessions of the account.")
    @APIResponse(
            responseCode = "200",
            description = "Signed out",
            content = @Content(schema = @Schema(implementation = SignedOut.class)))
    public Response signOut(
            @QueryParam("everywhere") String everywhere, @Context SecurityContext request)
            throws RefusedException {
        boolean all = Malformed.flag("everywhere", everywhere);
        Optional<AuthenticatedUser> visitor = Caller.of(request).visitor();
        boolean ends =
                visitor.flatMap(AuthenticatedUser::session).map(SessionTicket::id).isPresent();
        boolean known = !ends || source.access().sessions().signOut(visitor.get(), all);
        return Response.ok(new SignedOut(known))
                .header(HttpHeaders.SET_COOKIE, SessionCookies.none())
                .build();
    }
}
