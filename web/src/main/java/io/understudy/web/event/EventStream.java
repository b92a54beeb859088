package io.understudy.web.event;

import io.understudy.json.Json;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Events;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.Malformed;
import io.understudy.web.problem.ProblemDetails;
import io.understudy.web.security.AccessGate;
import io.understudy.web.security.Asked;
import io.understudy.web.security.TurnedAway;
import io.understudy.web.text.Texts;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Events as they happen, as a stream of server-sent events (HTML standard, section 9.2). A servlet
 * beside the REST resources, because only servlets can write without holding a thread: a reader
 * that does not read costs nothing but its connection. Described in openapi/base.yaml.
 */
@WebServlet(name = "events", urlPatterns = EventStream.PATH, asyncSupported = true)
public class EventStream extends HttpServlet {

    /** The address. */
    public static final String PATH = "/api/v1/events/stream";

    private static final long serialVersionUID = 1L;

    @Inject private transient NodeSource source;
    @Inject private transient AccessGate gate;
    @Inject private transient EventWaiters waiters;

    /** For the container. */
    public EventStream() {}

    /** For tests: what the container would inject. */
    public EventStream(NodeSource source, AccessGate gate, EventWaiters waiters) {
        this.source = source;
        this.gate = gate;
        this.waiters = waiters;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            gate.admit(Asked.by(request)).require("cluster.read");
            begin(request, response);
        } catch (TurnedAway refusal) {
            refuse(response, refusal.problem(request), refusal.headers());
        } catch (RefusedException e) {
            refuse(response, ProblemDetails.of(e.code(), e.message(), e.next(), request), Map.of());
        }
    }

    private void begin(HttpServletRequest request, HttpServletResponse response)
            throws RefusedException, IOException {
        Events log = source.events();
        EventFilter filter =
                EventFilter.of(
                        new EventFilter.Asked(
                                request.getParameter("instance"),
                                request.getParameter("node"),
                                request.getParameter("code"),
                                request.getParameter("severity"),
                                request.getParameter("since"),
                                request.getParameter("until"),
                                request.getParameter("text"),
                                Texts.choose(null, request.getHeader("Accept-Language"))));
        // A browser that comes back says where it was; that is newer than what its address says.
        String resumed = request.getHeader("Last-Event-ID");
        String after = resumed == null ? request.getParameter("after") : resumed;
        long from = Malformed.number("after", after, 0, Long.MAX_VALUE, log.lastEvent());
        EventReader reader = new EventReader(log, filter, from, waiters);
        if (!waiters.admit(reader, EventWaiters.MOST_READERS)) {
            throw new RefusedException(
                    ErrorCode.TOO_MANY_STREAMS,
                    Phrase.of("node-has-event-streams", EventWaiters.MOST_READERS));
        }
        response.setContentType("text/event-stream");
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        response.setHeader("Cache-Control", "no-store");
        AsyncContext asynchronous = request.startAsync();
        asynchronous.setTimeout(0);
        reader.begin(asynchronous);
    }

    private static void refuse(
            HttpServletResponse response, ProblemDetails problem, Map<String, String> headers)
            throws IOException {
        headers.forEach(response::setHeader);
        response.setStatus(problem.status());
        response.setContentType(ProblemDetails.MEDIA_TYPE);
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        response.getOutputStream().write(Json.STRICT.writeValueAsBytes(problem));
    }
}
