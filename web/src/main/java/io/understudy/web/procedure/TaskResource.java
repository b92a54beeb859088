package io.understudy.web.procedure;

import io.understudy.core.view.TasksView;
import io.understudy.node.face.RefusedException;
import io.understudy.web.node.NodeSource;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The scheduled tasks of all nodes. */
@Path("tasks")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class TaskResource {
    @Inject private NodeSource source;

    @GET
    @Needs("cluster.read")
    @Operation(summary = "List the scheduled tasks")
    @APIResponse(responseCode = "200", description = "Each task's last result and next time")
    public TasksView listTasks() throws RefusedException {
        return source.node().tasks().get();
    }
}
