package io.understudy.access.audit.model;

import io.understudy.core.config.address.WebhookUrl;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;

/**
 * The audit record of a completed or refused change.
 *
 * @param number the sequence number on its member, from 1
 * @param time ISO 8601 with offset, by the member's clock
 * @param member the member that handled the request
 * @param who the user, the token name, or the name that the holder of the token file gave
 * @param how "session" (console), "program" (API token), "file" (token file) or "-"
 * @param from the client address
 * @param permission the required permission
 * @param object the request method and path
 * @param before old values of the changed fields, or empty; secrets appear as "changed"
 * @param after new values of the changed fields
 * @param outcome DONE, BEGUN if a later record has the result, FAILED, STOPPED or an error code
 * @param comment the reason that the user gave
 * @param times the number of occurrences; equal refusals are merged per minute
 * @param previous a hash prefix of the member's previous record, which reveals gaps
 * @param action what was done to which object; not stored by earlier releases
 * @param operation the same ID in a BEGUN record and in that of its result; otherwise null
 */
public record AuditRecord(
        long number,
        String time,
        String member,
        String who,
        String how,
        String from,
        String permission,
        String object,
        String before,
        String after,
        String outcome,
        String comment,
        int times,
        String previous,
        @EnglishInJson Phrase action,
        String operation) {

    /** Orders by time, member and number, descending. */
    public static final Comparator<AuditRecord> NEWEST_FIRST =
            Comparator.comparing(AuditRecord::instant)
                    .thenComparing(AuditRecord::member)
                    .thenComparing(AuditRecord::number)
                    .reversed();

    /** Returns the record without the webhook URLs that earlier versions wrote into it. */
    public AuditRecord redacted() {
        if (!"notices.change".equals(permission)) {
            return this;
        }
        return new AuditRecord(
                number,
                time,
                member,
                who,
                how,
                from,
                permission,
                object,
                WebhookUrl.hideInAudit(before),
                WebhookUrl.hideInAudit(after),
                outcome,
                comment,
                times,
                previous,
                action,
                operation);
    }

    /** Returns a copy with another action and comment, for display. */
    public AuditRecord with(Phrase newAction, String newComment) {
        return new AuditRecord(
                number,
                time,
                member,
                who,
                how,
                from,
                permission,
                object,
                before,
                after,
                outcome,
                newComment,
                times,
                previous,
                newAction,
                operation);
    }

    /** Returns when it happened. */
    public Instant instant() {
        return OffsetDateTime.parse(time).toInstant();
    }

    /** Returns the cursor that continues a search after this record. */
    public String place() {
        return instant() + "/" + member + "/" + number;
    }
}
