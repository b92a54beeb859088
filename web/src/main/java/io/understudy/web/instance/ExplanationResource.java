package io.understudy.web.instance;

import io.understudy.core.view.DecisionsView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.PromotableView;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Why an instance is where it is, who could take it over, and what was decided. */
@Path("instances/{name}")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class ExplanationResource {

    @Inject private NodeSource source;

    /** Answers with what is the matter, since when, why, and what to do; each node by its word. */
    @GET
    @Path("explanation")
    @Needs("cluster.read")
    @Operation(
            summary = "Explain the state of an instance, and what blocks recovery",
            description =
                    "Each node reports for itself. Sentences come as message keys with"
                            + " values, and in English. `facts` gives the effect of losing each"
                            + " member.")
    @APIResponse(responseCode = "200", description = "The explanation")
    public ExplanationView explanation(@PathParam("name") String name) throws RefusedException {
        return source.node().reasons().explain(source.instance(name));
    }

    /** Answers with whether each node could take over now, and with what outage and loss. */
    @GET
    @Path("promotable")
    @Needs("cluster.read")
    @Operation(summary = "Check whether each node could take over now, with what outage and loss")
    @APIResponse(responseCode = "200", description = "One entry per node of the pair")
    public List<PromotableView> promotable(@PathParam("name") String name) throws RefusedException {
        return source.node().reasons().explain(source.instance(name)).nodes().stream()
                .map(NodePart::promotable)
                .toList();
    }

    /** Answers with the recorded decisions of both nodes between two times. */
    @GET
    @Path("decisions")
    @Needs("cluster.read")
    @Operation(
            summary = "Get the recorded decisions of both nodes, for `understudy instance replay`",
            description = "`from` and `to` are ISO 8601 times with an offset or Z.")
    @APIResponse(responseCode = "200", description = "The decisions of each node in their order")
    @APIResponse(responseCode = "400", description = "A time is missing or malformed")
    public DecisionsView decisions(
            @PathParam("name") String name,
            @QueryParam("from") String from,
            @QueryParam("to") String to)
            throws RefusedException {
        return source.node()
                .reasons()
                .decisions(source.instance(name), time("from", from), time("to", to));
    }

    private static Instant time(String parameter, String text) throws RefusedException {
        try {
            if (text != null) {
                return OffsetDateTime.parse(text).toInstant();
            }
        } catch (DateTimeException e) {
            // Told below, together with what is missing.
        }
        throw text == null
                ? Malformed.missing(parameter)
                : Malformed.value(
                        parameter,
                        text,
                        Phrase.of("write-offset-time", "2026-01-02T15:30:00+01:00"));
    }
}
