package io.understudy.web.copy;

import io.understudy.backup.api.CopyControl;
import io.understudy.backup.api.CopyRequest;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.CopySetView;
import io.understudy.core.view.PreflightView;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditAction;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.node.Subsystems;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The cold copies of an instance. */
@Path("instances/{name}/copies")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class CopyResource {

    /** What puts something else in the place of a database. */
    private static final Set<CopyRequest.Kind> REPLACING =
            Set.of(CopyRequest.Kind.RESTORE, CopyRequest.Kind.BACK);

    @Inject private NodeSource nodes;
    @Inject private Subsystems source;

    /** Answers with how the copies are on both nodes. */
    @GET
    @Needs("cluster.read")
    @Operation(
            summary = "Get the state of the cold-standby backups",
            description =
                    "`ageSeconds` is what a failover would lose now, and `waitingSet`"
                            + " waits for an operator. The other node has one second to answer.")
    @APIResponse(responseCode = "200", description = "The copies on both nodes")
    @APIResponse(responseCode = "409", description = "It has no databases copied by schedule")
    public CopiesView copies(@PathParam("name") String name) throws RefusedException {
        InstanceName instance = nodes.instance(name);
        return source.copies().copies(instance);
    }

    /** Begins a run; the answer's Location tells how it gets on. */
    @POST
    @Path("runs")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("copies.run")
    @Operation(
            summary = "Start a backup, restore, restore drill or rollback",
            description =
                    "`kind` is `BACKUP` on the active node, `RESTORE` or `BACK` (undo"
                            + " the last restore) on the standby, or `DRILL`. `databases` defaults"
                            + " to all, and `set` to the newest good one. `replaceOwn` also"
                            + " replaces a database with local changes, and keeps it as the"
                            + " previous one. `Location` is the URL of the run.")
    @APIResponse(
            responseCode = "202",
            description = "Started",
            content = @Content(schema = @Schema(implementation = CopyRunView.class)))
    @APIResponse(responseCode = "409", description = "Not possible now; 'code' and 'next' say more")
    public Response begin(
            @PathParam("name") String name,
            RunRequest body,
            @Context HttpServletRequest servlet,
            @Context SecurityContext caller,
            @Context UriInfo uri)
            throws RefusedException {
        InstanceName instance = nodes.instance(name);
        CopyRequest request = RunRequest.of(body, instance, caller.getUserPrincipal().getName());
        AuditNote.action(
                servlet,
                new AuditAction(request.kind().name(), Phrase.of("object.DATABASES", name)));
        if (REPLACING.contains(request.kind())) {
            Caller.of(caller).require("copies.restore");
        }
        CopyControl copies = source.copies();
        if (request.kind() == CopyRequest.Kind.BACKUP) {
            nodes.node().groups().requireChangeable(instance);
        }
        CopyRunView run = copies.begin(request);
        AuditNote.follow(servlet, elapsed -> outcome(copies.run(instance, run.id())));
        return Response.accepted(run)
                .location(uri.getAbsolutePathBuilder().path(run.id()).build())
                .build();
    }

    /** Answers with how a run gets on. */
    @GET
    @Path("runs/{id}")
    @Needs("cluster.read")
    @Operation(summary = "Get the progress of a run, per database")
    @APIResponse(responseCode = "200", description = "The run")
    @APIResponse(responseCode = "404", description = "This node remembers no such run")
    public CopyRunView run(@PathParam("name") String name, @PathParam("id") String id)
            throws RefusedException {
        InstanceName instance = nodes.instance(name);
        return source.copies().run(instance, id);
    }

    /** Stops a run; what is live stays as it is. */
    @DELETE
    @Path("runs/{id}")
    @Needs("copies.run")
    @Operation(summary = "Stop a run without changing any live database")
    @APIResponse(responseCode = "200", description = "The run, stopped or stopping")
    @APIResponse(responseCode = "409", description = "It has ended already")
    public CopyRunView stop(
            @PathParam("name") String name,
            @PathParam("id") String id,
            @Context SecurityContext caller)
            throws RefusedException {
        InstanceName instance = nodes.instance(name);
        return source.copies().stop(instance, id, caller.getUserPrincipal().getName());
    }

    /** Answers with the sets that this node keeps, newest first. */
    @GET
    @Path("sets")
    @Needs("cluster.read")
    @Operation(summary = "List the backup sets on this node, newest first")
    @APIResponse(responseCode = "200", description = "The sets, each one database at one moment")
    public List<CopySetView> sets(@PathParam("name") String name) throws RefusedException {
        InstanceName instance = nodes.instance(name);
        return source.copies().sets(instance);
    }

    /** Answers with what both nodes keep and remember. */
    @GET
    @Path("history")
    @Needs("cluster.read")
    @Operation(
            summary = "List the backup sets and the last 50 runs of each node",
            description = "`silent` names a node that did not answer within a second.")
    @APIResponse(responseCode = "200", description = "Sets and runs, newest first")
    public CopyHistoryView history(@PathParam("name") String name) throws RefusedException {
        InstanceName instance = nodes.instance(name);
        return source.copies().history(instance);
    }

    /** Answers with the newest comparison of the two nodes. */
    @GET
    @Path("preflight")
    @Needs("cluster.read")
    @Operation(summary = "Get the last check of whether the nodes can copy to each other")
    @APIResponse(responseCode = "200", description = "The table; 'time' is null before the first")
    public PreflightView preflight(@PathParam("name") String name) throws RefusedException {
        InstanceName instance = nodes.instance(name);
        return source.copies().preflight(instance, false);
    }

    /** Compares the two nodes now. */
    @POST
    @Path("preflight")
    @Needs("copies.run")
    @Operation(summary = "Run that check now; takes up to a minute")
    @APIResponse(responseCode = "200", description = "The table")
    public PreflightView compare(@PathParam("name") String name) throws RefusedException {
        InstanceName instance = nodes.instance(name);
        return source.copies().preflight(instance, true);
    }

    private static Optional<AuditNote.Completion> outcome(CopyRunView run) {
        String problem =
                run.parts().stream()
                        .map(CopyRunView.Part::problem)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(Phrase::toString)
                        .orElse("");
        return run.state().equals("RUNNING")
                ? Optional.empty()
                : Optional.of(new AuditNote.Completion(run.state(), problem));
    }
}
