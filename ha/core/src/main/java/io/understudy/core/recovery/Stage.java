package io.understudy.core.recovery;

/** How far stopping in order has come. */
enum Stage {
    /** The intent is being recorded in the ledger. */
    RECORD,
    /** Services are being stopped. */
    SERVICES,
    /** Databases are being stopped. */
    DATABASE,
    /** What came of it is being recorded. */
    SETTLE,
    /** Before {@link #RECORD}: services are being stopped for a last copy. */
    QUIESCE,
    /** The last copy is being made and restored. */
    COPY,
    /** The standby cannot take over in time, and the recorded move is being withdrawn. */
    TURN_BACK,
    /** The move has failed, and the instance is about to serve here again. */
    RESUME
}
