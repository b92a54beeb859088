package io.understudy.web.notice;

import io.understudy.alerts.api.Alerts;
import io.understudy.core.view.NoticesView;
import io.understudy.core.view.NoticesView.Trial;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.Subsystems;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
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
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The destinations that are told what is the matter with the cluster. */
@Path("notices")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class NoticeResource {

    private static final Pattern TAG = Pattern.compile("\"([^\"]+)\"");

    @Inject private Subsystems source;
    @Context private SecurityContext caller;
    @Context private HttpServletRequest request;

    /**
     * The settings that are to be in force.
     *
     * @param settings all of them, by the keys of docs/operate/alerts.md
     */
    public record Wanted(Map<String, Object> settings) {}

    /** Returns settings and results. */
    @GET
    @Needs("notices.read")
    @Operation(summary = "Get the alert settings, without secrets, and the delivery status")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = NoticesView.class)))
    public Response notices() throws RefusedException {
        return answer(source.notices().view());
    }

    private static Response answer(NoticesView view) {
        return Response.ok(view).tag(new EntityTag(view.version())).build();
    }

    /** Changes the settings. */
    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("notices.change")
    @Operation(
            summary = "Change the alert settings, all or nothing",
            description =
                    "Needs `If-Match`. An omitted secret is kept if address and user"
                            + " are unchanged.")
    @APIResponse(
            responseCode = "200",
            description = "Applied",
            content = @Content(schema = @Schema(implementation = NoticesView.class)))
    @APIResponse(responseCode = "412", description = "Changed since it was read")
    @APIResponse(responseCode = "422", description = "Invalid; see `problems`")
    @APIResponse(responseCode = "428", description = "If-Match is missing")
    public Response change(Wanted body, @HeaderParam(HttpHeaders.IF_MATCH) String version)
            throws RefusedException, InvalidConfigurationException {
        if (body == null || body.settings() == null) {
            throw Malformed.lacks("settings");
        }
        Alerts.Changed changed =
                source.notices()
                        .change(body.settings(), expected(version), Caller.of(caller).getName());
        AuditNote.change(
                request,
                changed.before().settings().toString(),
                (changed.secrets() ? "secrets " + AuditNote.CHANGED + ", " : "")
                        + changed.after().settings());
        return answer(changed.after());
    }

    private static Optional<String> expected(String version) throws RefusedException {
        if (version == null) {
            throw new RefusedException(
                    ErrorCode.CONDITION_MISSING,
                    Phrase.of("header-ifmatch-missing-version"),
                    Phrase.of("read-send-version-with"));
        }
        if (version.strip().equals("*")) {
            return Optional.empty();
        }
        Matcher tag = TAG.matcher(version.strip());
        if (!tag.matches()) {
            throw Malformed.value("If-Match", version, Phrase.of("write-version"));
        }
        return Optional.of(tag.group(1));
    }

    /** Tries a destination. */
    @POST
    @Path("destinations/{name}/test")
    @Needs("notices.test")
    @Operation(summary = "Send a test alert from every node; returns within 15 s")
    @APIResponse(responseCode = "200", description = "One result per node")
    @APIResponse(responseCode = "404", description = "There is no such destination")
    public List<Trial> test(@PathParam("name") String name) throws RefusedException {
        AuditNote.comment(request, "tried " + name);
        return source.notices().tryOut(name, Caller.of(caller).getName());
    }
}
