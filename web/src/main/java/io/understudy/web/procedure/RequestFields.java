package io.understudy.web.procedure;

import io.understudy.core.time.DurationText;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;

/** Reads the fields that upgrades and rehearsals share. */
final class RequestFields {

    private static final Duration LONGEST = Duration.ofHours(24);

    private RequestFields() {}

    /**
     * @param text null for the default
     */
    static Duration duration(String field, String text, Duration usual, Duration least)
            throws RefusedException {
        return text == null
                ? usual
                : DurationText.parse(text.strip())
                        .filter(
                                value ->
                                        value.compareTo(least) >= 0
                                                && value.compareTo(LONGEST) <= 0)
                        .orElseThrow(
                                () ->
                                        invalid(
                                                field,
                                                text,
                                                Phrase.of(
                                                        "procedure.write-duration",
                                                        DurationText.format(least),
                                                        DurationText.format(LONGEST))));
    }

    static RefusedException invalid(String field, String text, Phrase next) {
        return new RefusedException(
                ErrorCode.MALFORMED_REQUEST, Phrase.of("procedure.invalid", field, text), next);
    }
}
