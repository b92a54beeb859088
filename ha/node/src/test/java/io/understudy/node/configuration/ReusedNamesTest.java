package io.understudy.node.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReusedNamesTest {
    private static final List<GroupConfiguration> WIKI =
            Configurations.groups(
                    "{group: campus, nodes: [alpha, beta], instances: [{name: wiki, files: [{path: /srv/wiki}]}]}");

    private static List<Problem> problems(List<GroupConfiguration> before, String lastActive)
            throws RefusedException {
        NodeName node = NodeName.of(lastActive);
        return ReusedNames.problems(
                before,
                WIKI,
                name ->
                        CompletableFuture.completedFuture(
                                Optional.of(
                                        new LedgerEntry(
                                                name,
                                                new Epoch(4),
                                                0,
                                                node,
                                                Set.of(node),
                                                node,
                                                Reason.NORMAL,
                                                true,
                                                Set.of()))));
    }

    @Test
    void aNewInstanceIsRefusedIfItWouldStartWithTheOtherNodesData() throws RefusedException {
        assertEquals("campus.instances[wiki].name", problems(List.of(), "beta").get(0).field());
        assertEquals(List.of(), problems(List.of(), "alpha"));
        assertEquals(List.of(), problems(WIKI, "beta"));
    }
}
