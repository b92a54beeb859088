package io.understudy.web.problem;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.understudy.core.config.parse.Problem;
import io.understudy.node.face.ErrorCode;
import io.understudy.text.Phrase;
import io.understudy.web.text.Texts;
import jakarta.servlet.http.HttpServletRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An error's body: problem details (RFC 9457, section 3) with members of our own.
 *
 * @param type a URI that names the kind of error (RFC 9457, section 3.1.1)
 * @param title what the kind means
 * @param status the HTTP status
 * @param detail one sentence: cause and object
 * @param instance the address that was asked
 * @param code the stable code, see {@link ErrorCode}
 * @param next the next step, one sentence
 * @param incident names the entry in the node's log; null unless the error was unexpected
 * @param problems what is wrong in a document, field by field; null unless it was a document
 * @param fields the advice for each wrong field of an object; null unless one was wrong
 * @param translated the words in the language that was asked for; null if that is English
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProblemDetails(
        String type,
        String title,
        int status,
        String detail,
        String instance,
        String code,
        String next,
        String incident,
        List<Mistake> problems,
        Map<String, String> fields,
        Translation translated) {

    /** Something wrong in a document; the texts as in {@link Problem}. */
    public record Mistake(String field, String problem, String mend) {

        private static Mistake of(Problem problem, Locale locale) {
            return new Mistake(
                    problem.field(), problem.problem().in(locale), problem.mend().in(locale));
        }
    }

    /** The members of an error that are for people, under their own names. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Translation(
            String title,
            String detail,
            String next,
            List<Mistake> problems,
            Map<String, String> fields) {

        private static Translation of(
                ErrorCode code, Phrase detail, Phrase next, List<Problem> problems, Locale locale) {
            return new Translation(
                    code.title().in(locale),
                    detail.in(locale),
                    next.in(locale),
                    problems == null
                            ? null
                            : problems.stream().map(p -> Mistake.of(p, locale)).toList(),
                    null);
        }
    }

    /** The media type of an error (RFC 9457, section 6.1). */
    public static final String MEDIA_TYPE = "application/problem+json";

    private static final String TYPE_PREFIX = "urn:understudy:error:";

    /** An error of kind {@code code} as the answer to a request. */
    public static ProblemDetails of(
            ErrorCode code, Phrase detail, Phrase next, HttpServletRequest request) {
        String languages = request.getHeader("Accept-Language");
        return of(code, detail, next, null, request.getRequestURI(), languages);
    }

    /**
     * An error of kind {@code code}.
     *
     * @param problems what is wrong in a document, or null
     * @param languages the header Accept-Language, or null
     */
    public static ProblemDetails of(
            ErrorCode code,
            Phrase detail,
            Phrase next,
            List<Problem> problems,
            String instance,
            String languages) {
        String language = Texts.choose(null, languages);
        Translation english = Translation.of(code, detail, next, problems, Locale.ENGLISH);
        return new ProblemDetails(
                TYPE_PREFIX + code.name(),
                english.title(),
                code.status(),
                english.detail(),
                instance,
                code.name(),
                english.next(),
                null,
                english.problems(),
                null,
                language.equals(Texts.FIRST)
                        ? null
                        : Translation.of(
                                code, detail, next, problems, Locale.forLanguageTag(language)));
    }

    /** Returns the same error with the number under which the log tells more. */
    public ProblemDetails withIncident(String id) {
        return new ProblemDetails(
                type,
                title,
                status,
                detail,
                instance,
                code,
                next,
                id,
                problems,
                fields,
                translated);
    }

    /** Returns the same error with the advice for its fields, in the language asked for too. */
    ProblemDetails withFields(Map<String, Phrase> advice, String languages) {
        Locale locale = Locale.forLanguageTag(Texts.choose(null, languages));
        return advice.isEmpty()
                ? this
                : new ProblemDetails(
                        type,
                        title,
                        status,
                        detail,
                        instance,
                        code,
                        next,
                        incident,
                        problems,
                        texts(advice, Locale.ENGLISH),
                        translated == null
                                ? null
                                : new Translation(
                                        translated.title(),
                                        translated.detail(),
                                        translated.next(),
                                        translated.problems(),
                                        texts(advice, locale)));
    }

    private static Map<String, String> texts(Map<String, Phrase> phrases, Locale locale) {
        Map<String, String> texts = new LinkedHashMap<>();
        phrases.forEach((field, phrase) -> texts.put(field, phrase.in(locale)));
        return texts;
    }
}
