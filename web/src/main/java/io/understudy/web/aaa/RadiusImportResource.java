package io.understudy.web.aaa;

import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetReport;
import io.understudy.web.imports.Imports;
import io.understudy.web.imports.SheetOptions;
import io.understudy.web.json.TakesFile;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.io.InputStream;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for importing RADIUS users and devices from spreadsheets. */
@Path("aaa/imports")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RadiusImportResource {

    private static final String USERS = "users";

    @Inject private Imports imports;

    /** Previews or imports a spreadsheet. */
    @POST
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(ImportService.MAX_FILE_BYTES)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(
            summary = "Import up to 200,000 users or devices from CSV or .xlsx, all or none",
            description =
                    "Each row is one object. Fields without a column keep their values."
                            + " Headings may be in any language of the console.")
    public SheetReport run(
            InputStream file,
            @Parameter(description = "users or devices") @QueryParam("kind") String kind,
            @Parameter(description = "true for a preview") @QueryParam("dryRun") String dryRun,
            @BeanParam SheetOptions options,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        if (!USERS.equals(kind)) {
            Caller.of(caller).require(AaaPermissions.CHANGE_DEVICES);
        }
        boolean plan = Malformed.flag("dryRun", dryRun);
        return imports.run(
                BuiltInService.AAA,
                kind,
                file,
                options,
                plan ? "" : Caller.of(caller).getName(),
                request);
    }

    /** Returns the last imports. */
    @GET
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List the last 20 imports, newest first")
    public List<PastImport> history() throws ServiceException {
        return imports.history(BuiltInService.AAA);
    }

    /** Undoes an import. */
    @DELETE
    @Path("{id}")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Undo an import; objects that were edited since are kept")
    public PastImport undo(
            @PathParam("id") long id,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        for (PastImport one : history()) {
            if (one.id() == id && !USERS.equals(one.kind())) {
                Caller.of(caller).require(AaaPermissions.CHANGE_DEVICES);
            }
        }
        return imports.undo(BuiltInService.AAA, id, request);
    }
}
