package io.understudy.node.face;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;

/**
 * How far the start or the end of an application's protection has come.
 *
 * @param node where the application runs
 * @param problem why it has failed, or is being undone
 */
public record ProtectionProgress(
        ProtectionStage stage, String node, @EnglishInJson Phrase problem) {

    /**
     * PROTECTED means that the application runs as an instance; the standby may still be copying.
     * INCOMPLETE means that it runs so too, but its start has used paths that the plan lacked.
     */
    public enum ProtectionStage {
        STARTING,
        PROTECTED,
        INCOMPLETE,
        RELEASING,
        RELEASED,
        FAILED
    }
}
