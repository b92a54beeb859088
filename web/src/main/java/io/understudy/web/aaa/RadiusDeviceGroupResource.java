package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.required;

import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.devicegroup.DeviceGroup;
import io.understudy.ejb.aaa.devicegroup.DeviceGroupRequest;
import io.understudy.ejb.aaa.devicegroup.RadiusDeviceGroupService;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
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
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** REST resource for RADIUS device groups (huntgroups). */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RadiusDeviceGroupResource {

    private static final String NAME = "The name of the device group";

    @Inject private RadiusDeviceGroupService groups;

    /** Lists device groups. */
    @GET
    @Path("device-groups")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "List device groups (huntgroups), in the order in which they are matched")
    public List<DeviceGroup> list() throws ServiceException {
        return groups.list();
    }

    /** Creates a device group. */
    @POST
    @Path("device-groups")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(summary = "Create a device group")
    @APIResponse(
            responseCode = "201",
            description = "Created",
            content = @Content(schema = @Schema(implementation = DeviceGroup.class)))
    @APIResponse(responseCode = "409", description = "The name is in use")
    public Response create(DeviceGroupRequest body, @Context HttpServletRequest request)
            throws ServiceException {
        DeviceGroup group = groups.create(body);
        AuditNote.comment(request, group.name());
        RecordedLines.note(request, group.name(), List.of(), lines(group));
        return Response.status(Response.Status.CREATED).entity(group).build();
    }

    /** Replaces a device group. */
    @PUT
    @Path("device-group")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(
            summary = "Update a device group",
            description = "Omitted lists are cleared. A stale 'version' gives 409.")
    public DeviceGroup update(
            @Parameter(description = NAME, required = true) @QueryParam("name") String name,
            DeviceGroupRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.comment(request, required("name", name));
        AuditNote.name(request, name);
        Updated<DeviceGroup> group = groups.update(name, body);
        RecordedLines.note(request, name, lines(group.before()), lines(group.after()));
        return group.after();
    }

    /** Deletes a device group. */
    @DELETE
    @Path("device-group")
    @Needs(AaaPermissions.CHANGE_DEVICES)
    @Operation(summary = "Delete a device group that no check names")
    public DeviceGroup delete(
            @Parameter(description = NAME, required = true) @QueryParam("name") String name,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.comment(request, required("name", name));
        AuditNote.name(request, name);
        DeviceGroup group = groups.delete(name);
        RecordedLines.note(request, name, lines(group), List.of());
        return group;
    }

    private static List<String> lines(DeviceGroup group) {
        List<String> lines = new ArrayList<>(List.of("position " + group.position()));
        group.devices().forEach(line -> lines.add("device " + line));
        group.users().forEach(line -> lines.add("user " + line));
        group.groups().forEach(line -> lines.add("group " + line));
        group.conditions().forEach(line -> lines.add("condition " + line));
        return lines;
    }
}
