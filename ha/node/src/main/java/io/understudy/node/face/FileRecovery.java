package io.understudy.node.face;

import java.util.List;

/**
 * The result of bringing back the files that a failed node had not sent.
 *
 * @param recovered the first 200 paths that were added; a directory with its content
 * @param conflicts the first 200 paths that exist on the active node, and were left alone
 */
public record FileRecovery(
        long recoveredCount, long conflictCount, List<String> recovered, List<String> conflicts) {}
