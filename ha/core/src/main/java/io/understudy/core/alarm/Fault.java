package io.understudy.core.alarm;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;

/**
 * A problem that a check finds now. It is an alarm for as long as the check keeps returning it.
 * Faults with the same code, instance, node and object are one alarm, whichever node finds them.
 *
 * @param code stable, such as {@code VOLUME_FAILED}
 * @param instance the affected instance, or null
 * @param node the node that has the fault; null if it is the cluster's and outlasts a failover
 * @param object the database, service, client, directory or the like; null if there is none
 * @param what what is wrong
 * @param why the cause, or the evidence
 * @param effect what it means for clients
 * @param next the next step
 */
public record Fault(
        String code,
        Severity severity,
        String instance,
        String node,
        String object,
        @EnglishInJson Phrase what,
        @EnglishInJson Phrase why,
        @EnglishInJson Phrase effect,
        @EnglishInJson Phrase next) {

    /**
     * Returns a fault of the cluster with the phrases {@code alarm.CODE.what}, {@code .why}, {@code
     * .effect} and {@code .next}, which all get the same values.
     */
    public static Fault of(String code, Severity severity, Object... values) {
        String key = "alarm." + code;
        return new Fault(
                code,
                severity,
                null,
                null,
                null,
                Phrase.of(key + ".what", values),
                Phrase.of(key + ".why", values),
                Phrase.of(key + ".effect", values),
                Phrase.of(key + ".next", values));
    }

    /** Returns whether a check raises faults with this code. */
    public static boolean isCode(String code) {
        return Phrase.of("alarm." + code + ".what").known();
    }

    /** Returns it as a fault of an instance. */
    public Fault inInstance(String name) {
        return new Fault(code, severity, name, node, object, what, why, effect, next);
    }

    /** Returns it as a fault of one node. */
    public Fault onNode(String name) {
        return new Fault(code, severity, instance, name, object, what, why, effect, next);
    }

    /** Returns it as a fault of an object. */
    public Fault about(String name) {
        return new Fault(code, severity, instance, node, name, what, why, effect, next);
    }

    /** Returns it with another next step. */
    public Fault withNext(Phrase step) {
        return new Fault(code, severity, instance, node, object, what, why, effect, step);
    }
}
