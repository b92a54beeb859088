package io.understudy.ejb.clusters;

import io.understudy.node.face.RefusedException;
import java.util.Map;

/** Stores the registered clusters by name. Thread-safe. */
public interface ClusterRegistry {
    /** Edits a copy of the registrations. */
    interface Change {
        void apply(Map<String, RegisteredCluster> clusters) throws RefusedException;
    }

    /** Returns this node's copy, without asking other members. */
    Map<String, RegisteredCluster> read() throws RefusedException;

    /** Blocks until a quorum has stored the change. Of two concurrent changes, one is refused. */
    void change(String by, Change change) throws RefusedException;
}
