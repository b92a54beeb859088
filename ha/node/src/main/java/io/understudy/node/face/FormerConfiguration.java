package io.understudy.node.face;

/**
 * A configuration that was in force before the present one.
 *
 * @param version {@code epoch.revision}
 * @param by who applied it
 * @param node the member it was asked of
 * @param time when, ISO 8601 with offset
 * @param document the group files, YAML; applied again they are in force again
 */
public record FormerConfiguration(
        String version, String by, String node, String time, String document) {}
