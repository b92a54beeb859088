package io.understudy.web.people;

import io.understudy.access.account.model.ApiToken;
import io.understudy.access.api.AdminAccounts;
import io.understudy.access.api.AuthenticatedUser;
import io.understudy.access.role.Role;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import io.understudy.web.security.PermissionTable;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The tokens of programs. */
@Path("people/tokens")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class TokenResource {

    private static final String OTHERS = "people.change";

    @Inject private NodeSource source;

    /**
     * A token to be made.
     *
     * @param name which program gets it
     * @param role null: viewer
     * @param days how long it lasts; null: 90
     * @param permissions what it does without a password, though people need one; null: nothing
     */
    @Schema(name = "TokenRequest")
    public record Order(String name, String role, Integer days, List<String> permissions) {}

    /** Returns the tokens that the caller may see: administrators all, others their own. */
    @GET
    @Needs("own")
    @Operation(summary = "List API tokens: all for administrators, else the caller's own")
    public List<AdminAccounts.TokenView> tokens(@Context SecurityContext request)
            throws RefusedException {
        Caller caller = Caller.of(request);
        boolean all = caller.may("people.read");
        Optional<String> account = account(caller);
        return source.access().accounts().tokens().stream()
                .filter(token -> all || account.equals(Optional.of(token.by())))
                .toList();
    }

    /** Returns whose session it is; empty for a program, which may be called like a person. */
    private static Optional<String> account(Caller caller) {
        return caller.visitor()
                .filter(visitor -> visitor.session().filter(s -> !s.ofRoot()).isPresent())
                .map(AuthenticatedUser::name);
    }

    /** Makes a token. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("own")
    @Operation(
            summary = "Create an API token, which is shown only once",
            description = "Its role cannot exceed the caller's. Defaults: `viewer`, 90 days.")
    @APIResponse(
            responseCode = "201",
            description = "Created",
            content = @Content(schema = @Schema(implementation = AdminAccounts.NewToken.class)))
    @APIResponse(responseCode = "409", description = "The name is taken")
    public Response add(
            Order body, @Context SecurityContext request, @Context HttpServletRequest servlet)
            throws RefusedException {
        Caller caller = Caller.of(request);
        if (body == null || body.name() == null) {
            throw Malformed.lacks("name");
        }
        Role role = PeopleResource.role(body.role()).orElse(Role.VIEWER);
        if (caller.rights().role().orElse(Role.VIEWER).compareTo(role) < 0) {
            throw new RefusedException(
                    ErrorCode.FORBIDDEN,
                    Phrase.of("token-cannot-do-more", caller.account()),
                    Phrase.of("give-lesser-role-or"));
        }
        Set<String> named = body.permissions() == null ? Set.of() : Set.copyOf(body.permissions());
        for (String permission : named) {
            if (!PermissionTable.get().has(permission)) {
                throw Malformed.because(Phrase.of("no-such-permission", permission));
            }
            caller.require(permission);
        }
        Duration lasts =
                body.days() == null ? ApiToken.USUAL : Duration.ofDays(body.days().longValue());
        AdminAccounts.NewToken made =
                source.access()
                        .accounts()
                        .token(
                                new AdminAccounts.TokenSpec(
                                        body.name(), role, named, lasts, owner(caller)),
                                caller.getName());
        String rights = named.isEmpty() ? "" : " with " + String.join(", ", new TreeSet<>(named));
        AuditNote.name(servlet, body.name());
        AuditNote.change(servlet, "", body.name() + ": " + role.word() + rights);
        return Response.status(Response.Status.CREATED).entity(made).build();
    }

    /** Empty for root; a program makes no tokens, or a leaked one would never end. */
    private static String owner(Caller caller) throws RefusedException {
        if (caller.visitor().isEmpty()) {
            return "";
        }
        AuthenticatedUser visitor = caller.visitor().get();
        if (visitor.session().isEmpty()) {
            throw new RefusedException(ErrorCode.FORBIDDEN, Phrase.of("program-with-token-makes"));
        }
        if (visitor.session().get().granted() != null) {
            // There is no account that it could end with: it is the cluster's own.
            caller.require(OTHERS);
            return "";
        }
        return visitor.session().get().ofRoot() ? "" : caller.account();
    }

    /** Removes a token. */
    @DELETE
    @Path("{name}")
    @Needs("own")
    @Operation(summary = "Revoke an API token")
    @APIResponse(responseCode = "200", description = "Removed")
    public PeopleResource.Removed remove(
            @PathParam("name") String name, @Context SecurityContext request)
            throws RefusedException {
        Caller caller = Caller.of(request);
        Optional<String> account = account(caller);
        boolean own =
                source.access().accounts().tokens().stream()
                        .anyMatch(
                                token ->
                                        token.name().equals(name)
                                                && account.equals(Optional.of(token.by())));
        if (!own) {
            caller.require(OTHERS);
        }
        source.access().accounts().removeToken(name, caller.getName());
        return new PeopleResource.Removed(name);
    }
}
