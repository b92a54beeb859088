package io.understudy.web.aaa;

import static io.understudy.web.aaa.AaaParameters.orEmpty;
import static io.understudy.web.aaa.AaaParameters.required;

import io.understudy.aaa.view.AttributeDefinition;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.attribute.AttributeLists;
import io.understudy.ejb.aaa.attribute.AttributeLists.StoredAttribute;
import io.understudy.ejb.aaa.attribute.AttributeOwner;
import io.understudy.ejb.aaa.attribute.AttributeService;
import io.understudy.ejb.aaa.attribute.AttributesRequest;
import io.understudy.ejb.aaa.attribute.AttributesRequest.EditedAttribute;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** REST resource for the check and reply attributes of RADIUS users and groups. */
@Path("aaa")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class RadiusAttributeResource {

    private static final String REPLACES =
            "A row with an 'id' and without a 'value' keeps its value. A stale 'version' gives 409.";

    @Inject private AttributeService attributes;

    /** Gets a user's attributes. */
    @GET
    @Path("user/attributes")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get a user's check and reply attributes, with secrets masked")
    public AttributeLists ofUser(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name)
            throws RefusedException, ServiceException {
        return attributes.get(AttributeOwner.USER, required("name", name));
    }

    /** Replaces a user's attributes. */
    @PUT
    @Path("user/attributes")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Replace a user's check and reply attributes", description = REPLACES)
    public AttributeLists updateUser(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            AttributesRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        return update(AttributeOwner.USER, name, body, request);
    }

    /** Gets a group's attributes. */
    @GET
    @Path("group/attributes")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Get a group's check and reply attributes, with secrets masked")
    public AttributeLists ofGroup(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name)
            throws RefusedException, ServiceException {
        return attributes.get(AttributeOwner.GROUP, required("name", name));
    }

    /** Replaces a group's attributes. */
    @PUT
    @Path("group/attributes")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(AaaPermissions.CHANGE_USERS)
    @Operation(summary = "Replace a group's check and reply attributes", description = REPLACES)
    public AttributeLists updateGroup(
            @Parameter(description = AaaParameters.NAME, required = true) @QueryParam("name")
                    String name,
            AttributesRequest body,
            @Context HttpServletRequest request)
            throws RefusedException, ServiceException {
        return update(AttributeOwner.GROUP, name, body, request);
    }

    /** Searches the dictionaries. */
    @GET
    @Path("dictionary")
    @Needs(AaaPermissions.READ)
    @Operation(summary = "Find up to 30 attributes in the dictionaries, with their named values")
    public List<AttributeDefinition> searchDictionary(
            @Parameter(description = "Part of the name") @QueryParam("text") String text,
            @Parameter(description = "For a reply instead of a check") @QueryParam("reply")
                    String reply)
            throws RefusedException, ServiceException {
        return attributes.complete(orEmpty(text), Malformed.flag("reply", reply));
    }

    private AttributeLists update(
            AttributeOwner owner, String name, AttributesRequest body, HttpServletRequest request)
            throws RefusedException, ServiceException {
        AuditNote.comment(request, required("name", name));
        AuditNote.name(request, name);
        Updated<AttributeLists> lists = attributes.update(owner, name, body);
        List<String> before = lines("check", lists.before().checks(), List.of());
        before.addAll(lines("reply", lists.before().replies(), List.of()));
        List<String> after = lines("check", lists.after().checks(), body.checks());
        after.addAll(lines("reply", lists.after().replies(), body.replies()));
        RecordedLines.note(request, lists.after().name(), before, after);
        return lists.after();
    }

    /** Formats masked rows, and marks those whose hidden value the request has set. */
    private static List<String> lines(
            String list, List<StoredAttribute> rows, List<EditedAttribute> edited) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            StoredAttribute row = rows.get(i);
            String sent = i < edited.size() ? edited.get(i).value() : null;
            boolean set = row.hidden() && sent != null && !sent.equals(row.value());
            lines.add(
                    String.join(" ", list, row.attribute(), row.op(), row.value())
                            + (set ? " " + AuditNote.CHANGED : ""));
        }
        return lines;
    }
}
