package io.understudy.web.licences;

import io.understudy.ejb.licences.server.InvitationRequest;
import io.understudy.ejb.licences.server.LicenceServer;
import io.understudy.ejb.licences.server.LicenceServerService;
import io.understudy.ejb.licences.server.LicenceSiteService;
import io.understudy.ejb.licences.server.ListedSite;
import io.understudy.ejb.licences.server.NameReport;
import io.understudy.ejb.licences.server.ProductAddress;
import io.understudy.ejb.licences.server.ServerNameRequest;
import io.understudy.ejb.licences.server.SynchronisationService;
import io.understudy.licences.view.BroughtFile;
import io.understudy.licences.view.CentreState;
import io.understudy.licences.view.LicenceFile;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.json.TakesFile;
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
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The licence server's name, its centre and its sites. */
@Path("licences")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class LicenceServerResource {

    private static final int MAX_FILE_BYTES = 16 << 20;

    /** Limits the signed files that are in memory at once. */
    private static final Semaphore UPLOADS = new Semaphore(2);

    @Inject private LicenceServerService server;
    @Inject private LicenceSiteService sites;
    @Inject private SynchronisationService synchronisation;
    @Context private HttpServletRequest request;

    @GET
    @Needs(LicencePermissions.SERVER)
    @Operation(summary = "Get the licence server's name, centre and sites")
    public LicenceServer get() throws ServiceException {
        return server.get();
    }

    @GET
    @Path("address")
    @Needs(LicencePermissions.READ)
    @Operation(summary = "Get the URL and CA certificate with which products register")
    public ProductAddress address() throws ServiceException {
        return server.address();
    }

    @PUT
    @Path("name")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary = "Change the host name or address at which products register",
            description =
                    "Both nodes have a certificate for it within seconds, and the centre is updated."
                            + " The former name stays in the certificate while products use it.")
    public NameReport rename(
            ServerNameRequest body,
            @Parameter(description = "true: only check the name") @QueryParam("dryRun")
                    String dryRun)
            throws RefusedException, ServiceException {
        if (Malformed.flag("dryRun", dryRun)) {
            return server.checkName(body);
        }
        String before = server.address().url();
        NameReport report = server.rename(body);
        AuditNote.change(request, before, report.url());
        return report;
    }

    @POST
    @Path("synchronisation")
    @Needs(LicencePermissions.SERVER)
    @Operation(summary = "Synchronise with the centre now")
    public CentreState synchronise() throws ServiceException {
        return synchronisation.synchronise();
    }

    @POST
    @Path("synchronisation/file")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Create a signed file with accounts and usage for the centre")
    public LicenceFile requestFile() throws ServiceException {
        return synchronisation.requestFile();
    }

    @POST
    @Path("files")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @TakesFile(MAX_FILE_BYTES)
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary = "Apply a signed file, completely or not at all",
            description =
                    "A site takes an invitation, answer or entitlement file. A centre takes a"
                            + " site's request, and 'answer' is then the file for the site.")
    public BroughtFile applyFile(
            InputStream file,
            @Parameter(description = "true: only check and describe the file") @QueryParam("dryRun")
                    String dryRun)
            throws RefusedException, ServiceException, IOException {
        if (!UPLOADS.tryAcquire()) {
            throw new RefusedException(ErrorCode.PART_SILENT, Phrase.of("part-busy", "licences"));
        }
        BroughtFile result;
        try {
            result =
                    synchronisation.applyFile(
                            file.readAllBytes(), Malformed.flag("dryRun", dryRun));
        } finally {
            UPLOADS.release();
        }
        AuditNote.comment(
                request,
                "%s of %s, signed by %s: %d accounts, %d entitlements"
                        .formatted(
                                result.kind(),
                                result.from(),
                                result.fingerprint(),
                                result.accounts(),
                                result.entitlements()));
        return result;
    }

    @DELETE
    @Path("centre")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Leave the centre and keep its entitlements")
    public LicenceServer leaveCentre() throws ServiceException {
        synchronisation.leaveCentre();
        return server.get();
    }

    @POST
    @Path("sites")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(LicencePermissions.CHANGE)
    @Operation(
            summary = "Create the invitation that makes another licence server a site",
            description = "An existing site keeps its accounts and needs the new file.")
    public LicenceFile inviteSite(InvitationRequest body) throws ServiceException {
        LicenceFile invitation = sites.invite(body);
        RecordedChange.note(request, null, body, "secret");
        return invitation;
    }

    @DELETE
    @Path("sites/{id}")
    @Needs(LicencePermissions.CHANGE)
    @Operation(summary = "Remove a site that has no entitlements")
    public List<ListedSite> removeSite(@PathParam("id") long id) throws ServiceException {
        return sites.remove(id);
    }
}
