package io.understudy.web.devices;

import io.understudy.ejb.devices.DeviceProbeService;
import io.understudy.ejb.devices.InventoryService;
import io.understudy.ejb.devices.view.DeviceProbeResult;
import io.understudy.ejb.devices.view.InventoryDevice;
import io.understudy.ejb.devices.view.InventoryDevices;
import io.understudy.ejb.devices.view.InventoryFilter;
import io.understudy.ejb.devices.view.InventoryRequest;
import io.understudy.ejb.devices.view.KnownKind;
import io.understudy.ejb.management.SortOrder;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.audit.RecordedChange;
import io.understudy.web.part.CsvExport;
import io.understudy.web.part.SortParameter;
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
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The device inventory. */
@Path("devices")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class InventoryResource {

    private static final int MAX_PAGE_SIZE = 500;
    private static final int DEFAULT_PAGE_SIZE = 50;

    @Inject private InventoryService inventory;
    @Inject private DeviceProbeService probes;

    @GET
    @Needs(DevicePermissions.READ)
    @Operation(summary = "List devices by name, with secrets masked")
    public InventoryDevices list(
            @Parameter(description = "Part of the address, name, kind, version or note")
                    @QueryParam("text")
                    String text,
            @Parameter(description = "The name of a group") @QueryParam("group") String group,
            @Parameter(description = "ONE_SERVER, DIFFERS, TROUBLE, AS_WANTED or UNCHECKED")
                    @QueryParam("state")
                    String state,
            @Parameter(description = "'next' of the previous page") @QueryParam("after")
                    String after,
            @Parameter(description = "The page size, 1 to 500; default 50") @QueryParam("limit")
                    String limit,
            @Parameter(
                            description =
                                    SortParameter.DESCRIPTION
                                            + "name (default), address, kind, group, state")
                    @QueryParam("sort")
                    String sort)
            throws RefusedException, ServiceException {
        SortOrder order = SortParameter.parse(sort, "name", "address", "kind", "group", "state");
        int pageSize = (int) Malformed.number("limit", limit, 1, MAX_PAGE_SIZE, DEFAULT_PAGE_SIZE);
        return inventory.list(new InventoryFilter(text, group, state), order, after, pageSize);
    }

    @GET
    @Produces("text/csv;charset=UTF-8;qs=0.5")
    @Needs(DevicePermissions.CHANGE)
    @Operation(
            summary = "Export the matching devices as CSV, without secrets; the export is audited")
    public InputStream export(
            @Parameter(description = "Part of the address, name, kind, version or note")
                    @QueryParam("text")
                    String text,
            @Parameter(description = "The name of a group") @QueryParam("group") String group,
            @Parameter(description = "ONE_SERVER, DIFFERS, TROUBLE, AS_WANTED or UNCHECKED")
                    @QueryParam("state")
                    String state)
            throws ServiceException {
        InventoryFilter filter = new InventoryFilter(text, group, state);
        return CsvExport.of(writer -> inventory.export(filter, writer));
    }

    @GET
    @Path("{id}")
    @Needs(DevicePermissions.READ)
    @Operation(summary = "Get a device with the result of its last check")
    public InventoryDevice get(@PathParam("id") long id) throws ServiceException {
        return inventory.find(id);
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(DevicePermissions.CHANGE)
    @Operation(summary = "Add a device to the inventory, without changing its configuration")
    @APIResponse(
            responseCode = "201",
            description = "The new device",
            content = @Content(schema = @Schema(implementation = InventoryDevice.class)))
    @APIResponse(responseCode = "409", description = "Another device has this address and port")
    public Response create(InventoryRequest body, @Context HttpServletRequest request)
            throws ServiceException {
        InventoryDevice created = inventory.create(body);
        RecordedChange.note(request, null, DeviceRecord.of(created), changedSecret(body));
        return Response.status(Response.Status.CREATED).entity(created).build();
    }

    @PUT
    @Path("{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(DevicePermissions.CHANGE)
    @Operation(
            summary = "Update a device; omitted credentials are kept",
            description =
                    "'hostKey' accepts the fingerprint of an SSH host key. With 'editVersion', the"
                            + " request fails with 409 if the device has changed since it was read.")
    public InventoryDevice update(
            @PathParam("id") long id, InventoryRequest body, @Context HttpServletRequest request)
            throws ServiceException {
        InventoryService.DeviceUpdate update = inventory.update(id, body);
        RecordedChange.note(
                request,
                DeviceRecord.of(update.before()),
                DeviceRecord.of(update.after()),
                changedSecret(body));
        return update.after();
    }

    @DELETE
    @Path("{id}")
    @Needs(DevicePermissions.CHANGE)
    @Operation(summary = "Remove a device from the inventory, without changing its configuration")
    public InventoryDevice delete(@PathParam("id") long id, @Context HttpServletRequest request)
            throws ServiceException {
        InventoryDevice deleted = inventory.delete(id);
        RecordedChange.note(request, DeviceRecord.of(deleted), null, "");
        return deleted;
    }

    @POST
    @Path("{id}/question")
    @Needs(DevicePermissions.CHANGE)
    @Operation(summary = "Detect and store the kind and the software version of a device")
    public DeviceProbeResult probe(@PathParam("id") long id, @Context HttpServletRequest request)
            throws ServiceException {
        DeviceProbeResult result = probes.probe(id);
        if (result.trouble() == null) {
            AuditNote.comment(request, result.device().kind() + " " + result.device().version());
        } else {
            AuditNote.outcome(request, result.trouble().cause());
            AuditNote.comment(request, result.trouble().words());
        }
        return result;
    }

    @GET
    @Path("kinds")
    @Needs(DevicePermissions.READ)
    @Operation(summary = "List the supported kinds of devices")
    public List<KnownKind> kinds() throws ServiceException {
        return probes.kinds();
    }

    private static String changedSecret(InventoryRequest body) {
        return DeviceRecord.hasSecret(body.key()) ? "key" : "";
    }
}
