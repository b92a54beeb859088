package io.understudy.node.face;

/**
 * The configuration in force.
 *
 * @param version {@code epoch.revision}, the tag to expect when applying the next one
 * @param document the group files as applied, YAML; empty before the first
 */
public record ConfigurationView(String version, String document) {}
