package io.understudy.web.timing;

import io.understudy.core.timing.Timer;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.security.Needs;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The limits of timers, and the outages that follow from them. */
@Path("timers")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class TimerResource {

    /** No value of a timer is longer. */
    private static final int MOST_CHARACTERS = 40;

    @Inject private NodeSource source;

    /** Tries the values of the query; nothing is changed. */
    @GET
    @Needs("cluster.read")
    @Operation(
            summary = "Check timer values, and compute the resulting outages",
            description =
                    "Each query parameter is a timer key with a value as in a group"
                            + " file, like `lease=3s`. Others default to the profile `fast`."
                            + " Nothing is changed.")
    @APIResponse(responseCode = "200", description = "Limits, problems, and outages if sound")
    public TimersView tried(@Context UriInfo uri) throws RefusedException {
        Map<String, String> written = new LinkedHashMap<>();
        for (Map.Entry<String, List<String>> one : uri.getQueryParameters().entrySet()) {
            String value = one.getValue().get(0);
            // As in a group file, the key that has no effect is let pass.
            if (!Timer.keys().contains(one.getKey())
                    && !one.getKey().equals(Timer.CHALLENGE_FACTOR)) {
                throw Malformed.because(
                        Phrase.of("no-such-timer", one.getKey(), String.join(", ", Timer.keys())));
            }
            if (one.getValue().size() > 1 || value.length() > MOST_CHARACTERS) {
                throw Malformed.because(Phrase.of("one-short-value", one.getKey()));
            }
            written.put(one.getKey(), value);
        }
        return TimersView.of(
                written, source.ifPresent().flatMap(node -> node.status().leastLease()));
    }
}
