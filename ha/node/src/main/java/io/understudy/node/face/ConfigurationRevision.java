package io.understudy.node.face;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;

/**
 * One entry of the configuration history.
 *
 * @param version {@code epoch.revision}
 * @param by who applied it
 * @param node the node that received the request
 * @param time ISO 8601 with offset
 * @param summary what it changed; null if the version before it is no longer kept
 * @param document the group files, YAML
 */
public record ConfigurationRevision(
        String version,
        String by,
        String node,
        String time,
        @EnglishInJson Phrase summary,
        String document) {}
