package io.understudy.web.devices;

import io.understudy.ejb.devices.InventoryImportTarget;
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

/** Imports devices from spreadsheets. */
@Path("devices/imports")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class DeviceImportResource {

    @Inject private Imports imports;

    @POST
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(ImportService.MAX_FILE_BYTES)
    @Needs(DevicePermissions.CHANGE)
    @Operation(
            summary = "Import devices from CSV or XLSX, all or nothing",
            description =
                    "Each row is a device. Fields without a column keep their values."
                            + " Headings may be in any language of the console.")
    public SheetReport run(
            InputStream file,
            @Parameter(description = "true previews the changes") @QueryParam("dryRun")
                    String dryRun,
            @BeanParam SheetOptions options,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        return imports.run(
                BuiltInService.DEVICES,
                InventoryImportTarget.KIND,
                file,
                options,
                Malformed.flag("dryRun", dryRun) ? "" : Caller.of(caller).getName(),
                request);
    }

    @GET
    @Needs(DevicePermissions.READ)
    @Operation(summary = "List the last 20 imports, newest first")
    public List<PastImport> history() throws ServiceException {
        return imports.history(BuiltInService.DEVICES);
    }

    @DELETE
    @Path("{id}")
    @Needs(DevicePermissions.CHANGE)
    @Operation(summary = "Undo an import; devices that were edited since are kept")
    public PastImport undo(@PathParam("id") long id, @Context HttpServletRequest request)
            throws ServiceException {
        return imports.undo(BuiltInService.DEVICES, id, request);
    }
}
