package io.understudy.core.view;

import io.understudy.text.Phrase;
import java.util.List;
import java.util.Locale;

/**
 * How an operator's request is getting on: the body of {@code GET /api/v1/operations/{id}}.
 *
 * @param id names the request
 * @param kind SWITCHOVER, FAILOVER, FALLBACK, RECOVER, RESYNC, APPLY
 * @param instance the instance it is about
 * @param state RUNNING, DONE, REFUSED or FAILED
 * @param code a stable error code where refused or failed, else null
 * @param message one sentence: what came of it, or cause and object
 * @param next the next step where refused or failed, else null
 * @param phases what was done so far, in order, with milliseconds since the request
 * @param translated message and next step in the language that was asked for; null if that is
 *     English
 */
public record OperationView(
        String id,
        String kind,
        String instance,
        String state,
        String code,
        String message,
        String next,
        List<Phase> phases,
        Said translated) {

    /** A step that ended. */
    public record Phase(String name, long afterMillis) {}

    /** The words that people read, under the names that they have in the view. */
    public record Said(String message, String next) {

        /** Returns both in that language; there may be no next step. */
        public static Said of(Phrase message, Phrase next, Locale locale) {
            return new Said(message.in(locale), next == null ? null : next.in(locale));
        }
    }

    /** One that is told in English, and once more in {@code locale} if that is another language. */
    public static OperationView of(
            String id,
            String kind,
            String instance,
            String state,
            String code,
            List<Phase> phases,
            Phrase message,
            Phrase next,
            Locale locale) {
        Said english = Said.of(message, next, Locale.ENGLISH);
        Said own = Said.of(message, next, locale);
        return new OperationView(
                id,
                kind,
                instance,
                state,
                code,
                english.message(),
                english.next(),
                List.copyOf(phases),
                own.equals(english) ? null : own);
    }

    /** Returns the words for whoever asked. */
    public Said words() {
        return translated == null ? new Said(message, next) : translated;
    }
}
