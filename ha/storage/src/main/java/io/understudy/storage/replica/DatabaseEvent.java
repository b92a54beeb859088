package io.understudy.storage.replica;

import io.understudy.text.Phrase;

/**
 * Something that an engine has noticed or done by itself, for the event log.
 *
 * @param why one sentence with cause and object
 */
public record DatabaseEvent(Code code, Phrase why) {

    /** The stable event codes. */
    public enum Code {
        /** Understudy's accounts or tables were missing or changed, and are restored. */
        DATABASE_REPAIRED("WARNING"),
        /** A standby's server did not answer, and is restarted. */
        DATABASE_RESTARTED("WARNING"),
        /** A server runs but needs an operator; a failover would not help. */
        DATABASE_DEGRADED("ALARM"),
        /** That condition has ended. */
        DATABASE_NORMAL("INFO");

        private final String severity;

        Code(String severity) {
            this.severity = severity;
        }

        public String severity() {
            return severity;
        }
    }
}
