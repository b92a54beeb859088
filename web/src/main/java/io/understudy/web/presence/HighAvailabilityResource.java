package io.understudy.web.presence;

import io.understudy.json.Json;
import io.understudy.node.face.GroupTree;
import io.understudy.node.face.Groups;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;

/**
 * Turns high availability on or off for a group. The switch is the group's key {@code failover},
 * which the presence servers also follow, so it works without their database.
 */
@Path("groups/{name}/high-availability")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class HighAvailabilityResource {

    private static final String CHANGE = "configuration.change";

    @Inject private NodeSource source;
    @Context private SecurityContext caller;
    @Context private HttpServletRequest request;

    /**
     * The switch after a request.
     *
     * @param changed false if it was already so
     */
    public record HighAvailability(String group, boolean highAvailability, boolean changed) {}

    @PUT
    @Needs(CHANGE)
    @Operation(
            summary = "Turn high availability on for a group",
            description = "Sets `failover: automatic`.")
    public HighAvailability turnOn(@PathParam("name") String name)
            throws RefusedException, InvalidConfigurationException {
        return set(name, true);
    }

    @DELETE
    @Needs(CHANGE)
    @Operation(
            summary = "Turn high availability off for a group",
            description =
                    "Sets `failover: manual`, which also ends dual registration on the group's"
                            + " presence servers. It does not expire.")
    public HighAvailability turnOff(@PathParam("name") String name)
            throws RefusedException, InvalidConfigurationException {
        return set(name, false);
    }

    private HighAvailability set(String name, boolean on)
            throws RefusedException, InvalidConfigurationException {
        Groups groups = source.node().groups();
        GroupTree tree = groups.tree(name);
        Map<String, Object> group = new LinkedHashMap<>(tree.group());
        group.put("failover", on ? "automatic" : "manual");
        String version =
                groups.apply(
                                Json.STRICT.valueToTree(group).toString(),
                                Caller.of(caller).getName(),
                                false,
                                Optional.of(tree.version()))
                        .version();
        AuditNote.change(request, tree.version(), version);
        return new HighAvailability(name, on, !version.equals(tree.version()));
    }
}
