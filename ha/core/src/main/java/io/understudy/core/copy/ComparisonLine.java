package io.understudy.core.copy;

import io.understudy.core.view.PreflightView.Check;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A line of the table before its result is known.
 *
 * @param code of the check; {@code about} the database it is about, or null
 * @param here what was found on the node that serves, {@code there} on the other; may be null
 */
record ComparisonLine(String code, String about, String here, String there) {

    /** How a check can end. */
    enum Result {
        PASSED,
        WARNING,
        FAILED,
        UNKNOWN
    }

    private static final Messages ENGLISH = Messages.in(Locale.ENGLISH);

    Check passed() {
        return new Check(
                code, about, Result.PASSED.name(), here, there, null, null, Map.of(), Map.of());
    }

    /** Ends the check as failed, with the mend that is called like it. */
    Check failed(Map<String, ?> values) {
        return ends(Result.FAILED, code, values);
    }

    /**
     * Ends the check with something to mend.
     *
     * @param mend the text {@code preflight-mend.MEND}
     * @param values those that it names, besides the database
     */
    Check ends(Result result, String mend, Map<String, ?> values) {
        Map<String, Object> named = new HashMap<>(values);
        if (about != null) {
            named.put("database", about);
        }
        String key = "preflight-mend." + mend;
        String text = ENGLISH.text(key, named);
        return new Check(
                code,
                about,
                result.name(),
                here,
                there,
                text,
                key,
                Map.copyOf(Phrase.english(named)),
                Phrase.among(named));
    }

    /** Ends the check with something to mend on a node. */
    Check ends(Result result, String mend, Side side) {
        return ends(result, mend, Map.of("node", side.node()));
    }

    /** Ends the check because a node did not say what is needed for it. */
    Check unanswered(Result result, String node, Finding<?> missing) {
        Phrase problem = missing.problem().asClause();
        return ends(result, "UNANSWERED", Map.of("node", node, "problem", problem));
    }
}
