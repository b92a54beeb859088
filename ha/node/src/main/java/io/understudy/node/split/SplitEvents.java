package io.understudy.node.split;

import java.util.Map;

/** Writes an event about a split. */
public interface SplitEvents {
    /** Does not block. */
    void write(String code, String severity, Map<String, ?> details);
}
