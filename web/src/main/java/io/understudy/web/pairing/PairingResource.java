package io.understudy.web.pairing;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.pairing.PairPlan;
import io.understudy.core.view.ComparisonView;
import io.understudy.core.view.HostInventory;
import io.understudy.core.view.PairingView;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.licences.PairingLicenceCheck;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Caller;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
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
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Two nodes that become a pair. */
@Path("pairing")
@RequestScoped
public class PairingResource {

    /** Needed for what is new besides the other node: an address, a database, a group. */
    private static final String COMMANDS = "configuration.commands";

    @Inject private NodeSource source;
    @Inject private PairingLicenceCheck licences;

    /** Returns what could be protected on each node. */
    @GET
    @Path("inventory")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(
            summary = "List the systemd units and database servers of each node's host",
            description = "`complete` is false for a node that could not list them.")
    public List<HostInventory> inventory() throws RefusedException {
        return source.node().pairing().inventory();
    }

    /** Whether an instance of a name has ever run in this cluster. */
    public record InstanceNameUse(boolean used) {}

    /** Returns whether a name has a history that a new instance would inherit. */
    @GET
    @Path("names/{name}")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("configuration.read")
    @Operation(
            summary = "Check whether an instance name was ever used",
            description =
                    "A new instance with a used name starts on the node where the earlier one ended,"
                            + " and with that node's data, whatever its `home`.")
    public InstanceNameUse nameUse(@PathParam("name") String name) throws RefusedException {
        return new InstanceNameUse(
                InstanceName.isValid(name)
                        && source.node().pairing().wasUsed(InstanceName.of(name)));
    }

    /** Compares both hosts. */
    @POST
    @Path("comparison")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("group.pair")
    @Operation(
            summary = "Compare two hosts before pairing them",
            description =
                    "Checks versions, clocks, disk, PostgreSQL, ports, the virtual IP address,"
                            + " node licences and class rules. Each row has a `level` (`FITS`, `WARN`, `BLOCKS`) and"
                            + " the command that fixes it. The body needs `group`, `instance`,"
                            + " `home` and `backup`.")
    @APIResponse(responseCode = "409", description = "One of them does not answer")
    @APIResponse(responseCode = "422", description = "'problems' names fields of the body")
    public ComparisonView compare(PairPlan plan)
            throws RefusedException, InvalidConfigurationException {
        return licences.addTo(source.node().pairing().compare(given(plan)));
    }

    /** Makes the pair. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("group.pair")
    @Operation(
            summary = "Pair two nodes",
            description =
                    "Adds the second node to a stand-alone group, or creates a group."
                            + " `/cluster` shows the progress of the replica.")
    @APIResponse(responseCode = "409", description = "The group is a pair already")
    @APIResponse(responseCode = "412", description = "Another version is in force")
    @APIResponse(responseCode = "422", description = "'problems' names fields of the body")
    public PairingView pair(
            PairPlan plan,
            @Parameter(description = "true: only report the differences") @QueryParam("dryRun")
                    String dryRun,
            @Parameter(description = "The version that the dry run returned") @QueryParam("version")
                    String version,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException, InvalidConfigurationException {
        boolean only = Malformed.flag("dryRun", dryRun);
        Caller by = Caller.of(caller);
        if (!only && isMore(given(plan))) {
            by.require(COMMANDS);
        }
        PairingView view =
                source.node()
                        .pairing()
                        .pair(given(plan), only, Optional.ofNullable(version), by.getName());
        AuditNote.change(request, version == null ? "" : version, view.version());
        return view;
    }

    private boolean isMore(PairPlan plan) throws RefusedException {
        boolean there =
                source.node().status().view().groups().stream()
                        .anyMatch(group -> group.name().equals(plan.group()));
        return !there
                || !plan.databases().isEmpty()
                || plan.address() != null && !plan.address().isBlank();
    }

    private static PairPlan given(PairPlan plan) throws RefusedException {
        if (plan == null) {
            throw Malformed.lacks("group", "home", "backup");
        }
        return plan;
    }
}
