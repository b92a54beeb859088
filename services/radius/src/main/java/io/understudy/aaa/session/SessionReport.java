package io.understudy.aaa.session;

import io.understudy.aaa.journal.AccountingRecord;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.RuleRequest;
import java.util.Optional;

/**
 * A Start or an interim update.
 *
 * @param key the session's {@code sessionkey}
 * @param packet with its source address, for rules
 */
public record SessionReport(String key, boolean starts, Packet packet) {

    /** Reads a record; empty unless it tells of a named user's running session. */
    static Optional<SessionReport> of(AccountingRecord record) {
        return SessionEvent.of(record)
                .filter(
                        event ->
                                event.kind() == SessionEvent.Kind.START
                                        || event.kind() == SessionEvent.Kind.INTERIM)
                .map(
                        event ->
                                new SessionReport(
                                        event.key(),
                                        event.kind() == SessionEvent.Kind.START,
                                        RuleRequest.withSource(event.packet(), record.from())))
                .filter(report -> !report.user().isEmpty());
    }

    /** Returns the user's name as the device sends it. */
    public String user() {
        return packet.text(Attribute.USER_NAME);
    }
}
