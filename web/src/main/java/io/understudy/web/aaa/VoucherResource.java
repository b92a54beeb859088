package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.required;

import io.understudy.ejb.aaa.voucher.VoucherBatch;
import io.understudy.ejb.aaa.voucher.VoucherBatchDetails;
import io.understudy.ejb.aaa.voucher.VoucherBatchRequest;
import io.understudy.ejb.aaa.voucher.VoucherCard;
import io.understudy.ejb.aaa.voucher.VoucherService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.part.CsvExport;
import io.understudy.web.security.Caller;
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
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.io.InputStream;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** REST resource for vouchers. Reading their codes is audited, and no record holds one. */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class VoucherResource {

    @Inject private VoucherService vouchers;

    /** Lists batches. */
    @GET
    @Path("voucher-batches")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List voucher batches, newest first")
    public List<VoucherBatch> listBatches() throws ServiceException {
        return vouchers.list();
    }

    /** Creates a batch. */
    @POST
    @Path("voucher-batches")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Create up to 1,000 vouchers from a plan")
    @APIResponse(
            responseCode = "201",
            description = "Created",
            content = @Content(schema = @Schema(implementation = VoucherBatch.class)))
    public Response createBatch(
            VoucherBatchRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws ServiceException {
        VoucherBatch batch = vouchers.create(body, Caller.of(caller).getName());
        AuditNote.name(request, Long.toString(batch.id()));
        AuditNote.change(request, "", summary(batch));
        return Response.status(Response.Status.CREATED).entity(batch).build();
    }

    /** Gets a batch with the use of its vouchers. */
    @GET
    @Path("voucher-batches/{id}")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get a batch with the use of each voucher, without codes")
    public VoucherBatchDetails getBatch(@PathParam("id") long id) throws ServiceException {
        return vouchers.get(id);
    }

    /** Gets the codes of the unused vouchers. It is a POST, so that it is audited. */
    @POST
    @Path("voucher-batches/{id}/printouts")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Get the unused vouchers of a batch with their codes, for printing")
    public List<VoucherCard> printCodes(@PathParam("id") long id) throws ServiceException {
        return vouchers.cards(id);
    }

    /** Exports the unused vouchers as CSV. */
    @GET
    @Path("voucher-batches/{id}/codes")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Export the unused vouchers of a batch with their codes as CSV")
    @Produces("text/csv;charset=UTF-8;qs=0.5")
    public InputStream exportCodes(@PathParam("id") long id) throws ServiceException {
        return CsvExport.of(writer -> vouchers.export(id, writer));
    }

    /** Revokes all vouchers of a batch. */
    @DELETE
    @Path("voucher-batches/{id}/vouchers")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Revoke all vouchers of a batch, and disconnect their sessions")
    public VoucherBatchDetails revokeBatch(@PathParam("id") long id) throws ServiceException {
        return vouchers.revoke(id, "");
    }

    /** Revokes one voucher. */
    @DELETE
    @Path("voucher-batches/{id}/vouchers/{name}")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Revoke a voucher, and disconnect its sessions")
    public VoucherBatchDetails revokeVoucher(
            @PathParam("id") long id, @PathParam("name") String name)
            throws RefusedException, ServiceException {
        return vouchers.revoke(id, required("name", name));
    }

    /** Deletes a batch. */
    @DELETE
    @Path("voucher-batches/{id}")
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Delete a batch with its users, and disconnect their sessions")
    public VoucherBatch deleteBatch(@PathParam("id") long id, @Context HttpServletRequest request)
            throws ServiceException {
        VoucherBatch batch = vouchers.delete(id);
        AuditNote.change(request, summary(batch), "");
        return batch;
    }

    private static String summary(VoucherBatch batch) {
        return "count="
                + batch.count()
                + ", plan="
                + batch.plan()
                + (batch.expires() == null ? "" : ", expires=" + batch.expires());
    }
}
