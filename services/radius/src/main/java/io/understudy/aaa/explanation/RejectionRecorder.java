package io.understudy.aaa.explanation;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.RuleTrace;
import io.understudy.json.Json;
import io.understudy.part.store.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Adds to the record of a rejected login the rules that it reached. A flood of rejections must not
 * fill the disk or delay other logins, so only so many per second get them. Thread-safe.
 */
public final class RejectionRecorder {

    static final int PER_SECOND = 50;

    /** The journal stores a text of up to 65,535 bytes, and a character takes up to three. */
    private static final int MAX_LENGTH = 20_000;

    /** Separate, because the older node of a rolling upgrade refuses a newer main schema. */
    private static final Schema SCHEMA =
            new Schema(RejectionRecorder.class, "understudy_explanation_schema", 1);

    private long second;
    private int count;

    /** Adds the column {@code radpostauth.explanation} if it is missing, and commits. */
    public static void prepare(Connection connection) throws SQLException {
        SCHEMA.bringUpToDate(connection);
    }

    /**
     * Returns the record, with an explanation if it is a rejection.
     *
     * @param request stands in if no rule was evaluated; may be null
     */
    public LoginRecord explain(LoginRecord login, RuleTrace trace, Packet request) {
        if (login.accepted() || !hasRoom(login.at().getEpochSecond())) {
            return login;
        }
        Optional<Packet> packet = trace.packet().or(() -> Optional.ofNullable(request));
        try {
            String json =
                    Json.STRICT.writeValueAsString(
                            Evaluations.of(packet, trace.steps(), login.rule()));
            return json.length() <= MAX_LENGTH ? login.withExplanation(json) : login;
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an evaluation consists of plain values", e);
        }
    }

    /** Logins end out of order, so a slightly earlier one counts toward the current second. */
    private synchronized boolean hasRoom(long now) {
        if (now > second || now < second - 60) {
            second = now;
            count = 0;
        }
        return count++ < PER_SECOND;
    }
}
