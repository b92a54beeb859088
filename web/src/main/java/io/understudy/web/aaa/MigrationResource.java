package io.understudy.web.aaa;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.ejb.aaa.migration.MigrationReport;
import io.understudy.ejb.aaa.migration.MigrationService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.json.TakesFile;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.io.InputStream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for importing a FreeRADIUS site. */
@Path("aaa/migrations")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class MigrationResource {

    @Inject private MigrationService migrations;

    /** Previews or imports the rows of a FreeRADIUS site. */
    @POST
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(MigrationTable.MAX_BYTES)
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(
            summary = "Import a FreeRADIUS site, all or nothing",
            description = "The body is written by 'understudy radius import'.")
    public MigrationReport run(
            InputStream upload,
            @Parameter(description = "true for a preview") @QueryParam("dryRun") String dryRun,
            @Parameter(description = "true to replace existing users, groups and clients")
                    @QueryParam("replace")
                    String replace,
            @Context SecurityContext security,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        Caller caller = Caller.of(security);
        caller.require(AaaPermissions.CHANGE_USERS);
        boolean replaces = Malformed.flag("replace", replace);
        MigrationReport report =
                migrations.run(
                        upload, replaces, Malformed.flag("dryRun", dryRun) ? "" : caller.getName());
        AuditNote.comment(request, report.stored() ? summary(report, replaces) : "nothing changed");
        return report;
    }

    private static String summary(MigrationReport report, boolean replaces) {
        return "users=%s groups=%s clients=%s sessions=%s addresses=%s replaced=%s"
                        .formatted(
                                report.users(),
                                report.groups(),
                                report.clients(),
                                report.sessions(),
                                report.addresses(),
                                report.existing())
                + (replaces && report.removed() > 0 ? " removed=" + report.removed() : "");
    }
}
