package io.understudy.web.dashboard;

import io.understudy.core.view.HostHistoryView;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The recent resource usage of the nodes. */
@Path("dashboard/hosts")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class HostHistoryResource {

    @Inject private NodeSource source;

    @GET
    @Needs("cluster.read")
    @Operation(
            summary = "Get the history of CPU, memory, disks and database connections of all nodes",
            description =
                    "One hour has the peak of each minute; a longer period that of each half hour.")
    public HostHistoryView usage(
            @Parameter(description = HoursParameter.DESCRIPTION) @QueryParam("hours") String hours)
            throws RefusedException {

        return source.node().availability().hostUsage(HoursParameter.parse(hours));
    }
}
