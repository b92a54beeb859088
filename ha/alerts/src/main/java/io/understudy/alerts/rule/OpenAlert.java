package io.understudy.alerts.rule;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * The history of an open alert.
 *
 * @param situation the latest situation
 * @param began when the alert was opened
 * @param since when the latest situation began
 * @param gravest the highest gravity sent; GOOD if nothing was sent
 * @param newest the last gravity sent; GOOD if nothing was sent
 * @param told when each situation was last sent
 * @param calm when the condition cleared; null while it lasts
 * @param unbrokenSince like {@code since}, but reset when a cleared condition recurs
 * @param instance of the last notification; null if it had none
 * @param what the summary of the last notification; null if that was an event
 */
public record OpenAlert(
        String situation,
        Instant began,
        Instant since,
        Gravity gravest,
        Gravity newest,
        Map<String, Instant> told,
        Instant calm,
        Instant unbrokenSince,
        String instance,
        Sentence what) {

    /** Copies the map and derives the fields that an older member omitted. */
    public OpenAlert {
        newest = newest == null ? gravest : newest;
        unbrokenSince = unbrokenSince == null ? since : unbrokenSince;
        told = Map.copyOf(told);
    }

    static OpenAlert begin(Alert alert, Instant now) {
        Gravity none = Gravity.GOOD;
        return new OpenAlert(
                alert.situation(), now, now, none, none, Map.of(), null, now, null, null);
    }

    OpenAlert seen(Alert alert, Instant now) {
        boolean same = alert.situation().equals(situation);
        Instant from = same ? since : now;
        Instant unbroken = same && calm == null ? unbrokenSince : now;
        return new OpenAlert(
                alert.situation(),
                began,
                from,
                gravest,
                newest,
                told,
                null,
                unbroken,
                instance,
                what);
    }

    OpenAlert calm(Instant now) {
        return calm == null
                ? new OpenAlert(
                        situation,
                        began,
                        since,
                        gravest,
                        newest,
                        told,
                        now,
                        unbrokenSince,
                        instance,
                        what)
                : this;
    }

    OpenAlert told(Alert alert, Instant now) {
        Map<String, Instant> all = new HashMap<>(told);
        all.put(ServiceAlerts.subject(alert, told), now);
        Headline sent = alert.headline();
        Gravity graver = alert.gravity().compareTo(gravest) > 0 ? alert.gravity() : gravest;
        return new OpenAlert(
                situation,
                began,
                since,
                graver,
                alert.gravity(),
                all,
                calm,
                unbrokenSince,
                sent == null ? null : sent.instance(),
                sent == null ? null : sent.what());
    }

    /** Returns the alert that resolves this one, whose alarm is no longer listed. */
    Alert cleared(String about) {
        Sentence none = new Sentence("", Map.of(), "");
        Headline headline =
                new Headline(
                        situation, Gravity.GOOD.name(), instance, what, null, none, none, null);
        return new Alert(about, situation, Gravity.GOOD, false, headline, null, null);
    }

    boolean wasTold() {
        return !told.isEmpty();
    }

    /** Returns the time of the last notification, or the opening time if there was none. */
    Instant last() {
        return told.values().stream().max(Instant::compareTo).orElse(began);
    }
}
