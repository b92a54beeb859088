package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.orEmpty;
import static io.understudy.web.aaa.AaaParameters.pageSize;
import static io.understudy.web.aaa.AaaParameters.required;

import io.understudy.aaa.policy.VoucherNames;
import io.understudy.aaa.view.TrialLogin;
import io.understudy.aaa.view.TrialOutcome;
import io.understudy.ejb.aaa.activity.LoginDiagnosis;
import io.understudy.ejb.aaa.activity.LoginEntries;
import io.understudy.ejb.aaa.activity.LoginStatistics;
import io.understudy.ejb.aaa.activity.RadiusLoginService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for the authentication log and test logins. */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RadiusLoginResource {

    private static final String SUBJECT = "A user, a MAC address in any spelling, or a device";

    @Inject private RadiusLoginService logins;

    /** Lists the logins of the last 30 days. */
    @GET
    @Path("logins")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List the logins of the last 30 days, newest first")
    public LoginEntries list(
            @Parameter(description = SUBJECT) @QueryParam("text") String text,
            @Parameter(description = "Only rejected logins") @QueryParam("refused") String refused,
            @Parameter(description = AaaParameters.AFTER) @QueryParam("after") String after,
            @Parameter(description = AaaParameters.LIMIT) @QueryParam("limit") String limit)
            throws RefusedException, ServiceException {
        return logins.list(
                orEmpty(text), Malformed.flag("refused", refused), orEmpty(after), pageSize(limit));
    }

    /** Explains the last rejection of a user, MAC address or device. */
    @GET
    @Path("why")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Explain the last rejection of a user, MAC address or device")
    public LoginDiagnosis diagnose(
            @Parameter(description = SUBJECT, required = true) @QueryParam("text") String text)
            throws RefusedException, ServiceException {
        return logins.diagnose(required("text", text));
    }

    /** Gets the login statistics of the last 24 hours. */
    @GET
    @Path("statistics")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get the login statistics of the last 24 hours")
    public LoginStatistics statistics() throws ServiceException {
        return logins.statistics();
    }

    /** Tests a PAP login on this node's server. */
    @POST
    @Path("trial")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Test a PAP login on this node's server, without a device")
    public TrialOutcome test(TrialLogin body, @Context HttpServletRequest request)
            throws ServiceException {
        TrialOutcome outcome = logins.test(body);
        AuditNote.comment(
                request,
                VoucherNames.masked(body.user())
                        + ": "
                        + (outcome.accepted() ? "accepted" : outcome.reason().text()));
        return outcome;
    }
}
