package io.understudy.web.configuration;

import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.SavedText;
import io.understudy.node.face.ApplyView;
import io.understudy.node.face.ConfigurationDiff;
import io.understudy.node.face.ConfigurationRevision;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.FormerConfiguration;
import io.understudy.node.face.Groups;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import io.understudy.web.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The replicated configuration: the group files in force. */
@Path("configuration")
@RequestScoped
public class ConfigurationResource {

    private static final String YAML = "application/yaml";
    private static final String OLD_YAML = "text/yaml";

    /** JSON, but only for those who ask for it. */
    private static final String SECOND_CHOICE = "application/json;qs=0.5";

    /** Needed for what names a command, unit, agent, file or address. */
    private static final String COMMANDS = "configuration.commands";

    private static final Pattern STRONG_TAG = Pattern.compile("\"([^\"]*)\"");

    @Inject private NodeSource source;

    /** Returns the document in force; its version is the entity tag. */
    @GET
    @Produces({YAML, OLD_YAML})
    @Needs("configuration.read")
    @Operation(
            summary = "Get the current group files",
            description = "The `ETag` is their version.")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = String.class)))
    public Response document() throws RefusedException {
        ConfigurationView view = source.node().groups().configuration();
        return Response.ok(view.document()).tag(new EntityTag(view.version())).build();
    }

    /** Returns the version in force together with the document. */
    @GET
    @Produces(SECOND_CHOICE)
    @Needs("configuration.read")
    @Operation(summary = "Get them together with their version")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = ConfigurationView.class)))
    public Response view() throws RefusedException {
        ConfigurationView view = source.node().groups().configuration();
        return Response.ok(view).tag(new EntityTag(view.version())).build();
    }

    /** Returns what was in force before, each whole: applied again it is in force again. */
    @GET
    @Path("former")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(
            summary = "List at most 32 earlier configurations, newest first",
            description = "Apply a `document` to roll back to it.")
    public List<FormerConfiguration> former() throws RefusedException {
        return source.node().groups().formerConfigurations();
    }

    /** Returns a group file that somebody is writing as a form needs it. */
    @POST
    @Path("form")
    @Consumes({YAML, OLD_YAML})
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(
            summary = "Parse a group file for the console's form",
            description =
                    "Returns its `tree`, valid or not, and the choices and defaults of"
                            + " its `keys`. Nothing is changed or audited.")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = FormView.class)))
    @APIResponse(responseCode = "422", description = "Invalid YAML; see `problems`")
    public FormView form(byte[] document, @Context HttpHeaders headers)
            throws RefusedException, InvalidConfigurationException {
        return FormView.of(source.node().groups().written(text(document, headers)));
    }

    /** Makes the groups as the document says, all or nothing. */
    @PUT
    @Consumes({YAML, OLD_YAML})
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.change")
    @Operation(
            summary = "Apply group files, all or nothing",
            description =
                    "Returns the differences. Except for a dry run, `If-Match` must be"
                            + " the `ETag` that was read, or `*` for any version. The body is"
                            + " UTF-8, UTF-16, or in the `charset` of its `Content-Type`."
                            + " An enabled built-in service that it omits is kept.")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = ApplyView.class)))
    @APIResponse(responseCode = "412", description = "Another version is in force than If-Match")
    @APIResponse(responseCode = "428", description = "If-Match is missing")
    @APIResponse(responseCode = "422", description = "Invalid; see `problems`")
    public Response apply(
            byte[] document,
            @Context HttpHeaders headers,
            @Parameter(description = "true: only report the differences") @QueryParam("dryRun")
                    String dryRun,
            @Parameter(description = "The version that the change is based on")
                    @HeaderParam(HttpHeaders.IF_MATCH)
                    String ifMatch,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException, InvalidConfigurationException {
        boolean only = Malformed.flag("dryRun", dryRun);
        if (ifMatch == null && !only) {
            throw unconditional();
        }
        String text = text(document, headers);
        Groups groups = source.node().groups();
        ApplyView view =
                change(
                        (by, plan, base) -> groups.apply(text, by, plan, base),
                        only,
                        expected(ifMatch),
                        Caller.of(caller),
                        request,
                        summary -> summary);
        return respond(view, headers);
    }

    /** Returns the history, beginning with the current version. */
    @GET
    @Path("versions")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(
            summary = "List at most 32 versions, the current one first",
            description = "Includes those that only another node has.")
    public List<ConfigurationRevision> versions() throws RefusedException {
        return source.node().groups().revisions();
    }

    /** Compares two versions. */
    @GET
    @Path("diff")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(summary = "Compare two versions")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = ConfigurationDiff.class)))
    @APIResponse(responseCode = "404", description = "A version is not kept")
    public ConfigurationDiff diff(
            @Parameter(description = "Default: the version before `to`") @QueryParam("from")
                    String from,
            @Parameter(description = "Default: the current version") @QueryParam("to") String to)
            throws RefusedException {
        Groups groups = source.node().groups();
        return groups.diff(
                Optional.ofNullable(from), to == null ? groups.configuration().version() : to);
    }

    /** Applies an earlier version again. */
    @POST
    @Path("versions/{version}/rollback")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.change")
    @Operation(
            summary = "Roll back to a version",
            description =
                    "Stores its settings as a new version. Repeating it changes nothing."
                            + " Services that were enabled since, and new groups, are kept.")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = ApplyView.class)))
    @APIResponse(responseCode = "404", description = "The version is not kept")
    @APIResponse(responseCode = "412", description = "If-Match is not the current version")
    @APIResponse(responseCode = "422", description = "No longer valid; see `problems`")
    public Response rollBack(
            @PathParam("version") String version,
            @Context HttpHeaders headers,
            @Parameter(description = "true: only report the differences") @QueryParam("dryRun")
                    String dryRun,
            @Parameter(description = "The version that is expected to be current")
                    @HeaderParam(HttpHeaders.IF_MATCH)
                    String ifMatch,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException, InvalidConfigurationException {
        Groups groups = source.node().groups();
        ApplyView view =
                change(
                        (by, plan, base) -> groups.rollBack(version, by, plan, base),
                        Malformed.flag("dryRun", dryRun),
                        expected(ifMatch),
                        Caller.of(caller),
                        request,
                        summary -> Phrase.of("configuration.rolled-back", version, summary));
        return respond(view, headers);
    }

    /** An apply or a rollback. */
    private interface Update {
        ApplyView run(String by, boolean dryRun, Optional<String> expected)
                throws RefusedException, InvalidConfigurationException;
    }

    private ApplyView change(
            Update update,
            boolean dryRun,
            Optional<String> ifMatch,
            Caller by,
            HttpServletRequest request,
            UnaryOperator<Phrase> auditText)
            throws RefusedException, InvalidConfigurationException {
        Optional<String> expected = ifMatch;
        if (!dryRun && !by.isGranted(COMMANDS)) {
            ApplyView planned = update.run(by.getName(), true, expected);
            if (planned.commands()) {
                by.require(COMMANDS);
            }
            expected = Optional.of(planned.version());
        }
        String before = expected.orElse(source.node().groups().configuration().version());
        ApplyView view = update.run(by.getName(), dryRun, expected);
        AuditNote.change(request, before, view.version());
        if (!dryRun) {
            summary(before, view)
                    .map(auditText)
                    .ifPresent(text -> AuditNote.summary(request, text));
        }
        return view;
    }

    /** The change is made, so a version that is missing from the history must not fail it. */
    private Optional<Phrase> summary(String before, ApplyView view) {
        try {
            return Optional.of(
                    source.node().groups().diff(Optional.of(before), view.version()).summary());
        } catch (RefusedException notKept) {
            return Optional.empty();
        }
    }

    private static Response respond(ApplyView view, HttpHeaders headers) {
        return Response.ok(view.told(Messages.in(locale(headers))))
                .tag(new EntityTag(view.version()))
                .build();
    }

    private static Locale locale(HttpHeaders headers) {
        return Locale.forLanguageTag(
                Texts.choose(null, headers.getHeaderString(HttpHeaders.ACCEPT_LANGUAGE)));
    }

    /** Reads the body in the encoding that the request names, or that the bytes show. */
    private static String text(byte[] document, HttpHeaders headers)
            throws InvalidConfigurationException, RefusedException {
        MediaType type = headers.getMediaType();
        String named = type == null ? null : type.getParameters().get(MediaType.CHARSET_PARAMETER);
        try {
            Checked<String> text =
                    named == null
                            ? SavedText.read(document)
                            : SavedText.read(document, Charset.forName(named));
            if (text.isGood()) {
                return text.orThrow();
            }
            throw new InvalidConfigurationException(text.problems());
        } catch (IllegalArgumentException unknown) {
            throw Malformed.because(Phrase.of("encoding-unknown", named));
        }
    }

    private static Optional<String> expected(String ifMatch) throws RefusedException {
        if (ifMatch == null || ifMatch.strip().equals("*")) {
            return Optional.empty();
        }
        Matcher tag = STRONG_TAG.matcher(ifMatch.strip());
        if (tag.matches()) {
            return Optional.of(tag.group(1));
        }
        throw notOneTag(ifMatch);
    }

    /** Of two operators who change the same version one must learn of the other (RFC 6585, 3). */
    private static RefusedException unconditional() {
        return new RefusedException(
                ErrorCode.CONDITION_MISSING, Phrase.of("configuration-changed-only-on"));
    }

    private static RefusedException notOneTag(String ifMatch) {
        return Malformed.value("If-Match", ifMatch, Phrase.of("write-version"));
    }
}
