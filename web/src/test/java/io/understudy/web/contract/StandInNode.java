package io.understudy.web.contract;

import io.understudy.access.api.AccessServices;
import io.understudy.ejb.RunningNode;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.Node;
import io.understudy.web.node.RememberingNode;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.util.Optional;

/**
 * A node that needs no cluster. Accounts and tokens are the real ones; they and the audit records
 * are kept in memory.
 */
@Alternative
@Priority(1)
@ApplicationScoped
public class StandInNode implements RunningNode {

    private final RememberingNode fake = new RememberingNode();
    private final Node node = fake.node();

    @Override
    public Optional<Node> face() {
        return Optional.of(node);
    }

    @Override
    public Optional<NodeAccess> access() {
        return Optional.empty();
    }

    @Override
    public Optional<AccessServices> accessServices() {
        return Optional.of(fake.accessServices());
    }
}
