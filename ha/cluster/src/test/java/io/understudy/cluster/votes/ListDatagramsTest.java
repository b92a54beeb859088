package io.understudy.cluster.votes;

import static io.understudy.cluster.testing.Eventually.eventually;
import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static io.understudy.cluster.testing.TestNodes.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.LeaseMember;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.LeaseVoter;
import io.understudy.core.lease.ListNumber;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Lists and answers as datagrams between members on loopback. */
class ListDatagramsTest {

    private final TestNodes nodes = TestNodes.onFreePorts();
    private final List<LeaseList> taken = new CopyOnWriteArrayList<>();
    private final List<LeaseAnswer> answers = new CopyOnWriteArrayList<>();
    private final LeaseVoter voter =
            new LeaseMember(
                            WITNESS,
                            TestNodes.ALL,
                            Set.copyOf(TestNodes.ALL),
                            1,
                            new Moment(0),
                            Duration.ZERO)
                    .voter()
                    .orElseThrow();

    private ListDatagrams open(NodeName name, Secret secret) throws IOException {
        ListDatagrams opened = new ListDatagrams(nodes.node(name), secret);
        opened.listen(
                new ListDatagrams.Receiver() {
                    @Override
                    public Optional<LeaseAnswer> list(LeaseList list) {
                        taken.add(list);
                        return Optional.of(voter.take(list, new Moment(0)));
                    }

                    @Override
                    public void answer(LeaseAnswer answer) {
                        answers.add(answer);
                    }

                    @Override
                    public Optional<LeaseRenewal.Answer> renewal(
                            NodeName node, LeaseRenewal renewal) {
                        return Optional.empty();
                    }
                });
        return opened;
    }

    private static LeaseList list(NodeName node, int instances) {
        Map<InstanceName, LeaseList.Entry> entries = new HashMap<>();
        for (int i = 0; i < instances; i++) {
            entries.put(
                    InstanceName.of("instance-" + i),
                    new LeaseList.Entry(new Epoch(7), Duration.ofSeconds(1)));
        }
        return new LeaseList(node, new ListNumber(1, 1), entries, Optional.empty(), true);
    }

    @Test
    void the_list_of_a_node_with_all_its_instances_arrives_and_is_answered() throws IOException {
        voter.allow(Duration.ofSeconds(1));
        ListDatagrams witness = open(WITNESS, TestNodes.SECRET);
        try (witness;
                ListDatagrams alpha = open(ALPHA, TestNodes.SECRET)) {
            alpha.send(WITNESS, list(ALPHA, 256));

            eventually("an answer", () -> !answers.isEmpty());
        }
        assertEquals(List.of(list(ALPHA, 256)), taken);
        assertEquals(WITNESS, answers.get(0).voter());
        assertEquals(256, answers.get(0).told().orElseThrow().votes().size());
    }

    @Test
    void a_list_that_is_signed_with_another_secret_is_left_out() throws IOException {

        ListDatagrams witness = open(WITNESS, TestNodes.SECRET);
        try (witness;
                ListDatagrams alpha = open(ALPHA, TestNodes.SECRET);
                ListDatagrams stranger =
                        open(
                                BETA,
                                TestNodes.secret(
                                        "the secret of another cluster, and long enough"))) {
            stranger.send(WITNESS, list(BETA, 1));
            alpha.send(WITNESS, list(ALPHA, 1));

            eventually("an answer", () -> !answers.isEmpty());
        }
        assertEquals(List.of(list(ALPHA, 1)), taken);
    }

    @Test
    void a_port_that_is_taken_is_named() throws IOException {
        ListDatagrams first = open(ALPHA, TestNodes.SECRET);
        try (first) {
            IOException refused =
                    assertThrows(IOException.class, () -> open(ALPHA, TestNodes.SECRET));

            assertTrue(
                    refused.getMessage().contains(":" + nodes.node(ALPHA).clusterPort()),
                    refused::getMessage);
        }
    }
}
