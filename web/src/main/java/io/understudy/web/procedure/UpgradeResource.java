package io.understudy.web.procedure;

import io.understudy.core.procedure.Upgrade;
import io.understudy.core.procedure.UpgradePlan;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.node.Subsystems;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Duration;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The rolling upgrade to the package that is installed on all members. */
@Path("upgrade")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class UpgradeResource {

    private static final String CHANGE = "cluster.upgrade";
    private static final String NONE = "There has been no upgrade";
    private static final Duration SOAK = Duration.ofMinutes(5);

    @Inject private NodeSource source;
    @Inject private Subsystems backups;

    /**
     * @param soak how long the first node serves before the other is upgraded; null for 5m
     * @param failback false to leave the instances on the node that was upgraded first
     * @param archive the cluster backup that was made for it
     * @param withoutBackup true to start without one
     */
    public record UpgradeRequest(
            String soak, Boolean failback, String archive, Boolean withoutBackup) {}

    @GET
    @Needs("cluster.read")
    @Operation(summary = "Show the running or the last upgrade")
    @APIResponse(responseCode = "200", description = "The upgrade")
    @APIResponse(responseCode = "404", description = NONE)
    public Upgrade showUpgrade() throws RefusedException {
        return source.node().upgrades().status();
    }

    @GET
    @Path("plan")
    @Needs("configuration.read")
    @Operation(summary = "Check all members, and list the steps of an upgrade")
    @APIResponse(responseCode = "200", description = "The steps, or the obstacle")
    public UpgradePlan planUpgrade(@QueryParam("failback") @DefaultValue("true") boolean failback)
            throws RefusedException {
        return source.node().upgrades().plan(failback);
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(CHANGE)
    @Operation(
            summary = "Start an upgrade",
            description = "Name a cluster backup in `archive`, or set `withoutBackup`.")
    @APIResponse(responseCode = "200", description = "The upgrade has started")
    @APIResponse(responseCode = "400", description = "A field is invalid")
    @APIResponse(responseCode = "409", description = "The plan has an obstacle")
    public Upgrade startUpgrade(UpgradeRequest body, @Context SecurityContext caller)
            throws RefusedException {
        if (body == null
                || (body.archive() == null && !Boolean.TRUE.equals(body.withoutBackup()))) {
            throw Malformed.lacks("archive");
        }
        Duration soak = RequestFields.duration("soak", body.soak(), SOAK, Duration.ZERO);
        if (body.archive() != null
                && backups.backups().archives().archives().stream()
                        .noneMatch(one -> one.name().equals(body.archive()))) {
            throw RequestFields.invalid("archive", body.archive(), Phrase.of("backup.see-list"));
        }
        return source.node()
                .upgrades()
                .start(
                        soak,
                        !Boolean.FALSE.equals(body.failback()),
                        body.archive(),
                        Caller.of(caller).getName());
    }

    @POST
    @Path("pause")
    @Needs(CHANGE)
    @Operation(summary = "Start no further step of the upgrade")
    @APIResponse(responseCode = "200", description = "The upgrade")
    @APIResponse(responseCode = "404", description = NONE)
    @APIResponse(responseCode = "409", description = "That is not possible in its state")
    public Upgrade pauseUpgrade(@Context SecurityContext caller) throws RefusedException {
        return source.node().upgrades().pause(Caller.of(caller).getName());
    }

    @POST
    @Path("resume")
    @Needs(CHANGE)
    @Operation(summary = "Continue a paused upgrade")
    @APIResponse(responseCode = "200", description = "The upgrade")
    @APIResponse(responseCode = "404", description = NONE)
    @APIResponse(responseCode = "409", description = "That is not possible in its state")
    public Upgrade resumeUpgrade() throws RefusedException {
        return source.node().upgrades().resume();
    }

    @POST
    @Path("rollback")
    @Needs(CHANGE)
    @Operation(summary = "Return all members to their previous builds")
    @APIResponse(responseCode = "200", description = "The upgrade")
    @APIResponse(responseCode = "404", description = NONE)
    @APIResponse(responseCode = "409", description = "That is not possible in its state")
    public Upgrade rollBackUpgrade(@Context SecurityContext caller) throws RefusedException {
        return source.node().upgrades().rollBack(Caller.of(caller).getName());
    }
}
