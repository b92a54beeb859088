package io.understudy.node.hostcheck;

import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of a {@link HostCheck}. The caller decides whether silence blocks.
 *
 * @param facts of the nodes that answered, in the order in which they were named
 * @param silent why each other node has not
 */
public record HostAnswers<F>(Map<NodeName, F> facts, Map<NodeName, Phrase> silent) {

    public Optional<F> of(NodeName node) {
        return Optional.ofNullable(facts.get(node));
    }

    /** Returns one part of each node's facts. */
    public <P> Map<NodeName, P> part(Function<F, P> part) {
        Map<NodeName, P> parts = new LinkedHashMap<>();
        facts.forEach((node, all) -> parts.put(node, part.apply(all)));
        return parts;
    }

    /** Throws if a node is silent. */
    public void requireAll() throws IOException {
        if (!silent.isEmpty()) {
            NodeName first = silent.keySet().iterator().next();
            throw new PhrasedIOException(
                    "host-check.not-checked", first, silent.get(first).asClause());
        }
    }
}
