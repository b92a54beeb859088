package io.understudy.node.hostcheck;

import java.io.IOException;

/**
 * A question that each node answers about its own host. Both types travel as JSON.
 *
 * @param name identifies it between nodes
 */
public record HostCheck<Q, F>(String name, Class<Q> question, Class<F> facts) {

    /** Examines this host. It may block, but should end well within the runner's deadline. */
    public interface Collector<Q, F> {
        F collect(Q question) throws IOException, InterruptedException;
    }
}
