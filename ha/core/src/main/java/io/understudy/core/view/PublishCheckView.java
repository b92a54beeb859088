package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;

/**
 * Whether the nodes of an instance could direct clients to themselves.
 *
 * @param ready whether no check has a problem
 */
public record PublishCheckView(String instance, boolean ready, List<PublishCheck> checks) {

    /**
     * One method on one node.
     *
     * @param method {@code routed}, {@code dns} or {@code hook}; null if the node did not answer
     * @param target the addresses, the name and its server, or the program; null likewise
     * @param problem null if the check passed, like {@code next}
     */
    public record PublishCheck(
            String node,
            String method,
            String target,
            @EnglishInJson Phrase problem,
            @EnglishInJson Phrase next) {}
}
