package io.understudy.core.view;

import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/**
 * Whether two nodes are fit to copy to one another: the body of {@code GET
 * /api/v1/instances/NAME/copies/preflight}.
 *
 * @param instance for which instance
 * @param time when it was looked, ISO 8601; null: not yet
 * @param passed whether no check failed
 * @param checks in a fixed order
 */
public record PreflightView(String instance, String time, boolean passed, List<Check> checks) {

    /**
     * One line of the table.
     *
     * @param code stable name of the check; its title is the text {@code preflight.CODE}
     * @param about the database it is about, or null
     * @param result PASSED, FAILED, WARNING or UNKNOWN
     * @param here what was found on the node that serves, {@code there} on the other; may be null
     * @param mend what to do, one English sentence; null where it passed
     * @param mendKey the message key of that sentence, for those who translate; null without one
     * @param mendValues the values of that message; empty without one
     */
    public record Check(
            String code,
            String about,
            String result,
            String here,
            String there,
            String mend,
            String mendKey,
            Map<String, String> mendValues,
            Map<String, Phrase> mendMessages) {}
}
