package io.understudy.web.licences;

import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.licences.sheet.LicenceExportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetReport;
import io.understudy.web.imports.Imports;
import io.understudy.web.imports.SheetOptions;
import io.understudy.web.json.TakesFile;
import io.understudy.web.part.CsvExport;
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

/** Spreadsheet imports and CSV exports of licence data. */
@Path("licences")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class LicenceSheetResource {

    @Inject private LicenceExportService exports;
    @Inject private Imports imports;
    @Context private SecurityContext security;
    @Context private HttpServletRequest request;

    @GET
    @Path("tables/{kind}")
    @Produces("text/csv;charset=UTF-8")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Export accounts, entitlements, usage, registrations or classes as CSV")
    public InputStream export(@PathParam("kind") String kind) throws ServiceException {
        return CsvExport.of(writer -> exports.export(kind, writer));
    }

    @POST
    @Path("imports")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(ImportService.MAX_FILE_BYTES)
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Import a CSV or XLSX file, all rows or none")
    public SheetReport runImport(
            InputStream file,
            @Parameter(description = "accounts, entitlements or classes") @QueryParam("kind")
                    String kind,
            @Parameter(description = "true: only preview the changes") @QueryParam("dryRun")
                    String dryRun,
            @BeanParam SheetOptions options)
            throws RefusedException, ServiceException {
        String who = Malformed.flag("dryRun", dryRun) ? "" : Caller.of(security).getName();
        return imports.run(BuiltInService.LICENCES, kind, file, options, who, request);
    }

    @GET
    @Path("imports")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "List the last 20 imports, newest first")
    public List<PastImport> history() throws ServiceException {
        return imports.history(BuiltInService.LICENCES);
    }

    @DELETE
    @Path("imports/{id}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Undo an import; what was changed or used since stays")
    public PastImport undo(@PathParam("id") long id) throws ServiceException {
        return imports.undo(BuiltInService.LICENCES, id, request);
    }
}
