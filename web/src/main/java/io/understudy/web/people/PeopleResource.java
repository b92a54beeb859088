package io.understudy.web.people;

import io.understudy.access.api.AdminAccounts;
import io.understudy.access.role.Permissions;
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
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The accounts of people. */
@Path("people")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class PeopleResource {

    private static final Pattern VERSION = Pattern.compile("\"(\\d{1,18})\"");

    @Inject private NodeSource source;
    @Context private SecurityContext caller;
    @Context private HttpServletRequest request;

    /**
     * An account to be made or changed.
     *
     * @param name of a new one; null of one that is there
     * @param role viewer, operator or administrator; null: as it is
     * @param password null: as it is
     */
    public record Order(String name, String role, String password) {}

    /**
     * What was removed.
     *
     * @param name of the account
     */
    public record Removed(String name) {}

    /**
     * A way in for root.
     *
     * @param url to be opened once, within the hour
     * @param first whether it makes the first administrator
     */
    public record Link(String url, boolean first) {}

    /** Returns all accounts. */
    @GET
    @Path("accounts")
    @Needs("people.read")
    @Operation(summary = "List the accounts by name")
    public List<AdminAccounts.AccountView> accounts() throws RefusedException {
        return source.access().accounts().accounts();
    }

    /** Returns the table of who may do what. */
    @GET
    @Path("permissions")
    @Needs("people.read")
    @Operation(summary = "List the permissions of each role")
    public List<Permissions.Row> permissions() {
        return PermissionTable.get().rows();
    }

    /** Makes an account. */
    @POST
    @Path("accounts")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("people.change")
    @Operation(summary = "Create an account")
    @APIResponse(
            responseCode = "201",
            description = "Created",
            content = @Content(schema = @Schema(implementation = AdminAccounts.AccountView.class)))
    @APIResponse(responseCode = "409", description = "The name is taken")
    public Response add(Order body) throws RefusedException {
        if (body == null || body.name() == null || body.password() == null) {
            throw Malformed.lacks("name", "password");
        }
        AdminAccounts.AccountView made =
                source.access()
                        .accounts()
                        .add(
                                body.name(),
                                role(body.role()).orElse(Role.VIEWER),
                                body.password(),
                                Caller.of(caller).getName());
        AuditNote.name(request, made.name());
        AuditNote.change(request, "", made.name() + ": " + made.role());
        return Response.status(Response.Status.CREATED).tag(tag(made)).entity(made).build();
    }

    private static EntityTag tag(AdminAccounts.AccountView account) {
        return new EntityTag(Long.toString(account.version()));
    }

    static Optional<Role> role(String word) throws RefusedException {
        if (word == null) {
            return Optional.empty();
        }
        Optional<Role> role = Role.of(word);
        if (role.isEmpty()) {
            throw Malformed.value(
                    "role", word, Phrase.of("write-one-of", "viewer, operator, administrator"));
        }
        return role;
    }

    /** Changes role or password. */
    @PUT
    @Path("accounts/{name}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("people.change")
    @Operation(
            summary = "Change an account's role or password, and end its sessions",
            description = "`If-Match` must be the account's `version` in quotes, or `*`.")
    @APIResponse(
            responseCode = "200",
            description = "Changed",
            content = @Content(schema = @Schema(implementation = AdminAccounts.AccountView.class)))
    @APIResponse(responseCode = "412", description = "Changed since it was read")
    public Response change(
            @PathParam("name") String name,
            Order body,
            @HeaderParam(HttpHeaders.IF_MATCH) String version)
            throws RefusedException {
        if (body == null || body.name() != null) {
            throw Malformed.lacks("role", "password");
        }
        String before = roleOf(name);
        AdminAccounts.AccountView changed =
                source.access()
                        .accounts()
                        .change(
                                name,
                                version(version),
                                role(body.role()),
                                Optional.ofNullable(body.password()),
                                Caller.of(caller).getName());
        String secret = body.password() == null ? "" : ", password " + AuditNote.CHANGED;
        AuditNote.change(request, before, changed.role() + secret);
        return Response.ok(changed).tag(tag(changed)).build();
    }

    /** Empty where there is no such account, which is refused later. */
    private String roleOf(String name) throws RefusedException {
        return source.access().accounts().accounts().stream()
                .filter(one -> one.name().equals(name))
                .map(AdminAccounts.AccountView::role)
                .findFirst()
                .orElse("");
    }

    /** Removes an account. */
    @DELETE
    @Path("accounts/{name}")
    @Needs("people.change")
    @Operation(
            summary = "Delete an account with its sessions and tokens",
            description = "Needs `If-Match`.")
    @APIResponse(responseCode = "200", description = "Removed")
    @APIResponse(responseCode = "412", description = "Changed since it was read")
    public Removed remove(
            @PathParam("name") String name, @HeaderParam(HttpHeaders.IF_MATCH) String version)
            throws RefusedException {
        String before = roleOf(name);
        source.access().accounts().remove(name, version(version), Caller.of(caller).getName());
        AuditNote.change(request, before, "");
        return new Removed(name);
    }

    /** Removes the TOTP token of an account. */
    @DELETE
    @Path("accounts/{name}/totp")
    @Needs("people.change")
    @Operation(summary = "Remove an account's TOTP token and recovery codes, and end its sessions")
    public AdminAccounts.AccountView resetTotp(@PathParam("name") String name)
            throws RefusedException {
        return source.access().secondFactors().reset(name, Caller.of(caller).getName());
    }

    /** Of two who change one account the second must learn of the first (RFC 6585, 3). */
    static Optional<Long> version(String ifMatch) throws RefusedException {
        if (ifMatch == null) {
            throw new RefusedException(
                    ErrorCode.CONDITION_MISSING,
                    Phrase.of("header-ifmatch-missing-version"),
                    Phrase.of("read-send-version-with"));
        }
        if (ifMatch.strip().equals("*")) {
            return Optional.empty();
        }
        Matcher tag = VERSION.matcher(ifMatch.strip());
        if (!tag.matches()) {
            throw Malformed.value("If-Match", ifMatch, Phrase.of("write-version"));
        }
        return Optional.of(Long.parseLong(tag.group(1)));
    }

    /** Makes a link for root. */
    @POST
    @Path("links")
    @Needs("people.change")
    @Operation(
            summary = "Create a one-time administrator sign-in link",
            description =
                    "Valid for an hour. Needs the token file, and a request from the"
                            + " node's own host.")
    @APIResponse(responseCode = "200", description = "The link")
    public Link link() throws RefusedException {
        Caller root = Caller.of(caller);
        if (root.visitor().isPresent()) {
            throw new RefusedException(
                    ErrorCode.FORBIDDEN,
                    Phrase.of("links-are-made-by"),
                    Phrase.of("say-understudy-people-link"));
        }
        boolean first = source.access().sessions().lacksAdministrator();
        return new Link(source.access().sessions().link(root.getName()), first);
    }
}
