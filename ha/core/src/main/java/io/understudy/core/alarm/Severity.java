package io.understudy.core.alarm;

import io.understudy.core.state.Gravity;

/** How urgent an alarm is, the least first. The names are those of event severities. */
public enum Severity {
    /** Needs attention, but can wait for working hours. */
    WARNING,

    /** Clients are not served, or data is at risk. */
    ALARM;

    /** Returns the gravity of a headline with this severity. */
    public Gravity gravity() {
        return this == ALARM ? Gravity.ALARM : Gravity.WARN;
    }
}
