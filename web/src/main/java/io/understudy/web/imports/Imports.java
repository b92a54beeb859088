package io.understudy.web.imports;

import static java.util.Objects.requireNonNullElse;

import io.understudy.ejb.imports.ImportJob;
import io.understudy.ejb.imports.ImportRequest;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.part.control.ServiceException;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetReport;
import io.understudy.web.audit.AuditNote;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;

/** What the import routes of all services share: parameters, responses and audit comments. */
@ApplicationScoped
public class Imports {

    @Inject private ImportService imports;

    /**
     * Runs an import job and waits for its report.
     *
     * @param who imports the file; empty for a preview
     */
    public SheetReport run(
            BuiltInService service,
            String kind,
            InputStream file,
            SheetOptions options,
            String who,
            HttpServletRequest request)
            throws ServiceException {
        SheetReport report = imports.run(service, importRequest(kind, options, who), file);
        AuditNote.comment(request, summary(report));
        if (report.faultyRows() > 0) {
            AuditNote.outcome(request, ServiceException.Kind.MALFORMED_REQUEST.name());
        }
        return report;
    }

    /** Starts an import job and answers 202. A second audit record follows with the outcome. */
    public Response start(
            BuiltInService service,
            String kind,
            InputStream file,
            SheetOptions options,
            String who,
            HttpServletRequest request)
            throws ServiceException {
        ImportJob job = imports.start(service, importRequest(kind, options, who), file);
        AuditNote.comment(request, "job " + job.id());
        AuditNote.completion(request, job.completion().thenApply(result -> outcome(job, result)));
        return Response.accepted(ImportJobView.accepted(job)).build();
    }

    public ImportJob job(BuiltInService service, String id) throws ServiceException {
        return imports.job(service, id);
    }

    /** Returns the last imports, newest first. */
    public List<PastImport> history(BuiltInService service) throws ServiceException {
        return imports.history(service);
    }

    public PastImport undo(BuiltInService service, long id, HttpServletRequest request)
            throws ServiceException {
        PastImport undone = imports.undo(service, id);
        AuditNote.comment(request, undone.rows() - undone.left() + " put back");
        return undone;
    }

    private static ImportRequest importRequest(String kind, SheetOptions options, String who) {
        return new ImportRequest(
                requireNonNullElse(kind, ""),
                requireNonNullElse(options.encoding, ""),
                who,
                requireNonNullElse(options.columns, ""),
                requireNonNullElse(options.headingRow, ""));
    }

    private static AuditNote.Completion outcome(ImportJob job, ImportJob.Result result) {
        String name = "job " + job.id();
        if (result.error() != null) {
            return new AuditNote.Completion(result.error().kind().name(), name);
        }
        SheetReport report = result.report();
        return report.faultyRows() == 0
                ? new AuditNote.Completion("DONE", name + ", " + summary(report))
                : new AuditNote.Completion(
                        ServiceException.Kind.MALFORMED_REQUEST.name(),
                        name + ", rows with errors: " + report.faultyRows());
    }

    private static String summary(SheetReport report) {
        return report.id() == 0
                ? "nothing changed"
                : "import "
                        + report.id()
                        + ": "
                        + report.made()
                        + " new, "
                        + report.changed()
                        + " changed";
    }
}
