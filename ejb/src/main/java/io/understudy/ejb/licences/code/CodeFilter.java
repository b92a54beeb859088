package io.understudy.ejb.licences.code;

import java.util.Objects;

/**
 * Selects authorisation codes. Null stands for empty, which selects all.
 *
 * @param text to find in code, product, note, licence, node, host or end user
 * @param state UNUSED, USED or REVOKED
 */
public record CodeFilter(String text, String state) {

    public CodeFilter {
        text = Objects.toString(text, "").strip();
        state = Objects.toString(state, "");
    }
}
