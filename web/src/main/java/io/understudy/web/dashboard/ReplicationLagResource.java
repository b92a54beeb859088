package io.understudy.web.dashboard;

import io.understudy.core.view.LagSample;
import io.understudy.node.face.RefusedException;
import io.understudy.web.node.NodeSource;
import io.understudy.web.part.HoursParameter;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The recent replication lag. */
@Path("dashboard/replication-lag")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ReplicationLagResource {

    @Inject private NodeSource source;

    @GET
    @Needs("cluster.read")
    @Operation(
            summary =
                    "List the highest database replication lag of each minute, or beyond one hour of each half hour")
    public List<LagSample> list(
            @Parameter(description = HoursParameter.DESCRIPTION) @QueryParam("hours") String hours)
            throws RefusedException {
        return source.node().availability().replicationLag(HoursParameter.parse(hours));
    }
}
