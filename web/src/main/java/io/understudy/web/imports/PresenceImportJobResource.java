package io.understudy.web.imports;

import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.json.TakesFile;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.io.InputStream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Imports chat users in the background. */
@Path("presence/import-jobs")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class PresenceImportJobResource {

    @Inject private Imports imports;
    @Context private SecurityContext security;
    @Context private HttpServletRequest request;

    /** Starts a preview or an import. */
    @POST
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(ImportService.MAX_FILE_BYTES)
    @Needs("presence.change")
    @Operation(summary = "Start an import of chat users from CSV or .xlsx")
    @APIResponse(
            responseCode = "202",
            description = "The job has started",
            content = @Content(schema = @Schema(implementation = ImportJobView.class)))
    public Response start(
            InputStream file,
            @Parameter(description = "true: preview only") @QueryParam("dryRun") String dryRun,
            @BeanParam SheetOptions options)
            throws RefusedException, ServiceException {
        String who = Malformed.flag("dryRun", dryRun) ? "" : Caller.of(security).getName();
        return imports.start(BuiltInService.PRESENCE, "users", file, options, who, request);
    }

    /** Returns the progress or the result of a job. */
    @GET
    @Path("{id}")
    @Needs("presence.change")
    @Operation(summary = "Get the progress or result of an import job on this node")
    public ImportJobView get(
            @Parameter(description = "The ID of the job") @PathParam("id") String id)
            throws ServiceException {
        return ImportJobView.of(imports.job(BuiltInService.PRESENCE, id), request);
    }
}
