package io.understudy.web.instance;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.OperationView;
import io.understudy.node.face.Actions;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.OperatorCommand;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Status;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import io.understudy.web.security.OpenToAll;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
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
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** What can be done with an instance, and what load balancers ask about it. */
@Path("instances/{name}")
@RequestScoped
public class InstanceResource {

    private static final String ACTIONS =
            Arrays.stream(OperatorAction.values())
                    .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(", "));

    @Inject private NodeSource source;

    /** Begins an action; the answer's Location tells how it gets on. */
    @POST
    @Path("{action}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("instance.move")
    @Operation(
            summary = "Start a switchover, failover, failback, recovery or resync",
            description =
                    "`Location` is the URL of the operation. A move of cold-standby"
                            + " databases makes a last backup first, unless `acceptLoss` is true."
                            + " Without a witness, a failover with `peerIsOff` lets the asked node"
                            + " continue alone; if the other is running, that causes a split.")
    @RequestBody(required = false)
    @APIResponse(
            responseCode = "202",
            description = "Started",
            content = @Content(schema = @Schema(implementation = OperationView.class)))
    @APIResponse(responseCode = "409", description = "Not possible now; 'code' and 'next' say more")
    public Response act(
            @PathParam("name") String name,
            @Parameter(description = "switchover, failover, fallback, recover or resync")
                    @PathParam("action")
                    String action,
            ActionRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request,
            @Context UriInfo uri)
            throws RefusedException {
        OperatorAction kind = kind(action);
        AuditNote.comment(request, comment(body));
        boolean acceptLoss = body != null && Boolean.TRUE.equals(body.acceptLoss());
        boolean peerIsOff = body != null && Boolean.TRUE.equals(body.peerIsOff());
        if (peerIsOff) {
            if (kind != OperatorAction.FAILOVER) {
                throw Malformed.because(Phrase.of("peer-off-only-failover"));
            }
            AuditNote.comment(request, ("--peer-is-off " + comment(body)).strip());
        }
        if (acceptLoss || peerIsOff) {
            Caller.of(caller).require("instance.accept-loss");
        }
        OperatorCommand command =
                new OperatorCommand(
                        kind,
                        source.instance(name),
                        acceptLoss,
                        caller.getUserPrincipal().getName(),
                        comment(body));
        OperationView operation =
                peerIsOff
                        ? source.node().emergency().failOverAlone(command)
                        : source.node().actions().submit(command);
        Actions actions = source.node().actions();
        AuditNote.follow(
                request,
                elapsed ->
                        actions.operation(operation.id(), Locale.ENGLISH)
                                .flatMap(InstanceResource::outcome));
        return Response.accepted(operation)
                .location(uri.getBaseUriBuilder().path("operations").path(operation.id()).build())
                .build();
    }

    /** Lets this node's voter vote again where what it kept was damaged; answers when it does. */
    @POST
    @Path("readmit")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("member.recover")
    @Operation(
            summary = "Let this node vote again after its voter file was damaged",
            description = "Needs all other members. Returns within 12 s.")
    @APIResponse(responseCode = "200", description = "It votes again")
    @APIResponse(responseCode = "409", description = "A member is missing, or nothing is damaged")
    public Readmitted readmit(@PathParam("name") String name, @Context SecurityContext caller)
            throws RefusedException {
        source.node()
                .emergency()
                .readmit(source.instance(name), caller.getUserPrincipal().getName());
        return new Readmitted(name);
    }

    /** Answers 200 on the node that serves the instance, 503 elsewhere; says no more. */
    @GET
    @Path("active")
    @Produces(MediaType.TEXT_PLAIN)
    @OpenToAll
    @Operation(summary = "Load balancer probe for the active node")
    @APIResponse(
            responseCode = "200",
            description = "`yes`",
            content = @Content(schema = @Schema(implementation = String.class)))
    @APIResponse(
            responseCode = "503",
            description = "`no`",
            content = @Content(schema = @Schema(implementation = String.class)))
    public Response active(@PathParam("name") String name) {
        return yesOrNo(name, Status::active);
    }

    /** Answers 200 on the node that stands by for the instance, 503 elsewhere; says no more. */
    @GET
    @Path("standby")
    @Produces(MediaType.TEXT_PLAIN)
    @OpenToAll
    @Operation(summary = "Load balancer probe for the standby node")
    @APIResponse(
            responseCode = "200",
            description = "`yes`",
            content = @Content(schema = @Schema(implementation = String.class)))
    @APIResponse(
            responseCode = "503",
            description = "`no`",
            content = @Content(schema = @Schema(implementation = String.class)))
    public Response standby(@PathParam("name") String name) {
        return yesOrNo(name, Status::standby);
    }

    /** Says how long clients wait before they log in again; an unknown name gets the default. */
    @GET
    @Path("relogin")
    @Produces(MediaType.APPLICATION_JSON)
    @OpenToAll
    @Operation(
            summary = "Get how long clients should wait to log in again after a failover",
            description =
                    "Wait a random time between the two limits, which are the group's"
                            + " `relogin-least` and `relogin-most`. An unknown name gets the"
                            + " defaults.")
    @APIResponse(responseCode = "200", description = "The limits of the instance's group")
    public Relogin relogin(@PathParam("name") String name) {
        // An unknown name is answered with what is usual: strangers learn no names here.
        Timers timers =
                source.ifPresent()
                        .filter(node -> InstanceName.isValid(name))
                        .flatMap(node -> node.groups().timers(InstanceName.of(name)))
                        .orElse(Timers.FAST);
        return new Relogin(timers.reloginLeast().toMillis(), timers.reloginMost().toMillis());
    }

    /**
     * How long a client waits after a failover before it logs in again: a random time between.
     *
     * @param leastMillis the lower limit
     * @param mostMillis the upper limit
     */
    public record Relogin(long leastMillis, long mostMillis) {}

    /**
     * The answer.
     *
     * @param instance on which this node's voter votes again
     */
    public record Readmitted(String instance) {}

    private Response yesOrNo(String name, BiPredicate<Status, InstanceName> question) {
        // An unknown name answers as an inactive one: strangers learn no names here.
        boolean yes =
                InstanceName.isValid(name)
                        && source.ifPresent()
                                .map(node -> question.test(node.status(), InstanceName.of(name)))
                                .orElse(false);
        return Response.status(yes ? 200 : 503).entity(yes ? "yes\n" : "no\n").build();
    }

    private static Optional<AuditNote.Completion> outcome(OperationView operation) {
        return operation.state().equals("RUNNING")
                ? Optional.empty()
                : Optional.of(
                        new AuditNote.Completion(
                                operation.state(), Objects.toString(operation.message(), "")));
    }

    private static OperatorAction kind(String action) throws RefusedException {
        Optional<OperatorAction> kind =
                Arrays.stream(OperatorAction.values())
                        .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(action))
                        .findFirst();
        return kind.orElseThrow(
                () ->
                        new RefusedException(
                                ErrorCode.NOT_FOUND,
                                Phrase.of("there-no-action", action),
                                Phrase.of("use-one-of-these", ACTIONS)));
    }

    private static String comment(ActionRequest body) throws RefusedException {
        if (body == null || body.comment() == null) {
            return "";
        }
        if (body.comment().length() > ActionRequest.MOST_COMMENT) {
            throw Malformed.because(
                    Phrase.of(
                            "value-long",
                            "comment",
                            body.comment().length(),
                            ActionRequest.MOST_COMMENT));
        }
        return body.comment();
    }
}
