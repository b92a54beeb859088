package io.understudy.aaa.view;

import java.util.List;

/**
 * The answer that a server would give now.
 *
 * @param told to the device, like {@code Tunnel-Private-Group-Id = 40}
 * @param node the server that was asked
 */
public record TrialOutcome(
        boolean accepted, LoginReason reason, String rule, List<String> told, String node) {}
