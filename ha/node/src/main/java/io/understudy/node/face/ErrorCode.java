package io.understudy.node.face;

import io.understudy.text.Phrase;

/**
 * Every error that a node tells its users, in one place: the stable code, the HTTP status with
 * which REST answers, what it means, and the next step where the error itself knows no better one.
 * docs/reference/errors.md is checked against this table.
 */
public enum ErrorCode {
    MALFORMED_REQUEST(400),
    ENCODING_MISMATCH(400),
    UNAUTHENTICATED(401),
    HTTPS_ONLY(403),
    FORBIDDEN(403),
    PASSWORD_NEEDED(403),
    WRONG_PASSWORD(403),
    CODE_NEEDED(403),
    WRONG_CODE(403),
    LINK_VOID(403),
    NO_ROLE(403),
    PROVIDER_REFUSED(403),
    CLOCK_OFF(403),
    HTTPS_NEEDED(403),
    NOT_FOUND(404),
    UNKNOWN_INSTANCE(404),
    UNKNOWN_GROUP(404),
    UNKNOWN_OPERATION(404),
    UNKNOWN_ACCOUNT(404),
    METHOD_NOT_ALLOWED(405),
    NOT_ACCEPTABLE(406),
    REQUEST_TIMEOUT(408),
    REFUSED(409),
    OPERATION_UNDER_WAY(409),
    IMPORT_BUSY(409),
    HELD(409),
    ALREADY_THERE(409),
    PEER_NOT_READY(409),
    NOT_IN_SYNC(409),
    WRONG_STATE(409),
    STANDBY_VIEWS(409),
    NAME_TAKEN(409),
    EDIT_CONFLICT(409),
    LAST_ADMINISTRATOR(409),
    ACCOUNT_CHANGED(412),
    CONFIGURATION_CHANGED(412),
    TOO_LARGE(413),
    UNSUPPORTED_MEDIA_TYPE(415),
    INVALID_CONFIGURATION(422),
    CONDITION_MISSING(428),
    TOO_MANY_ATTEMPTS(429),
    INTERNAL_ERROR(500),
    OUTCOME_UNKNOWN(503),
    NO_MAJORITY(503),
    NOT_CONFIGURED(503),
    NO_AUDIT(503),
    DIRECTORY_SILENT(503),
    PROVIDER_SILENT(503),
    DATABASE_BUSY(503),
    PART_SILENT(503),
    IMPORT_ABORTED(503),
    TOO_MANY_STREAMS(503),
    NOT_READY(503),
    NO_TOKEN(503);

    private final int status;

    ErrorCode(int status) {
        this.status = status;
    }

    /** Returns the HTTP status with which REST answers. */
    public int status() {
        return status;
    }

    /** Returns what it means, without object: one short sentence without full stop. */
    public Phrase title() {
        return Phrase.of(name());
    }

    /** Returns the next step to take where nothing better is known, one sentence. */
    public Phrase next() {
        return Phrase.of(name() + ".next");
    }
}
