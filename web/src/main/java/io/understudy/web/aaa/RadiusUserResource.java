package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.nameIfSet;
import static io.understudy.web.aaa.AaaParameters.orEmpty;
import static io.understudy.web.aaa.AaaParameters.pageSize;
import static io.understudy.web.aaa.AaaParameters.required;

import io.understudy.aaa.view.UserAccess;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.quota.UsageService;
import io.understudy.ejb.aaa.user.NetworkUser;
import io.understudy.ejb.aaa.user.NetworkUsers;
import io.understudy.ejb.aaa.user.RadiusUserService;
import io.understudy.ejb.aaa.user.UserFilter;
import io.understudy.ejb.aaa.user.UserRequest;
import io.understudy.ejb.management.SortOrder;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.part.CsvExport;
import io.understudy.web.part.SortParameter;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** REST resource for RADIUS users. */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RadiusUserResource {

    private static final int MAX_NAMES = 50;

    @Inject private RadiusUserService users;
    @Inject private UsageService usage;

    /** Lists users by name. */
    @GET
    @Path("users")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List users by name, without passwords")
    public NetworkUsers list(
            @Parameter(description = "Part of the name, note or host") @QueryParam("text")
                    String text,
            @Parameter(description = "Only users with an expiry date") @QueryParam("guests")
                    String guests,
            @Parameter(
                            description =
                                    "Only accounts without a password whose name looks like a MAC"
                                            + " address that no device has seen")
                    @QueryParam("unverified")
                    String unverified,
            @Parameter(description = AaaParameters.AFTER) @QueryParam("after") String after,
            @Parameter(description = AaaParameters.LIMIT) @QueryParam("limit") String limit,
            @Parameter(description = SortParameter.DESCRIPTION + "name (default)")
                    @QueryParam("sort")
                    String sort,
            @Parameter(description = "Only the members of this group") @QueryParam("group")
                    String group,
            @Parameter(
                            description =
                                    "Only users that are blocked, online, have a token, or are a voucher: blocked, online, token, voucher")
                    @QueryParam("state")
                    String state,
            @Parameter(description = "Leave out vouchers") @QueryParam("withoutVouchers")
                    String withoutVouchers)
            throws RefusedException, ServiceException {
        SortOrder order = SortParameter.parse(sort, "name");
        UserFilter filter =
                new UserFilter(
                        orEmpty(text),
                        Malformed.flag("guests", guests),
                        Malformed.flag("unverified", unverified),
                        orEmpty(group),
                        state(state),
                        Malformed.flag("withoutVouchers", withoutVouchers));
        return users.list(filter, order, orEmpty(after), pageSize(limit));
    }

    private static UserFilter.State state(String text) throws RefusedException {
        return orEmpty(text).isEmpty()
                ? UserFilter.State.ANY
                : Stream.of(UserFilter.State.values())
                        .filter(one -> one.name().equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        Malformed.value(
                                                "state",
                                                text,
                                                Phrase.of(
                                                        "write-like",
                                                        "blocked|online|token|voucher",
                                                        "online")));
    }

    /** Gets effective policies. */
    @GET
    @Path("access")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get the effective policy, quota state and session count of users")
    public List<UserAccess> access(
            @Parameter(description = "A user; repeat it for up to 50", required = true)
                    @QueryParam("name")
                    List<String> names)
            throws RefusedException, ServiceException {
        if (names.isEmpty()) {
            throw Malformed.lacks("name");
        }
        if (names.size() > MAX_NAMES) {
            throw Malformed.because(Phrase.of("too-many-names", MAX_NAMES));
        }
        return usage.access(names);
    }

    /** Exports users as CSV. */
    @GET
    @Path("users")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Export users as CSV, without passwords; the list's filters apply")
    @Produces("text/csv;charset=UTF-8;qs=0.5")
    public InputStream export(
            @QueryParam("text") String text,
            @QueryParam("guests") String guests,
            @QueryParam("unverified") String unverified,
            @QueryParam("group") String group,
            @QueryParam("state") String state)
            throws RefusedException, ServiceException {
        UserFilter filter =
                new UserFilter(
                        orEmpty(text),
                        Malformed.flag("guests", guests),
                        Malformed.flag("unverified", unverified),
                        orEmpty(group),
                        state(state),
                        false);
        return CsvExport.of(writer -> users.export(filter, writer));
    }

    /** Gets a user. */
    @GET
    @Path("users/{name: .+}")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get a user, without the password")
    public NetworkUser get(@PathParam("name") String name) throws ServiceException {
        return users.get(name);
    }

    /** Creates a user. */
    @POST
    @Path("users")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Create a user")
    @APIResponse(
            responseCode = "201",
            description = "Created",
            content = @Content(schema = @Schema(implementation = NetworkUser.class)))
    @APIResponse(responseCode = "409", description = "The name is in use")
    public Response create(UserRequest body, @Context HttpServletRequest request)
            throws ServiceException {
        NetworkUser user = users.create(body);
        RecordedChange.note(request, null, user, nameIfSet("password", body.password()));
        return Response.status(Response.Status.CREATED).entity(user).build();
    }

    /** Updates a user. */
    @PUT
    @Path("users/{name: .+}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(
            summary = "Update a user",
            description =
                    "Omitted fields are cleared, except the password. A stale 'version' gives 409.")
    public NetworkUser update(
            @PathParam("name") String name, UserRequest body, @Context HttpServletRequest request)
            throws ServiceException {
        Updated<NetworkUser> user = users.update(name, body);
        RecordedChange.note(
                request, user.before(), user.after(), nameIfSet("password", body.password()));
        return user.after();
    }

    /** Deletes a user. */
    @DELETE
    @Path("users/{name: .+}")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Delete a user; open sessions continue")
    public NetworkUser delete(@PathParam("name") String name, @Context HttpServletRequest request)
            throws ServiceException {
        NetworkUser user = users.delete(name);
        RecordedChange.note(request, user, null, "");
        return user;
    }

    /** Gets a user named in the query. */
    @GET
    @Path("user")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get a user named in the query")
    public NetworkUser getByQuery(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name)
            throws RefusedException, ServiceException {
        return get(required("name", name));
    }

    /** Updates a user named in the query. */
    @PUT
    @Path("user")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Update a user named in the query")
    public NetworkUser updateByQuery(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            UserRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.comment(request, required("name", name));
        return update(name, body, request);
    }

    /** Deletes a user named in the query. */
    @DELETE
    @Path("user")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Delete a user named in the query")
    public NetworkUser deleteByQuery(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.comment(request, required("name", name));
        return delete(name, request);
    }
}
