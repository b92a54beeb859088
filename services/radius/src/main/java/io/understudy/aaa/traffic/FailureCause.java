package io.understudy.aaa.traffic;

/** Why a configured client was not served. The names are stored, and appear in the REST API. */
public enum FailureCause {
    WRONG_SECRET,
    NO_MESSAGE_AUTHENTICATOR,
    MALFORMED,
    WRONG_PORT,
    RATE_LIMIT,
    OVERLOAD,

    /** Accounting did not reach this host's disk. */
    NOT_STORED,

    /** The directory or FreeRADIUS did not respond, or the server failed. */
    UNDECIDED,

    /** The TLS handshake of RadSec failed. */
    TLS,

    /** The client keeps retransmitting requests that were answered. */
    RESPONSES_IGNORED
}
