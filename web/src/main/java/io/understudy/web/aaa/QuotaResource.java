package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.required;

import io.understudy.aaa.view.UserUsage;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.quota.Limits;
import io.understudy.ejb.aaa.quota.LimitsRequest;
import io.understudy.ejb.aaa.quota.LimitsService;
import io.understudy.ejb.aaa.quota.TopUpRequest;
import io.understudy.ejb.aaa.quota.UsageService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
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
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for the quotas and pools of RADIUS users and groups, and for usage. */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class QuotaResource {

    private static final String REPLACES =
            "Omitted fields are cleared. A stale 'version' gives 409.";

    @Inject private LimitsService limits;
    @Inject private UsageService usage;

    /** Lists the quotas and pools of all groups. */
    @GET
    @Path("limits/groups")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List the quotas and pools of all groups")
    public List<Limits> listGroupLimits() throws ServiceException {
        return limits.ofGroups();
    }

    /** Sets the quotas and pools of a group. */
    @PUT
    @Path("limits/group")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(
            summary = "Set the quotas and pools of a new or existing group",
            description = REPLACES)
    public Limits updateGroupLimits(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            LimitsRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.name(request, required("name", name));
        return audited(limits.updateGroup(name, body), request);
    }

    /** Gets a user's own quotas and pools. */
    @GET
    @Path("limits/user")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get a user's own quotas and pools")
    public Limits getUserLimits(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name)
            throws RefusedException, ServiceException {
        return limits.ofUser(required("name", name));
    }

    /** Sets a user's own quotas and pools. */
    @PUT
    @Path("limits/user")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Set a user's own quotas and pools", description = REPLACES)
    public Limits updateUserLimits(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            LimitsRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.name(request, required("name", name));
        return audited(limits.updateUser(name, body), request);
    }

    /** Gets the use of a user's quotas. */
    @GET
    @Path("usage")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get the quotas that apply to a user, and their use")
    public UserUsage getUsage(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name)
            throws RefusedException, ServiceException {
        return usage.usage(required("name", name));
    }

    /** Renews a user's quotas. */
    @POST
    @Path("usage/renewals")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Make all quotas of a user start again at zero")
    public UserUsage renewQuotas(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.name(request, required("name", name));
        return audited(usage.renew(name), request);
    }

    /** Tops up a user's quota. */
    @POST
    @Path("usage/top-ups")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Add time or data to a user's quota for its current period")
    public UserUsage topUpQuota(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            TopUpRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.name(request, required("name", name));
        return audited(usage.topUp(name, body), request);
    }

    private static <T> T audited(Updated<T> change, HttpServletRequest request) {
        RecordedChange.note(request, change.before(), change.after(), "");
        return change.after();
    }
}
