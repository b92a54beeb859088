package io.understudy.web.licences;

import io.understudy.licences.view.BroughtFile;
import io.understudy.licences.view.CentreState;
import io.understudy.licences.view.LicenceFile;
import io.understudy.licences.view.LicenceServer;
import io.understudy.licences.view.ListedSite;
import io.understudy.licences.view.NameReport;
import io.understudy.licences.view.ProductAddress;
import io.understudy.node.face.RefusedException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.json.TakesFile;
import io.understudy.web.part.PartPath;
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
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The licence server as a whole: its name, its centre, and the sites whose centre it is. */
@Path("licences")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class LicenceServerResource {

    @Inject private LicencePart part;
    @Context private HttpServletRequest request;

    /** A name for the licence server, or of a site. */
    public record WantedName(String name) {}

    /** Returns the licence server. */
    @GET
    @Needs(LicencePart.SERVER)
    @Operation(summary = "The name that products are told, the centre, and the sites")
    public LicenceServer server() throws RefusedException {
        return part.ask("GET", "server", null, LicenceServer.class);
    }

    /** Returns what products need. */
    @GET
    @Path("address")
    @Needs(LicencePart.READ)
    @Operation(summary = "Where products register, and the authority that they are to trust")
    public ProductAddress address() throws RefusedException {
        return part.ask("GET", "address", null, ProductAddress.class);
    }

    /** Changes the name. */
    @PUT
    @Path("name")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePart.CHANGE)
    @Operation(
            summary = "Change the name that products are told",
            description =
                    "Both nodes have a certificate for it within seconds, and the centre is told."
                            + " The former name stays in the certificate while products call by it.")
    public NameReport rename(
            WantedName body,
            @Parameter(description = "true: only say how it would do") @QueryParam("dryRun")
                    String dryRun)
            throws RefusedException {
        String before = address().url();
        NameReport report =
                part.ask(
                        "PUT",
                        PartPath.of(
                                "name",
                                "name",
                                body.name(),
                                "dryRun",
                                Malformed.flag("dryRun", dryRun)),
                        null,
                        NameReport.class);
        AuditNote.change(request, before, report.url());
        return report;
    }

    /** Synchronises. */
    @POST
    @Path("synchronisation")
    @Needs(LicencePart.SERVER)
    @Operation(summary = "Synchronise with the centre now")
    public CentreState synchronise() throws RefusedException {
        return part.ask("POST", "synchronisation", null, CentreState.class);
    }

    /** Makes a request for the centre. */
    @POST
    @Path("synchronisation/file")
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Accounts and their use as a signed file, to be carried to the centre")
    public LicenceFile requestFile() throws RefusedException {
        return part.ask("POST", "request", null, LicenceFile.class);
    }

    /** Takes a signed file. */
    @POST
    @Path("files")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(LicencePart.LARGEST)
    @Needs(LicencePart.CHANGE)
    @Operation(
            summary = "Bring a signed file, whole or not at all",
            description =
                    "A centre's invitation, answer or entitlements; at a centre a site's request,"
                            + " and then 'answer' is the file to carry back.")
    public BroughtFile bring(
            InputStream file,
            @Parameter(description = "true: only say what it is") @QueryParam("dryRun")
                    String dryRun)
            throws RefusedException {
        BroughtFile brought =
                part.ask(
                        "POST",
                        PartPath.of("files", "dryRun", Malformed.flag("dryRun", dryRun)),
                        file,
                        BroughtFile.class);
        AuditNote.comment(
                request,
                "%s of %s, signed by %s: %d accounts, %d entitlements"
                        .formatted(
                                brought.kind(),
                                brought.from(),
                                brought.fingerprint(),
                                brought.accounts(),
                                brought.entitlements()));
        return brought;
    }

    /** Leaves the centre. */
    @DELETE
    @Path("centre")
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Leave the centre; its entitlements stay")
    public LicenceServer leave() throws RefusedException {
        part.ask("DELETE", "centre", null, Map.class);
        return server();
    }

    /** Invites a site. */
    @POST
    @Path("sites")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePart.CHANGE)
    @Operation(
            summary = "Become the centre of another licence server: the invitation to carry there",
            description = "A site that is there keeps its accounts, and needs the new file.")
    public LicenceFile invite(WantedName body) throws RefusedException {
        LicenceFile invitation =
                part.ask(
                        "POST", PartPath.of("sites", "name", body.name()), null, LicenceFile.class);
        RecordedChange.note(request, null, body, "secret");
        return invitation;
    }

    /** Removes a site. */
    @DELETE
    @Path("sites/{id}")
    @Needs(LicencePart.CHANGE)
    @Operation(summary = "Remove a site that has no entitlements")
    public List<ListedSite> remove(@PathParam("id") long id) throws RefusedException {
        return List.of(part.ask("DELETE", "sites/" + id, null, ListedSite[].class));
    }
}
