package io.understudy.web.dashboard;

import io.understudy.core.view.LagSample;
import io.understudy.node.face.RefusedException;
import io.understudy.web.node.NodeSource;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The recent replication lag. */
@Path("dashboard/replication-lag")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ReplicationLagResource {

    @Inject private NodeSource source;

    @GET
    @Needs("cluster.read")
    @Operation(summary = "List the highest database replication lag of each of the last 60 minutes")
    public List<LagSample> list() throws RefusedException {
        return source.node().availability().replicationLag();
    }
}
