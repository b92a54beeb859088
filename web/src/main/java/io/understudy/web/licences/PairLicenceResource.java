package io.understudy.web.licences;

import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.pair.ActivationService;
import io.understudy.ejb.licences.pair.ClassRuleService;
import io.understudy.ejb.licences.pair.ClassRuleView;
import io.understudy.ejb.licences.pair.HostFileRequest;
import io.understudy.ejb.licences.pair.IssuedLicence;
import io.understudy.ejb.licences.pair.PairActivation;
import io.understudy.ejb.licences.pair.PairLicenceService;
import io.understudy.ejb.licences.pair.PairLicensing;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.view.LicenceFile;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.json.TakesFile;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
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
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** Licences for a pair of servers, and the rules for server classes. */
@Path("licences/pair")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class PairLicenceResource {

    /** Host and licence files have about 1 KiB; the rest is room for a mail that quotes one. */
    private static final int MAX_FILE_BYTES = 1 << 20;

    @Inject private PairLicenceService licences;
    @Inject private ActivationService activations;
    @Inject private ClassRuleService classRules;
    @Context private HttpServletRequest request;

    @GET
    @Needs(LicencePermissions.SERVER)
    @Operation(summary = "Get the nodes' hosts, their activations and the class rules")
    public PairLicensing get() throws ServiceException {
        return licences.overview();
    }

    @POST
    @Path("host-file")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Create the file that requests a licence for a node's host")
    public LicenceFile hostFile(HostFileRequest body) throws ServiceException {
        RecordedChange.note(request, null, body, "");
        return licences.hostFile(body);
    }

    @POST
    @Path("licences")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(MAX_FILE_BYTES)
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Issue a licence for a pair from a host file; refused at a site")
    public IssuedLicence issue(
            InputStream file,
            @QueryParam("product") String product,
            @Parameter(description = "The last day, like 2026-12-31; default: no end")
                    @QueryParam("ends")
                    String ends)
            throws IOException, ServiceException {
        IssuedLicence issued = licences.issue(file.readAllBytes(), product, ends);
        AuditNote.comment(
                request,
                "licence %s of %s for host %s, in place of %s: %s"
                        .formatted(
                                issued.licence(),
                                product,
                                issued.main().id(),
                                issued.replaces(),
                                issued.applicant()));
        return issued;
    }

    @POST
    @Path("activations")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(MAX_FILE_BYTES)
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Activate a licence on a node")
    public PairLicensing activate(
            InputStream file,
            @QueryParam("node") String node,
            @Parameter(description = "MAIN or STANDBY") @QueryParam("role") String role)
            throws IOException, ServiceException {
        return audited(activations.activate(file.readAllBytes(), node, role));
    }

    @DELETE
    @Path("activations/{id}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Delete an activation; its licence can be activated again")
    public PairLicensing deactivate(@PathParam("id") long id) throws ServiceException {
        return audited(activations.deactivate(id));
    }

    @POST
    @Path("classes")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Set which main servers a standby of a class may back")
    public PairLicensing saveRule(ClassRuleView body) throws ServiceException {
        return audited(classRules.save(body));
    }

    @DELETE
    @Path("classes/{name: .+}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Remove the rule of a class; activations stay")
    public PairLicensing removeRule(@PathParam("name") String name) throws ServiceException {
        LicenceChange<PairLicensing> change = classRules.remove(name);
        if (change.before().classes().equals(change.after().classes())) {
            // The request is idempotent, but the record must not claim a removal.
            AuditNote.outcome(request, ServiceException.Kind.NOT_FOUND.name());
        }
        return audited(change);
    }

    private PairLicensing audited(LicenceChange<PairLicensing> change) {
        RecordedChange.note(request, auditFields(change.before()), auditFields(change.after()), "");
        return change.after();
    }

    private static Map<String, Object> auditFields(PairLicensing all) {
        Map<String, Object> fields = new HashMap<>();
        for (PairActivation one : all.activations()) {
            String grants = one.grants().isEmpty() ? "" : " " + LicenceGrant.format(one.grants());
            fields.put(one.licence() + " " + one.role(), one.node() + " " + one.host() + grants);
        }
        for (ClassRuleView rule : all.classes()) {
            fields.put("class " + rule.name(), List.of(rule.backs(), rule.backsTwo()));
        }
        return fields;
    }
}
