package io.understudy.core.copy;

/**
 * One of two nodes that are compared.
 *
 * @param node its name
 * @param facts what it says of itself
 */
public record Side(String node, Finding<HostFacts> facts) {

    /** Returns whether the node said nothing. */
    boolean silent() {
        return facts.value().isEmpty();
    }
}
