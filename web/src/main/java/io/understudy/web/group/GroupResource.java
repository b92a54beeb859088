package io.understudy.web.group;

import io.understudy.core.node.NodeName;
import io.understudy.node.face.GroupTree;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ShapeView;
import io.understudy.text.Phrase;
import io.understudy.web.licences.PairingLicenceCheck;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import io.understudy.web.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** A group, and changes of its nodes. */
@Path("groups/{name}")
@RequestScoped
public class GroupResource {

    @Inject private NodeSource source;
    @Inject private PairingLicenceCheck licences;

    /**
     * What to keep.
     *
     * @param keep the node that keeps the instances; null: the one that serves them
     */
    public record Unpair(String keep) {}

    /**
     * Whom to add.
     *
     * @param node the node that joins
     * @param home whether it becomes the home node; null: no
     */
    public record Pair(String node, Boolean home) {}

    /** Returns the group as its group file has it; the version is the entity tag. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(
            summary = "Get the group file of one group as JSON",
            description =
                    "To change it, edit `group` and put it to `/configuration` with"
                            + " `version` as `If-Match`. JSON is valid YAML.")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = GroupTree.class)))
    public Response group(@PathParam("name") String name) throws RefusedException {
        GroupTree tree = source.node().groups().tree(name);
        return Response.ok(tree).tag(new EntityTag(tree.version())).build();
    }

    /** Takes a pair apart. */
    @POST
    @Path("unpair")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("group.pair")
    @Operation(
            summary = "Split a pair, leaving one stand-alone node",
            description =
                    "`keep` defaults to the active node, and must serve all instances"
                            + " of the group. The other node stops its replicas and sets them"
                            + " aside.")
    @APIResponse(responseCode = "200", description = "Done")
    @APIResponse(responseCode = "409", description = "Not possible now; 'next' says what to do")
    public ShapeView unpair(
            @PathParam("name") String name, Unpair body, @Context SecurityContext caller)
            throws RefusedException, InvalidConfigurationException {
        Optional<NodeName> keep =
                body == null || body.keep() == null
                        ? Optional.empty()
                        : Optional.of(node("keep", body.keep()));
        return source.node().groups().unpair(name, keep, caller.getUserPrincipal().getName());
    }

    /** Makes what stands alone a pair. */
    @POST
    @Path("pair")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("group.pair")
    @Operation(
            summary = "Add a second node to a stand-alone group",
            description =
                    "The node must be online. `/cluster` shows the progress of its replica."
                            + " A line of `differences` that begins with `!` is a warning, such as a missing node licence.")
    @APIResponse(responseCode = "200", description = "Done; the copy is being made")
    @APIResponse(responseCode = "409", description = "Not possible now; 'next' says what to do")
    public ShapeView pair(
            @PathParam("name") String name,
            Pair body,
            @Context SecurityContext caller,
            @Context HttpHeaders headers)
            throws RefusedException, InvalidConfigurationException {
        if (body == null || body.node() == null) {
            throw Malformed.lacks("node");
        }
        boolean home = Boolean.TRUE.equals(body.home());
        NodeName joining = node("node", body.node());
        List<Phrase> warnings = licences.warnings(name, joining.value());
        ShapeView paired =
                source.node()
                        .groups()
                        .pair(name, joining, home, caller.getUserPrincipal().getName());
        Locale locale =
                Locale.forLanguageTag(
                        Texts.choose(null, headers.getHeaderString(HttpHeaders.ACCEPT_LANGUAGE)));
        List<String> lines = new ArrayList<>(paired.differences());
        warnings.forEach(warning -> lines.add("! " + warning.in(locale)));
        return new ShapeView(paired.group(), paired.nodes(), paired.version(), lines);
    }

    private static NodeName node(String key, String name) throws RefusedException {
        if (!NodeName.isValid(name)) {
            throw Malformed.because(Phrase.of("key-is", key, name, Phrase.of("use-node-name")));
        }
        return NodeName.of(name);
    }
}
