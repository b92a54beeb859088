package io.understudy.core.view;

import io.understudy.core.view.ExplanationView.Sentence;

/**
 * An open alarm.
 *
 * @param id the same on every node, and whenever this alarm recurs
 * @param code an instance's situation, such as {@code standby-down}, or the code of a check's
 *     fault, such as {@code VOLUME_FAILED}
 * @param severity WARNING or ALARM
 * @param instance the affected instance, or null
 * @param node the node that has the fault, or null
 * @param object the service, database, client or the like, or null
 * @param since when it began, ISO 8601
 * @param effect what it means for clients
 * @param remedy as in a {@link Headline}
 * @param hiddenBy the code of its cause, or null
 * @param note who acknowledged or silenced it, or null
 */
public record AlarmView(
        String id,
        String code,
        String severity,
        AlarmState state,
        String instance,
        String node,
        String object,
        String since,
        Sentence what,
        Sentence why,
        Sentence effect,
        Sentence next,
        String remedy,
        String hiddenBy,
        OperatorNote note) {

    /** How much attention an alarm asks for, the most first. */
    public enum AlarmState {
        ACTIVE,

        /** An operator is dealing with it, so no reminders are sent. */
        ACKNOWLEDGED,

        /** No alerts are sent until a time. */
        SILENCED,

        /** It is the consequence of another alarm. */
        HIDDEN
    }

    /** An acknowledgement, or a silence with its end in {@code until}. Times are ISO 8601. */
    public record OperatorNote(String by, String comment, String time, String until) {}

    /** Returns whether alerts and monitoring systems report it. */
    public boolean reported() {
        return state == AlarmState.ACTIVE || state == AlarmState.ACKNOWLEDGED;
    }

    /** Returns it as a headline. */
    public Headline headline(Long sinceMillis) {
        String gravity = severity.equals("ALARM") ? "ALARM" : "WARN";
        return new Headline(code, gravity, instance, what, sinceMillis, why, next, remedy);
    }
}
