package io.understudy.web.presence;

import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.presence.PresenceUser;
import io.understudy.ejb.presence.PresenceUserRequest;
import io.understudy.ejb.presence.PresenceUserService;
import io.understudy.ejb.presence.PresenceUsers;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetReport;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.imports.Imports;
import io.understudy.web.imports.SheetOptions;
import io.understudy.web.json.TakesFile;
import io.understudy.web.part.CsvExport;
import io.understudy.web.part.PageSize;
import io.understudy.web.part.SortParameter;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The users of the presence servers, one by one and as tables. */
@Path("presence")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class PresenceUserResource {

    @Inject private PresenceUserService users;
    @Inject private Imports imports;
    @Context private SecurityContext caller;
    @Context private HttpServletRequest request;

    /** Returns users. */
    @GET
    @Path("users")
    @Needs(PresencePermissions.USERS)
    @Operation(summary = "Users of the presence servers by name; 'next' goes on as 'after'")
    public PresenceUsers users(
            @Parameter(description = "In the name") @QueryParam("text") @DefaultValue("")
                    String text,
            @Parameter(description = "An instance") @QueryParam("home") @DefaultValue("")
                    String home,
            @QueryParam("after") @DefaultValue("") String after,
            @Parameter(description = "At most so many, 1 to 500, usually 50") @QueryParam("limit")
                    String limit,
            @Parameter(description = SortParameter.DESCRIPTION + "name (default), home")
                    @QueryParam("sort")
                    String sort)
            throws RefusedException, ServiceException {
        SortOrder order = SortParameter.parse(sort, "name", "home");
        return users.search(text, home, order, after, (int) PageSize.limit(limit));
    }

    /** Adds a user. */
    @POST
    @Path("users/{name}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(PresencePermissions.CHANGE)
    @Operation(summary = "Add a user of the presence servers; without 'home' one is chosen")
    public PresenceUser add(@PathParam("name") String name, PresenceUserRequest order)
            throws ServiceException {
        return users.create(name, order);
    }

    /** Changes a user. */
    @PUT
    @Path("users/{name}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(PresencePermissions.CHANGE)
    @Operation(
            summary =
                    "Give a user another password, which ends the user's sessions, or another home")
    public PresenceUser change(
            @PathParam("name") String name,
            PresenceUserRequest order,
            @Context HttpServletRequest request)
            throws ServiceException {
        PresenceUser before = users.find(name);
        PresenceUser changed = users.update(name, order);
        if (order.disabled() != null) {
            AuditNote.change(
                    request, "disabled=" + before.disabled(), "disabled=" + changed.disabled());
        }
        return changed;
    }

    /** Removes a user. */
    @DELETE
    @Path("users/{name}")
    @Needs(PresencePermissions.CHANGE)
    @Operation(summary = "Remove a user with contacts and waiting messages")
    public Map<String, String> remove(@PathParam("name") String name) throws ServiceException {
        users.remove(name);
        return Map.of("name", name);
    }

    /** Exports users. */
    @GET
    @Path("table")
    @Produces("text/csv;charset=UTF-8")
    @Needs(PresencePermissions.CHANGE)
    @Operation(
            summary =
                    "The matching users with their homes' addresses as CSV; the export is recorded")
    public InputStream table(
            @Parameter(description = "In the name") @QueryParam("text") @DefaultValue("")
                    String text,
            @Parameter(description = "An instance") @QueryParam("home") @DefaultValue("")
                    String home)
            throws ServiceException {
        return CsvExport.of(table -> users.export(text, home, table));
    }

    /** Says what a spreadsheet would change, or brings it in. */
    @POST
    @Path("imports")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(ImportService.MAX_FILE_BYTES)
    @Needs(PresencePermissions.CHANGE)
    @Operation(summary = "Import chat users from CSV or .xlsx, all or none")
    public SheetReport bring(
            InputStream file,
            @Parameter(description = "true: only say what would change") @QueryParam("dryRun")
                    String dryRun,
            @BeanParam SheetOptions options)
            throws RefusedException, ServiceException {
        String who = Malformed.flag("dryRun", dryRun) ? "" : Caller.of(caller).getName();
        return imports.run(BuiltInService.PRESENCE, "users", file, options, who, request);
    }

    /** Returns the last imports. */
    @GET
    @Path("imports")
    @Needs(PresencePermissions.CHANGE)
    @Operation(summary = "The last 20 imports of users of the presence servers, the newest first")
    public List<PastImport> past() throws ServiceException {
        return imports.history(BuiltInService.PRESENCE);
    }

    /** Takes an import back. */
    @DELETE
    @Path("imports/{id}")
    @Needs(PresencePermissions.CHANGE)
    @Operation(
            summary = "Undo an import of users of the presence servers; those changed since stay")
    public PastImport undo(@PathParam("id") long id) throws ServiceException {
        return imports.undo(BuiltInService.PRESENCE, id, request);
    }
}
