package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.orEmpty;
import static io.understudy.web.aaa.AaaParameters.pageSize;

import io.understudy.ejb.aaa.activity.RadiusSessionService;
import io.understudy.ejb.aaa.activity.SessionAnswer;
import io.understudy.ejb.aaa.activity.SessionChangeRequest;
import io.understudy.ejb.aaa.activity.UserSessions;
import io.understudy.ejb.management.SortOrder;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.part.SortParameter;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for accounting sessions. */
@Path("aaa/sessions")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RadiusSessionResource {

    @Inject private RadiusSessionService sessions;

    /** Lists open sessions. */
    @GET
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List open sessions, newest first")
    public UserSessions list(
            @Parameter(description = "A user, MAC address, IP address or device")
                    @QueryParam("text")
                    String text,
            @Parameter(description = "List this user's sessions of the last 90 days instead")
                    @QueryParam("user")
                    String user,
            @Parameter(description = AaaParameters.AFTER) @QueryParam("after") String after,
            @Parameter(description = AaaParameters.LIMIT) @QueryParam("limit") String limit,
            @Parameter(
                            description =
                                    SortParameter.DESCRIPTION
                                            + "-since (default), user, address, traffic")
                    @QueryParam("sort")
                    String sort)
            throws RefusedException, ServiceException {
        SortOrder order = SortParameter.parse(sort, "-since", "user", "address", "traffic");
        return orEmpty(user).isEmpty()
                ? sessions.listOpen(orEmpty(text), order, orEmpty(after), pageSize(limit))
                : sessions.listByUser(user, order, orEmpty(after), pageSize(limit));
    }

    /** Disconnects a session. */
    @DELETE
    @Path("{id}")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Disconnect a session; returns the device's answer")
    public SessionAnswer disconnect(
            @PathParam("id") long id,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws ServiceException {
        return audited(sessions.disconnect(id, Caller.of(caller).getName()), request);
    }

    /** Changes a session's authorization (CoA). */
    @PUT
    @Path("{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Change a session's authorization (CoA); returns the device's answer")
    public SessionAnswer change(
            @PathParam("id") long id,
            SessionChangeRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws ServiceException {
        SessionAnswer answer = sessions.change(id, body, Caller.of(caller).getName());
        AuditNote.change(request, "", withoutSecrets(body.attributes()));
        return audited(answer, request);
    }

    private static SessionAnswer audited(SessionAnswer answer, HttpServletRequest request) {
        AuditNote.comment(request, answer.outcome() + ": " + answer.words());
        if (!answer.succeeded()) {
            AuditNote.outcome(request, answer.outcome());
        }
        return answer;
    }

    /** Vendor pairs and URLs may carry keys, so the record says only that they were set. */
    private static String withoutSecrets(Map<String, String> attributes) {
        Map<String, String> shown = new LinkedHashMap<>(attributes);
        shown.replaceAll(
                (name, value) ->
                        name.matches("(?is).*(av-?pair|url|pass|secret|psk|key).*")
                                ? AuditNote.CHANGED
                                : value);
        return shown.toString();
    }
}
