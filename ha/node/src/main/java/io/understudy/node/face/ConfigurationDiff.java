package io.understudy.node.face;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;

/**
 * The differences between two versions of the configuration.
 *
 * @param differences one line each, in the format of {@link ApplyView}
 * @param summary names the changed objects, without their values
 */
public record ConfigurationDiff(
        String from, String to, List<String> differences, @EnglishInJson Phrase summary) {}
