package io.understudy.web.operation;

import io.understudy.core.view.OperationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.security.Needs;
import io.understudy.web.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.Locale;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** How operators' requests get on. */
@Path("operations/{id}")
@RequestScoped
public class OperationResource {

    @Inject private NodeSource source;

    /** Returns how an operation gets on. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary = "Get the progress of an operation",
            description =
                    "`state` is `RUNNING`, `DONE`, `REFUSED` or `FAILED`. A move is"
                            + " done when the target node serves, `recover` when what failed runs,"
                            + " and `resync` when the replica follows. After a failure, `message`"
                            + " names the node and the reason.")
    public OperationView operation(
            @PathParam("id") String id, @HeaderParam(HttpHeaders.ACCEPT_LANGUAGE) String accepted)
            throws RefusedException {
        Locale locale = Locale.forLanguageTag(Texts.choose(null, accepted));
        return source.node()
                .actions()
                .operation(id, locale)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.UNKNOWN_OPERATION,
                                        Phrase.of("node-knows-no-operation", id)));
    }
}
