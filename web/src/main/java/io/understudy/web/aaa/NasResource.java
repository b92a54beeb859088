package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.nameIfSet;
import static io.understudy.web.aaa.AaaParameters.orEmpty;
import static io.understudy.web.aaa.AaaParameters.pageSize;

import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.nas.NasRequest;
import io.understudy.ejb.aaa.nas.NasService;
import io.understudy.ejb.aaa.nas.NetworkDevice;
import io.understudy.ejb.aaa.nas.NetworkDevices;
import io.understudy.ejb.management.SortOrder;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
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
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** REST resource for network access servers: switches, access points and VPN gateways. */
@Path("aaa/devices")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class NasResource {

    /** RFC 2865, section 3. */
    private static final int MIN_SECRET_BYTES = 16;

    private static final String SHORT = "true: accept a secret of fewer than 16 characters";

    @Inject private NasService devices;

    /** Lists RADIUS clients (NAS) by name. */
    @GET
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List RADIUS clients (NAS) by name, without secrets")
    public NetworkDevices list(
            @Parameter(description = "Part of the address, name or note") @QueryParam("text")
                    String text,
            @Parameter(description = AaaParameters.AFTER) @QueryParam("after") String after,
            @Parameter(description = AaaParameters.LIMIT) @QueryParam("limit") String limit,
            @Parameter(description = SortParameter.DESCRIPTION + "name (default), address")
                    @QueryParam("sort")
                    String sort)
            throws RefusedException, ServiceException {
        SortOrder order = SortParameter.parse(sort, "name", "address");
        return devices.list(orEmpty(text), order, orEmpty(after), pageSize(limit));
    }

    /** Exports RADIUS clients as CSV. */
    @GET
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(summary = "Export the matching RADIUS clients as CSV, without secrets")
    @Produces("text/csv;charset=UTF-8;qs=0.5")
    public InputStream export(
            @Parameter(description = "Part of the address, name or note") @QueryParam("text")
                    String text)
            throws ServiceException {
        return CsvExport.of(writer -> devices.export(orEmpty(text), writer));
    }

    /** Creates a RADIUS client. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(summary = "Create a RADIUS client")
    @APIResponse(
            responseCode = "201",
            description = "Created",
            content = @Content(schema = @Schema(implementation = NetworkDevice.class)))
    @APIResponse(responseCode = "409", description = "The address is in use")
    public Response create(
            NasRequest body,
            @Parameter(description = SHORT) @QueryParam("shortSecret") String shortSecret,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        requireLongSecret(body, shortSecret);
        NetworkDevice device = devices.create(body);
        RecordedChange.note(request, null, device, nameIfSet("secret", body.secret()));
        return Response.status(Response.Status.CREATED).entity(device).build();
    }

    /** Updates a RADIUS client. */
    @PUT
    @Path("{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(
            summary = "Update a RADIUS client",
            description =
                    "Omitted fields are reset, except the secret. A stale 'version' gives 409.")
    public NetworkDevice update(
            @PathParam("id") long id,
            NasRequest body,
            @Parameter(description = SHORT) @QueryParam("shortSecret") String shortSecret,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        requireLongSecret(body, shortSecret);
        Updated<NetworkDevice> device = devices.update(id, body);
        RecordedChange.note(
                request, device.before(), device.after(), nameIfSet("secret", body.secret()));
        return device.after();
    }

    /** Deletes a RADIUS client. */
    @DELETE
    @Path("{id}")
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(summary = "Delete a RADIUS client")
    public NetworkDevice delete(@PathParam("id") long id, @Context HttpServletRequest request)
            throws ServiceException {
        NetworkDevice device = devices.delete(id);
        RecordedChange.note(request, device, null, "");
        return device;
    }

    private static void requireLongSecret(NasRequest body, String shortSecret)
            throws RefusedException {
        String secret = body == null || body.secret() == null ? "" : body.secret();
        if (!Malformed.flag("shortSecret", shortSecret)
                && !secret.isBlank()
                && secret.getBytes(StandardCharsets.UTF_8).length < MIN_SECRET_BYTES) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("traffic.short-secret", MIN_SECRET_BYTES),
                    Phrase.of("traffic.short-secret.next"));
        }
    }
}
