package io.understudy.web.licences;

import io.understudy.licences.view.ClassRule;
import io.understudy.licences.view.IssuedLicence;
import io.understudy.licences.view.LicenceFile;
import io.understudy.licences.view.PairLicensing;
import io.understudy.node.face.RefusedException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.json.TakesFile;
import io.understudy.web.part.PartPath;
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
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** One licence for two servers, and the rules by which one may back another. */
@Path("licences/pair")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class PairLicenceResource {

    @Inject private LicencePart part;
    @Context private HttpServletRequest request;

    /** The node that is to be the main server, and who asks for its licence. */
    public record HostOrder(String node, String applicant) {}

    /** Returns all of it. */
    @GET
    @Needs(LicencePart.SERVER)
    @Operation(summary = "The nodes' hosts, their activations, and the rules of classes")
    public PairLicensing all() throws RefusedException {
        return part.ask("GET", "pair", null, PairLicensing.class);
    }

    /** Makes a host file. */
    @POST
    @Path("host-file")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "The file by which a licence is asked for a node's host")
    public LicenceFile hostFile(HostOrder body) throws RefusedException {
        RecordedChange.note(request, null, body, "");
        return part.ask(
                "POST",
                PartPath.of("host-file", "node", body.node(), "applicant", body.applicant()),
                null,
                LicenceFile.class);
    }

    /** Issues a licence. */
    @POST
    @Path("licences")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(LicencePart.LARGEST)
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Make a licence for a pair from a host file; not below a centre")
    public IssuedLicence issue(
            InputStream file,
            @QueryParam("product") String product,
            @Parameter(description = "The last day, like 2026-12-31; left out: no end")
                    @QueryParam("ends")
                    String ends)
            throws RefusedException {
        IssuedLicence issued =
                part.ask(
                        "POST",
                        PartPath.of("pair-licences", "product", product, "ends", ends),
                        file,
                        IssuedLicence.class);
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

    /** Activates a licence. */
    @POST
    @Path("activations")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(LicencePart.LARGEST)
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Activate a licence on a node")
    public PairLicensing activate(
            InputStream file,
            @QueryParam("node") String node,
            @Parameter(description = "MAIN or STANDBY") @QueryParam("role") String role)
            throws RefusedException {
        return changed("POST", PartPath.of("activations", "node", node, "role", role), file);
    }

    /** Deletes an activation. */
    @DELETE
    @Path("activations/{id}")
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Delete an activation; its file can be activated again")
    public PairLicensing deactivate(@PathParam("id") long id) throws RefusedException {
        return changed("DELETE", "activations/" + id, null);
    }

    /** Enters a rule. */
    @POST
    @Path("classes")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Say which main servers a standby of a class may back")
    public PairLicensing rule(ClassRule body) throws RefusedException {
        return changed("PUT", "classes", body);
    }

    /** Removes a rule. */
    @DELETE
    @Path("classes/{name: .+}")
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Remove the rule of a class; activations stay")
    public PairLicensing removeRule(@PathParam("name") String name) throws RefusedException {
        return changed("DELETE", "classes/" + PartPath.word(name), null);
    }

    private PairLicensing changed(String method, String path, Object body) throws RefusedException {
        PairLicensing before = all();
        PairLicensing after = part.ask(method, path, body, PairLicensing.class);
        RecordedChange.note(request, fields(before), fields(after), "");
        return after;
    }

    private static Map<String, Object> fields(PairLicensing all) {
        Map<String, Object> fields = new HashMap<>();
        all.activations()
                .forEach(
                        one ->
                                fields.put(
                                        one.licence() + " " + one.role(),
                                        one.node() + " " + one.host()));
        all.classes()
                .forEach(
                        one ->
                                fields.put(
                                        "class " + one.name(),
                                        List.of(one.backs(), one.backsTwo())));
        return fields;
    }
}
