package io.understudy.web.alarm;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.core.alarm.AlarmNote;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.AlarmsView;
import io.understudy.core.view.ClearedAlarm;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import io.understudy.web.audit.AuditNote;
import io.understudy.web.node.NodeSource;
import io.understudy.web.problem.EndTime;
import io.understudy.web.problem.Malformed;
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
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Lists, acknowledges and silences alarms. */
@Path("alarms")
@RequestScoped
public class AlarmResource {

    /** The body of an acknowledgement. */
    public record AcknowledgeRequest(String comment) {}

    /** The body of a silence: a duration or a time, as for maintenance mode. */
    public record SilenceRequest(@JsonProperty("for") String lasts, String until, String comment) {}

    @Inject private NodeSource source;

    /** Returns the open alarms. */
    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(summary = "List the open alarms, the most urgent first")
    public AlarmsView alarms() throws RefusedException {
        return AlarmsView.of(source.node().status().view());
    }

    /** Returns the alarms that have ended. */
    @GET
    @Path("cleared")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("cluster.read")
    @Operation(
            summary =
                    "List the last 100 alarms that this node saw end since its start, newest first")
    public List<ClearedAlarm> clearedAlarms() throws RefusedException {
        return source.node().alarms().cleared();
    }

    /** Acknowledges an alarm, and returns the list. */
    @POST
    @Path("{id}/acknowledge")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("alarm.handle")
    @Operation(summary = "Acknowledge an alarm: no reminders until it clears or gets worse")
    public AlarmsView acknowledge(
            @PathParam("id") String id,
            AcknowledgeRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        String comment = body == null ? null : body.comment();
        return change(id, AlarmState.ACKNOWLEDGED, null, comment, caller, request);
    }

    /** Silences an alarm, and returns the list. */
    @POST
    @Path("{id}/silence")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("alarm.handle")
    @Operation(
            summary = "Silence an alarm: no alerts for up to 30 days, unless it gets worse",
            description = "Give either `for` (like `2h`) or `until` (ISO 8601 with offset).")
    public AlarmsView silence(
            @PathParam("id") String id,
            SilenceRequest body,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        SilenceRequest given = body == null ? new SilenceRequest(null, null, null) : body;
        return change(id, AlarmState.SILENCED, end(given), given.comment(), caller, request);
    }

    /** Withdraws an acknowledgement or a silence, and returns the list. */
    @POST
    @Path("{id}/resume")
    @Produces(MediaType.APPLICATION_JSON)
    @Needs("alarm.handle")
    @Operation(summary = "Resume the alerts of an acknowledged or silenced alarm")
    public AlarmsView resume(
            @PathParam("id") String id,
            @Context SecurityContext caller,
            @Context HttpServletRequest request)
            throws RefusedException {
        return change(id, AlarmState.ACTIVE, null, null, caller, request);
    }

    private Instant end(SilenceRequest body) throws RefusedException {
        EndTime end = EndTime.parse(body.lasts(), body.until());
        Instant now = OffsetDateTime.parse(alarms().time()).toInstant();
        Duration length =
                end.lasts().orElseGet(() -> Duration.between(now, end.until().orElseThrow()));
        if (length.toSeconds() < 1 || length.compareTo(AlarmNote.MAX_SILENCE) > 0) {
            throw Malformed.because(Phrase.of("alarms.bad-end", AlarmNote.MAX_SILENCE.toDays()));
        }
        return now.plus(length).truncatedTo(ChronoUnit.SECONDS);
    }

    private AlarmsView change(
            String id,
            AlarmState state,
            Instant until,
            String comment,
            SecurityContext caller,
            HttpServletRequest request)
            throws RefusedException {
        String line = comment == null ? "" : SingleLine.of(comment).strip();
        if (line.length() > AlarmNote.MAX_COMMENT_LENGTH) {
            throw Malformed.because(Phrase.of("alarms.long-comment", AlarmNote.MAX_COMMENT_LENGTH));
        }
        AlarmView alarm = find(id);
        AuditNote.name(request, words(alarm.code(), alarm.instance(), alarm.object()));
        AuditNote.comment(request, line);
        AuditNote.change(
                request,
                words(alarm.code(), alarm.instance(), alarm.node(), alarm.object(), alarm.state()),
                words(state, until));
        source.node()
                .alarms()
                .setState(alarm, state, until, caller.getUserPrincipal().getName(), line);
        return alarms();
    }

    private AlarmView find(String id) throws RefusedException {
        return alarms().alarms().stream()
                .filter(alarm -> alarm.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_FOUND,
                                        Phrase.of("alarms.unknown", id),
                                        Phrase.of("alarms.unknown-next")));
    }

    private static String words(Object... parts) {
        return Stream.of(parts)
                .filter(Objects::nonNull)
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    }
}
