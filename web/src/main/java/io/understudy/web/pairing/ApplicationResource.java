package io.understudy.web.pairing;

import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.FileRecovery;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.face.ProtectionPlan;
import io.understudy.node.face.ProtectionProgress;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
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
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Protects installed applications, and maintains their data. */
@Path("applications")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ApplicationResource {

    /** Planning needs it too, because it runs the probe. */
    private static final String COMMANDS = "configuration.commands";

    @Inject private NodeSource source;
    @Context private SecurityContext security;
    @Context private HttpServletRequest http;

    @GET
    @Path("profiles")
    @Needs("configuration.read")
    @Operation(summary = "List the application profiles of this node")
    public List<String> profiles() throws RefusedException {
        return source.node().applications().profiles();
    }

    @POST
    @Path("plan")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(COMMANDS)
    @Operation(
            summary = "Plan the protection of an application",
            description = "Examines both hosts and runs the probe. It changes nothing.")
    public ProtectionPlan plan(ProtectRequest request) throws RefusedException {
        return source.node().applications().plan(given(request));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(COMMANDS)
    @Operation(
            summary = "Protect an application",
            description =
                    "Refused if the plan has obstacles, or is not the `confirmed` one. It is undone if the application does not start.")
    public ProtectionProgress protect(ProtectRequest request) throws RefusedException {
        return source.node().applications().protect(given(request), Caller.of(security).getName());
    }

    @DELETE
    @Path("{name}/protection")
    @Needs(COMMANDS)
    @Operation(summary = "Remove an instance, and leave its application running on the active node")
    public ProtectionProgress unprotect(@PathParam("name") String name) throws RefusedException {
        return source.node()
                .applications()
                .unprotect(source.instance(name), Caller.of(security).getName());
    }

    @GET
    @Path("{name}/protection")
    @Needs("cluster.read")
    @Operation(
            summary = "Get the progress of the start or end of a protection",
            description = "`node` is that of the first answer.")
    public ProtectionProgress progress(
            @PathParam("name") String name, @QueryParam("node") String node)
            throws RefusedException {
        return source.node().applications().progress(name, node);
    }

    @POST
    @Path("{name}/recover-files")
    @Needs(COMMANDS)
    @Operation(
            summary =
                    "Bring back the files that a failed node had not sent, where their paths are free")
    public FileRecovery recoverFiles(@PathParam("name") String name) throws RefusedException {
        return source.node().applications().recoverFiles(source.instance(name));
    }

    @POST
    @Path("{name}/restart-standby")
    @Needs("instance.move")
    @Operation(
            summary = "Restart the databases of an instance on its standby",
            description = "A standalone instance is restarted in place.")
    public StandbyRestart restartStandby(@PathParam("name") String name) throws RefusedException {
        return new StandbyRestart(
                source.node().applications().restartStandby(source.instance(name)).value());
    }

    /** The node whose databases have stopped, and are starting again. */
    public record StandbyRestart(String node) {}

    private ProtectRequest given(ProtectRequest request) throws RefusedException {
        if (request == null || (request.application() == null && request.command() == null)) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST, Phrase.of("protect.nothing-named"));
        }
        AuditNote.name(
                http,
                Objects.requireNonNullElse(request.application(), String.valueOf(request.name())));
        return request;
    }
}
