package io.understudy.web.node;

import io.understudy.access.api.AccessServices;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.ClusterView;
import io.understudy.ejb.RunningNode;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Events;
import io.understudy.node.face.Node;
import io.understudy.node.face.Readiness;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;

/** Where the faces get the node from; says so where the application runs without one. */
@ApplicationScoped
public class NodeSource {

    @Inject private Instance<RunningNode> found;

    private volatile Node node;
    private volatile AccessServices access;
    private volatile Names names;

    /** The names of the cluster and of this node. */
    public record Names(String cluster, String node) {}

    /**
     * Returns the names from the node file. They are cached, because anonymous requests ask for
     * them and the cluster view is expensive with many instances.
     *
     * @throws RefusedException with {@link ErrorCode#NOT_CONFIGURED} if there is no node
     */
    public Names names() throws RefusedException {
        if (names == null) {
            ClusterView view = node().status().view();
            names = new Names(view.cluster(), view.node());
        }
        return names;
    }

    /**
     * Returns the node.
     *
     * @throws RefusedException with {@link ErrorCode#NOT_CONFIGURED} if there is none
     */
    public Node node() throws RefusedException {
        return ifPresent().orElseThrow(NodeSource::notConfigured);
    }

    /**
     * Returns the accounts, sessions and audit log of the node.
     *
     * @throws RefusedException with {@link ErrorCode#NOT_CONFIGURED} if there is no node
     */
    public AccessServices access() throws RefusedException {
        return accessIfPresent().orElseThrow(NodeSource::notConfigured);
    }

    /** Returns the accounts, sessions and audit log, if there is a node. */
    public Optional<AccessServices> accessIfPresent() {
        if (access == null && found.isResolvable()) {
            found.get().accessServices().ifPresent(present -> access = present);
        }
        return Optional.ofNullable(access);
    }

    private static RefusedException notConfigured() {
        return new RefusedException(
                ErrorCode.NOT_CONFIGURED, Phrase.of("application-runs-without-node"));
    }

    /** Returns the node, if there is one. */
    public Optional<Node> ifPresent() {
        if (node == null && found.isResolvable()) {
            // Kept, because each get() of a session bean would make another proxy.
            found.get().face().ifPresent(present -> node = present);
        }
        return Optional.ofNullable(node);
    }

    /**
     * Returns the instance of that name.
     *
     * @throws RefusedException with {@link ErrorCode#UNKNOWN_INSTANCE} if there is none
     */
    public InstanceName instance(String name) throws RefusedException {
        boolean known =
                InstanceName.isValid(name)
                        && ifPresent()
                                .filter(n -> n.groups().knows(InstanceName.of(name)))
                                .isPresent();
        if (known) {
            return InstanceName.of(name);
        }
        throw new RefusedException(
                ErrorCode.UNKNOWN_INSTANCE, Phrase.of("there-no-instance", name));
    }

    /** Returns the log of events; an empty one where there is no node. */
    public Events events() {
        return ifPresent().map(Node::events).orElse(Events.NONE);
    }

    /** Returns what a supervisor or load balancer asks. */
    public Readiness readiness() {
        return ifPresent().map(n -> n.status().readiness()).orElseGet(Readiness::withoutNode);
    }
}
