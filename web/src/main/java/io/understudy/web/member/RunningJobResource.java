package io.understudy.web.member;

import io.understudy.node.task.ClusterJobs;
import io.understudy.node.task.RunningJob;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The jobs that are running on the nodes. */
@Path("jobs")
@RequestScoped
public class RunningJobResource {

    @Inject private ClusterJobs jobs;

    /** Lists the running jobs, oldest first. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary = "List the running backups, restores and imports of all nodes",
            description =
                    "Each has its node, start time and progress. Without Hazelcast, only this"
                            + " node's jobs are listed.")
    public List<RunningJob> list() {
        return jobs.running();
    }
}
