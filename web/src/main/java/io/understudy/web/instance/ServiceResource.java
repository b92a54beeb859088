package io.understudy.web.instance;

import io.understudy.core.config.service.ContainerKeys;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.node.face.ImageView;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ServiceLogView;
import io.understudy.node.face.ServiceRequest;
import io.understudy.node.face.Services;
import io.understudy.node.face.Status;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** A single service of an instance, on either of its nodes. */
@Path("instances/{name}/services/{service}")
@RequestScoped
public class ServiceResource {

    private static final int MOST_LINES = 1000;
    private static final String WHERE =
            "Acts on `node`. The default is the active node, or the asked node for a service"
                    + " that runs on both.";
    private static final String NO_IMAGE = "The service is no container, or a node does not answer";

    @Inject private NodeSource source;

    /**
     * What was begun.
     *
     * @param service on which
     * @param action start, stop or restart
     * @param node the node that acts
     */
    public record Begun(String service, String action, String node) {}

    /** Begins to start it; its condition in the cluster's state tells how it gets on. */
    @POST
    @Path("start")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("service.run")
    @Operation(summary = "Start a service", description = WHERE)
    @APIResponse(
            responseCode = "202",
            description = "Started",
            content = @Content(schema = @Schema(implementation = Begun.class)))
    @APIResponse(responseCode = "409", description = "That node does not run the service")
    public Response start(
            @PathParam("name") String name,
            @PathParam("service") String service,
            @QueryParam("node") String node,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        return act(name, service, node, ServiceRequest.Action.START, false, caller, request);
    }

    /** Begins to stop it; it stays stopped until it is started by hand or its instance anew. */
    @POST
    @Path("stop")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("service.run")
    @Operation(
            summary = "Stop a service",
            description =
                    "Counts as planned downtime unless configured otherwise. A stop"
                            + " that would move the instance needs `confirm=true`. "
                            + WHERE)
    @APIResponse(
            responseCode = "202",
            description = "Started",
            content = @Content(schema = @Schema(implementation = Begun.class)))
    @APIResponse(
            responseCode = "409",
            description = "Not run there, or it would move the instance and confirm is not set")
    public Response stop(
            @PathParam("name") String name,
            @PathParam("service") String service,
            @QueryParam("confirm") @DefaultValue("false") boolean confirm,
            @QueryParam("node") String node,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        return act(name, service, node, ServiceRequest.Action.STOP, confirm, caller, request);
    }

    /** Begins to stop it and start it as it is configured now, which is no failure. */
    @POST
    @Path("restart")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("service.run")
    @Operation(summary = "Restart a service with its current configuration", description = WHERE)
    @APIResponse(
            responseCode = "202",
            description = "Started",
            content = @Content(schema = @Schema(implementation = Begun.class)))
    @APIResponse(responseCode = "409", description = "That node does not run the service")
    public Response restart(
            @PathParam("name") String name,
            @PathParam("service") String service,
            @QueryParam("node") String node,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        return act(name, service, node, ServiceRequest.Action.RESTART, false, caller, request);
    }

    private Response act(
            String name,
            String service,
            String node,
            ServiceRequest.Action action,
            boolean confirm,
            SecurityContext caller,
            HttpServletRequest request)
            throws RefusedException {
        AuditNote.node(request, node);
        InstanceName instance = source.instance(name);
        Status status = source.node().status();
        ClusterView before = status.view(instance);
        NodeName acting =
                source.node()
                        .services()
                        .service(
                                new ServiceRequest(
                                        instance,
                                        service,
                                        action,
                                        confirm,
                                        caller.getUserPrincipal().getName(),
                                        nodeName(node)));
        AuditNote.node(request, acting.value());
        AuditNote.follow(
                request,
                new ServiceProbe(
                        action,
                        ServiceProbe.find(before, name, service, acting.value()),
                        () ->
                                ServiceProbe.find(
                                        status.view(instance), name, service, acting.value())));
        return Response.accepted(new Begun(service, action.word(), acting.value())).build();
    }

    /** Answers with the end of its log, or with what came after an offset. */
    @GET
    @Path("log")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("service.log")
    @Operation(
            summary = "Get the end of a service's log, at most 64 KiB",
            description =
                    "Reads on `node`, else where the service failed, else where it"
                            + " runs. Pass `next` as `from` to get what was added since."
                            + " The service `database:NAME` is the log of that database.")
    @APIResponse(responseCode = "200", description = "Whole lines, and where to read on")
    public ServiceLogView log(
            @PathParam("name") String name,
            @PathParam("service") String service,
            @QueryParam("node") String node,
            @QueryParam("lines") @DefaultValue("50") int lines,
            @QueryParam("from") @DefaultValue("-1") long from)
            throws RefusedException {
        if (lines < 1 || lines > MOST_LINES) {
            throw Malformed.value("lines", lines, Phrase.of("write-whole", 1, MOST_LINES));
        }
        return source.node()
                .services()
                .serviceLog(source.instance(name), service, nodeName(node), lines, from);
    }

    /** Answers with a container's image on each node. */
    @GET
    @Path("image")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(summary = "Get a container's image on each node, and the state of the latest pull")
    @APIResponse(responseCode = "200", description = "The images")
    @APIResponse(responseCode = "409", description = NO_IMAGE)
    public ImageView image(@PathParam("name") String name, @PathParam("service") String service)
            throws RefusedException {
        return source.node().services().image(source.instance(name), service);
    }

    /** Begins to pull. It needs the permission of a changed command, as it changes what runs. */
    @POST
    @Path("pull")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.commands")
    @Operation(
            summary = "Pull a container's image on both nodes",
            description =
                    "Pulls `image`, by default the configured one. The running container is not"
                            + " restarted. `GET .../image` shows the progress.")
    @APIResponse(
            responseCode = "202",
            description = "Started",
            content = @Content(schema = @Schema(implementation = ImageView.class)))
    @APIResponse(responseCode = "409", description = NO_IMAGE + ", or another pull is running")
    public Response pull(
            @PathParam("name") String name,
            @PathParam("service") String service,
            @QueryParam("image") String image,
            @Context HttpServletRequest request)
            throws RefusedException {
        if (image != null && !ContainerKeys.isImage(image)) {
            throw Malformed.value("image", image, Phrase.of("container.write-image"));
        }
        InstanceName instance = source.instance(name);
        Services services = source.node().services();
        ImageView begun = services.pullImage(instance, service, Optional.ofNullable(image));
        AuditNote.comment(request, begun.pull().image());
        AuditNote.follow(request, elapsed -> outcome(services.image(instance, service).pull()));
        return Response.accepted(begun).build();
    }

    private static Optional<AuditNote.Completion> outcome(ImageView.ImagePull pull) {
        return Optional.ofNullable(pull)
                .filter(one -> one.state() != ImageView.PullState.RUNNING)
                .map(
                        one ->
                                new AuditNote.Completion(
                                        one.state().name(),
                                        Objects.toString(
                                                one.problem(), one.image() + " " + one.id())));
    }

    private static Optional<NodeName> nodeName(String node) throws RefusedException {
        if (node != null && !NodeName.isValid(node)) {
            throw Malformed.value("node", node, Phrase.of("name-one-clustermembers"));
        }
        return Optional.ofNullable(node).map(NodeName::of);
    }
}
