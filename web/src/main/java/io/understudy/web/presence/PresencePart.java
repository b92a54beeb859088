package io.understudy.web.presence;

import io.understudy.core.metric.Metric;
import io.understudy.core.metric.Sample;
import io.understudy.node.face.RefusedException;
import io.understudy.presence.view.ServerReport;
import io.understudy.web.part.Parts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** The presence service of this node, as resources and metrics ask it. */
@ApplicationScoped
public class PresencePart {

    static final String READ = "presence.read";
    static final String USERS = "presence.users";
    static final String MOVE = "presence.move";
    static final String CHANGE = "presence.change";

    private static final System.Logger LOG = System.getLogger(PresencePart.class.getName());
    private static final String NAME = "presence";

    @Inject private Parts parts;

    /** For the container. */
    public PresencePart() {}

    /** For tests: what the container would inject. */
    public PresencePart(Parts parts) {
        this.parts = parts;
    }

    <T> T ask(String method, String path, Object body, Class<T> type) throws RefusedException {
        return parts.ask(NAME, method, path, body, type);
    }

    /**
     * Returns the counters of this node's server, which need no database; none where it has no
     * server.
     */
    public List<Sample> samples() {
        if (!parts.names().contains(NAME)) {
            return List.of();
        }
        try {
            ServerReport report = ask("GET", "report", null, ServerReport.class);
            List<Sample> samples = new ArrayList<>();
            samples.add(
                    Sample.of(Metric.PRESENCE_READY, report.state() == ServerReport.State.READY));
            report.sessions()
                    .counters()
                    .forEach(
                            (name, count) ->
                                    samples.add(
                                            Sample.of(
                                                    Metric.PRESENCE_SESSIONS,
                                                    count.doubleValue(),
                                                    name)));
            report.sessions()
                    .users()
                    .forEach(
                            (home, count) ->
                                    samples.add(
                                            Sample.of(
                                                    Metric.PRESENCE_USERS,
                                                    count.doubleValue(),
                                                    home)));
            return samples;
        } catch (RefusedException e) {
            LOG.log(System.Logger.Level.DEBUG, "the presence server is not measured", e);
            return List.of(Sample.of(Metric.PRESENCE_READY, false));
        }
    }
}
