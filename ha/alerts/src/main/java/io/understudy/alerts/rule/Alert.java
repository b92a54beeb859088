package io.understudy.alerts.rule;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.EventView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;

/**
 * An alarm, the headline of an instance without one, or an event that is reported once.
 *
 * @param about the stable key of the subject, such as {@code instance/nms}
 * @param situation the stable code of the condition
 * @param gravity WARN and ALARM are sent, BUSY neither sends nor resolves, anything lower resolves
 *     the alert
 * @param once whether it is sent once and needs no resolution
 * @param headline null if the alert comes from an event
 * @param event null if the alert comes from a headline
 * @param effect what an alarm means for clients, else null
 */
public record Alert(
        String about,
        String situation,
        Gravity gravity,
        boolean once,
        Headline headline,
        EventView event,
        Sentence effect) {

    Alert with(Gravity other) {
        return new Alert(about, situation, other, once, headline, event, effect);
    }

    /** Returns the key that the same alarm has for another instance. */
    public String about(String other) {
        return about.substring(0, about.length() - instance().length()) + other;
    }

    /** Returns the cause, by which alerts are grouped into one notification. */
    String cause() {
        if (situation.equals(FailoverAlerts.CODE)) {
            return FailoverAlerts.cause(event);
        }
        return headline == null ? about : about("") + headline.why().text();
    }

    /** Returns the affected instance; empty if there is none. */
    String instance() {
        String name = headline == null ? event.instance() : headline.instance();
        return name == null ? "" : name;
    }
}
