package io.understudy.node.face;

/**
 * One entry of the configuration history.
 *
 * @param version {@code epoch.revision}
 * @param by who applied it
 * @param node the node that received the request
 * @param time ISO 8601 with offset
 * @param summary what it changed; empty if the version before it is no longer kept
 * @param document the group files, YAML
 */
public record ConfigurationRevision(
        String version, String by, String node, String time, String summary, String document) {}
