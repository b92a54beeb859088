package io.understudy.web.cluster;

import io.understudy.ejb.clusters.ClusterSummary;
import io.understudy.ejb.clusters.OtherClusters;
import io.understudy.ejb.clusters.RegisteredCluster;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.node.Subsystems;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Asked;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The overview of several clusters, and their registration. */
@Path("clusters")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class OtherClustersResource {
    /** This cluster and the registered ones, worst first. */
    public record ClusterList(List<ClusterSummary> clusters) {}

    /** The new API token of a registered cluster. */
    public record ClusterTokenRequest(String token) {}

    @Inject private NodeSource source;
    @Inject private Subsystems services;

    /** Returns the latest results. */
    @GET
    @Needs("cluster.read")
    @Operation(
            summary = "List the headlines of this and the registered clusters, worst first",
            description =
                    "Answers at once, and refreshes results older than 10 s in the background."
                            + " A cluster without a result from the last 30 s is `checking`:"
                            + " ask again.")
    public ClusterList clusters() throws RefusedException {
        return new ClusterList(others().list(source.node().status().view()));
    }

    /** Registers a cluster, and returns the list. */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("clusters.change")
    @Operation(
            summary = "Register another cluster",
            description =
                    "Takes one or two HTTPS `urls`, the CA certificate as PEM in `authority`,"
                            + " and a viewer's API `token`, which is never returned.")
    public ClusterList register(
            RegisteredCluster body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        requireSecure(request);
        if (body == null) {
            throw Malformed.lacks("name", "urls", "authority", "token");
        }
        others().add(body, caller.getUserPrincipal().getName());
        AuditNote.name(request, body.name());
        AuditNote.change(request, "", body.toString());
        return clusters();
    }

    /** Replaces a token, and returns the list. */
    @PUT
    @Path("{name}/token")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs("clusters.change")
    @Operation(summary = "Replace the API token of a registered cluster")
    public ClusterList replaceToken(
            @PathParam("name") String name,
            ClusterTokenRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        requireSecure(request);
        if (body == null) {
            throw Malformed.lacks("token");
        }
        others().replaceToken(name, body.token(), caller.getUserPrincipal().getName());
        return clusters();
    }

    /** Removes a registration, and returns the list. */
    @DELETE
    @Path("{name}")
    @Needs("clusters.change")
    @Operation(summary = "Remove a registered cluster and its stored token")
    public ClusterList unregister(@PathParam("name") String name, @Context SecurityContext caller)
            throws RefusedException {
        others().remove(name, caller.getUserPrincipal().getName());
        return clusters();
    }

    private OtherClusters others() throws RefusedException {
        return services.services().otherClusters();
    }

    private static void requireSecure(HttpServletRequest request) throws RefusedException {
        if (!request.isSecure() && !Asked.by(request).isFromHere()) {
            throw new RefusedException(
                    ErrorCode.HTTPS_NEEDED,
                    Phrase.of("clusters.needs-https"),
                    Phrase.of("clusters.needs-https.next"));
        }
    }
}
