package io.understudy.core.alarm;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import io.understudy.text.Phrase;
import java.util.Map;

/** A situation or a fault in one form, before its history and its cause are known. */
record Condition(AlarmKey key, Severity severity, Headline texts, Sentence effect) {

    static Condition of(Fault fault) {
        return new Condition(
                new AlarmKey(fault.code(), fault.instance(), fault.node(), fault.object()),
                fault.severity(),
                new Headline(
                        fault.code(),
                        fault.severity().gravity().name(),
                        fault.instance(),
                        sentence(fault.what()),
                        null,
                        sentence(fault.why()),
                        sentence(fault.next()),
                        null),
                sentence(fault.effect()));
    }

    static Condition of(Headline situation) {
        String service = situation.what().values().get("service");
        Severity severity =
                Gravity.ALARM.name().equals(situation.gravity())
                        ? Severity.ALARM
                        : Severity.WARNING;
        String effect = effect(situation.situation(), severity);
        return new Condition(
                new AlarmKey(situation.situation(), situation.instance(), null, service),
                severity,
                situation,
                sentence(Phrase.of(effect, situation.instance(), service)));
    }

    private static String effect(String situation, Severity severity) {
        return switch (situation) {
            case "two-serve", "split-settled" -> "alarms.effect.split";
            case "report-stale", "check-failing", Headline.CUT_OFF, Headline.WAITS_FOR_PEER ->
                    "alarms.effect.unknown";
            case "service-down", "service-stopped", "service-starting" ->
                    "alarms.effect.service-down";
            case "service-failed", "service-impaired", "service-not-ready" ->
                    "alarms.effect.service-impaired";
            case "service-unsteady" -> "alarms.effect.intermittent";
            case "writes-blocked" -> "alarms.effect.writes";
            case "held" -> "alarms.effect.maintenance";
            case "change-waiting", "version-skew", "java-updated" -> "alarms.effect.none";
            default ->
                    severity == Severity.ALARM ? "alarms.effect.down" : "alarms.effect.redundancy";
        };
    }

    private static Sentence sentence(Phrase text) {
        return new Sentence("alarms.text", Map.of("text", text), text.toString());
    }
}
