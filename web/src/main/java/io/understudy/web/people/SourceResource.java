package io.understudy.web.people;

import io.understudy.access.account.model.DirectorySettings;
import io.understudy.access.account.model.ProviderSettings;
import io.understudy.access.account.model.SignInSources;
import io.understudy.access.api.SignInSettings;
import io.understudy.access.role.Role;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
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
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The site's directory and the provider, which say who people are. */
@Path("people/sources")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class SourceResource {

    @Inject private NodeSource source;
    @Context private SecurityContext caller;
    @Context private HttpServletRequest request;

    /**
     * Somebody to be looked for.
     *
     * @param settings to be tried; null: those in force
     * @param name as it would be typed
     * @param password null: only look for the person
     */
    public record Trial(DirectorySettings settings, String name, String password) {}

    /**
     * The outcome of a trial.
     *
     * @param server which one answered
     * @param person the entry's whole name; empty: there is none, or several
     * @param proven whether the password is right
     * @param said what the server said of a password that it did not take
     * @param groups the whole names of all groups
     * @param role which these give; empty: none
     */
    public record Outcome(
            String server,
            String person,
            boolean proven,
            String said,
            List<String> groups,
            String role) {}

    /** Returns the settings. */
    @GET
    @Needs("people.read")
    @Operation(
            summary = "Get the LDAP and OpenID Connect settings, without secrets",
            description = "Changes need `count` in quotes as `If-Match`.")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = SignInSources.class)))
    public Response sources() throws RefusedException {
        return answer(settings().sources());
    }

    private SignInSettings settings() throws RefusedException {
        return source.access().signInSettings();
    }

    private static Response answer(SignInSources sources) {
        return Response.ok(sources).tag(new EntityTag(Long.toString(sources.count()))).build();
    }

    /** Sets the directory. */
    @PUT
    @Path("directory")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("people.change")
    @Operation(
            summary = "Set the LDAP directory, and end its users' sessions",
            description = "An omitted `password` is kept if the servers are unchanged.")
    @APIResponse(
            responseCode = "200",
            description = "Set",
            content = @Content(schema = @Schema(implementation = SignInSources.class)))
    @APIResponse(responseCode = "412", description = "Changed since it was read")
    public Response setDirectory(
            DirectorySettings body, @HeaderParam(HttpHeaders.IF_MATCH) String version)
            throws RefusedException {
        requireBody(body);
        return change(
                SignInSources::directory,
                !body.password().isEmpty(),
                version,
                (to, seen, by) -> to.setDirectory(Optional.of(body), seen, by));
    }

    private static void requireBody(Record body) throws RefusedException {
        if (body == null) {
            throw Malformed.because(Phrase.of("body-empty"));
        }
    }

    /** Sets one of the two, or removes it. */
    private interface Change {
        SignInSources in(SignInSettings settings, Optional<Long> version, String by)
                throws RefusedException;
    }

    private Response change(
            Function<SignInSources, Record> which, boolean secret, String version, Change change)
            throws RefusedException {
        Record before = which.apply(settings().sources());
        SignInSources sources =
                change.in(settings(), PeopleResource.version(version), Caller.of(caller).getName());
        Record after = which.apply(sources);
        String said = secret ? "password " + AuditNote.CHANGED + ", " : "";
        AuditNote.change(
                request,
                before == null ? "" : before.toString(),
                after == null ? "" : said + after);
        return answer(sources);
    }

    /** Removes the directory. */
    @DELETE
    @Path("directory")
    @Needs("people.change")
    @Operation(summary = "Remove the LDAP directory, and end its users' sessions")
    @APIResponse(
            responseCode = "200",
            description = "Removed",
            content = @Content(schema = @Schema(implementation = SignInSources.class)))
    public Response removeDirectory(@HeaderParam(HttpHeaders.IF_MATCH) String version)
            throws RefusedException {
        return change(
                SignInSources::directory,
                false,
                version,
                (from, seen, by) -> from.setDirectory(Optional.empty(), seen, by));
    }

    /** Tries the directory out. */
    @POST
    @Path("directory/trial")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("people.change")
    @Operation(summary = "Test an LDAP user's groups, role and password")
    @APIResponse(responseCode = "200", description = "What was found")
    @APIResponse(responseCode = "503", description = "No server could be asked")
    public Outcome tryDirectory(Trial body) throws RefusedException {
        if (body == null || body.name() == null) {
            throw Malformed.lacks("name");
        }
        DirectorySettings wanted =
                body.settings() == null ? settings().sources().directory() : body.settings();
        if (wanted == null) {
            throw Malformed.lacks("settings");
        }
        AuditNote.comment(request, "tried with " + body.name());
        SignInSettings.Found found =
                settings()
                        .tryDirectory(
                                wanted,
                                body.name(),
                                body.password() == null ? "" : body.password());
        return new Outcome(
                found.server(),
                found.person(),
                found.proven(),
                found.said(),
                found.groups(),
                found.role().map(Role::word).orElse(""));
    }

    /** Sets the provider. */
    @PUT
    @Path("provider")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("people.change")
    @Operation(
            summary = "Set the OpenID Connect provider, and end its users' sessions",
            description = "An omitted `secret` is kept if the provider is unchanged.")
    @APIResponse(
            responseCode = "200",
            description = "Set",
            content = @Content(schema = @Schema(implementation = SignInSources.class)))
    @APIResponse(responseCode = "412", description = "Changed since it was read")
    public Response setProvider(
            ProviderSettings body, @HeaderParam(HttpHeaders.IF_MATCH) String version)
            throws RefusedException {
        requireBody(body);
        return change(
                SignInSources::provider,
                !body.secret().isEmpty(),
                version,
                (to, seen, by) -> to.setProvider(Optional.of(body), seen, by));
    }

    /** Removes the provider. */
    @DELETE
    @Path("provider")
    @Needs("people.change")
    @Operation(summary = "Remove the OpenID Connect provider, and end its users' sessions")
    @APIResponse(
            responseCode = "200",
            description = "Removed",
            content = @Content(schema = @Schema(implementation = SignInSources.class)))
    public Response removeProvider(@HeaderParam(HttpHeaders.IF_MATCH) String version)
            throws RefusedException {
        return change(
                SignInSources::provider,
                false,
                version,
                (from, seen, by) -> from.setProvider(Optional.empty(), seen, by));
    }

    /** Tries the provider out. */
    @POST
    @Path("provider/trial")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("people.change")
    @Operation(summary = "Test the provider, and measure its clock offset in seconds")
    @APIResponse(responseCode = "200", description = "What it says")
    @APIResponse(responseCode = "503", description = "It could not be asked")
    public SignInSettings.Provider tryProvider(ProviderSettings body) throws RefusedException {
        requireBody(body);
        return settings().tryProvider(body);
    }
}
