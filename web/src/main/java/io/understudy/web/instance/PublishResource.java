package io.understudy.web.instance;

import io.understudy.core.view.PublishCheckView;
import io.understudy.node.face.RefusedException;
import io.understudy.web.node.NodeSource;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Tests the {@code publish} section of an instance. */
@Path("instances/{name}/publish/check")
@RequestScoped
public class PublishResource {

    @Inject private NodeSource source;

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(
            summary = "Test whether both nodes could publish the instance",
            description = "Asks the routing daemons and name servers now, and changes nothing.")
    public PublishCheckView checkPublishing(@PathParam("name") String name)
            throws RefusedException {
        return source.node().publishing().check(source.instance(name));
    }
}
