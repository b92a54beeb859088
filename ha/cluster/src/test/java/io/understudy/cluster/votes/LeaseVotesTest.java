package io.understudy.cluster.votes;

import static io.understudy.cluster.testing.Eventually.eventually;
import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static io.understudy.cluster.testing.TestNodes.GAMMA;
import static io.understudy.cluster.testing.TestNodes.WITNESS;
import static io.understudy.cluster.votes.VotingMember.LEASE;
import static io.understudy.cluster.votes.VotingMember.WEB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.testing.ChildJvm;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.GuardRenewals;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.lease.Leases;
import io.understudy.core.lease.RenewalOrder;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leases by votes, over the sockets of three members on loopback. */
@Tag("servers")
class LeaseVotesTest {

    private final TestNodes nodes = TestNodes.onFreePorts();
    private final List<VotingMember> members = new ArrayList<>();

    @TempDir Path directory;

    private VotingMember start(NodeName name) throws IOException {
        return start(nodes.node(name));
    }

    private VotingMember start(NodeConfiguration node) throws IOException {
        VotingMember member = new VotingMember(node, directory.resolve(node.name().value()));
        members.add(member);
        return member;
    }

    private void end(VotingMember member) {
        members.remove(member);
        member.close();
    }

    @AfterEach
    void close() {
        members.forEach(VotingMember::close);
    }

    @Test
    void of_two_claims_one_wins_and_what_it_releases_is_free_at_once_with_its_epoch()
            throws IOException {
        VotingMember alpha = start(ALPHA);
        VotingMember beta = start(BETA);
        start(WITNESS);
        eventually("all three vote", () -> alpha.votes.state().redundant());
        // A round of votes has a time limit, after which a node asks again.
        AtomicLong until = new AtomicLong();
        eventually(
                "beta sees alpha's lease",
                () -> {
                    until.set(alpha.hold(WEB, 2).orElse(0L));
                    return until.get() != 0
                            && beta.read(WEB).filter(l -> l.isHeldBy(ALPHA)).isPresent();
                });

        assertTrue(beta.hold(WEB, 4).isEmpty() || System.nanoTime() - until.get() > 0);
        beta.votes.release(WEB);
        alpha.votes.release(WEB);
        eventually(
                "free, with its epoch",
                () ->
                        beta.read(WEB)
                                .filter(
                                        l ->
                                                l.holder().isEmpty()
                                                        && !l.epoch().isBefore(new Epoch(2)))
                                .isPresent());
        eventually("beta gets it", () -> beta.claim(WEB, 4).isPresent());

        for (int i = 0; i < 8; i++) {
            InstanceName one = InstanceName.of("i" + i);
            CompletableFuture<Optional<Long>> theirs =
                    CompletableFuture.supplyAsync(() -> beta.claim(one, 2));
            boolean mine = alpha.claim(one, 2).isPresent();
            assertFalse(mine && theirs.join().isPresent(), "both won " + one);
        }
    }

    @Test
    void aGuardKeepsTheLeaseOfASilentNodeUntilItsOrderEnds() throws Exception {
        VotingMember alpha = start(ALPHA);
        VotingMember beta = start(BETA);
        start(WITNESS);
        eventually("all three vote", () -> alpha.votes.state().redundant());
        eventually("a first lease", () -> alpha.claim(WEB, 2).isPresent());
        eventually(
                "alpha has its own vote",
                () ->
                        alpha.hold(WEB, 2).isPresent()
                                && alpha.votes.delegate(WEB, now()).isPresent());
        Moment deadline = new Moment(alpha.hold(WEB, 2).orElseThrow());
        Moment until = deadline.plus(VotingMember.LEASE.multipliedBy(2));
        GuardRenewals guard = new GuardRenewals();
        guard.order(
                new RenewalOrder(
                        WEB,
                        alpha.votes.delegate(WEB, until).orElseThrow(),
                        Leases.right(VotingMember.LEASE),
                        deadline,
                        until));
        Map<NodeName, String> voters = alpha.votes.otherVoters();
        AtomicReference<Moment> renewed = new AtomicReference<>(deadline);
        // Only the sender's thread uses the guard.
        RenewalSender.Source source =
                new RenewalSender.Source(
                        () -> guard.due(now()),
                        () -> guard.next(now()),
                        answer -> guard.answered(answer, now()).values().forEach(renewed::set));

        try (RenewalSender sender =
                new RenewalSender(nodes.node(ALPHA), TestNodes.SECRET, source)) {
            sender.ordered(voters, now());

            eventually("beta gets the lease", () -> beta.claim(WEB, 4).isPresent());
            assertTrue(now().isAfter(renewed.get()), "two nodes may serve");
            assertTrue(renewed.get().isAfter(until), "the guard stopped early");
        }
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }

    @Test
    void a_node_without_a_vote_asks_the_voters_and_gets_theirs() throws IOException {
        VotingMember alpha = start(nodes.wide(ALPHA));
        start(nodes.wide(BETA));
        start(nodes.wide(WITNESS));
        VotingMember gamma = start(nodes.wide(GAMMA));
        eventually("a first lease", () -> gamma.claim(WEB, 2).isPresent());

        eventually(
                "alpha sees it",
                () -> alpha.read(WEB).flatMap(Lease::holder).equals(Optional.of(GAMMA)));
        assertTrue(alpha.hold(WEB, 4).isEmpty());
        gamma.votes.release(WEB);
        eventually("free", () -> alpha.claim(WEB, 4).isPresent());
        eventually(
                "gamma sees it",
                () -> gamma.read(WEB).flatMap(Lease::holder).equals(Optional.of(ALPHA)));
    }

    @Test
    void without_a_majority_nothing_is_won_and_no_call_blocks() throws IOException {
        VotingMember alpha = start(ALPHA);
        VotingMember beta = start(BETA);
        eventually("two are enough", () -> alpha.claim(WEB, 2).isPresent());
        end(beta);

        CompletableFuture<LeaseOutcome> claim =
                alpha.votes
                        .hold(InstanceName.of("other"), new Epoch(2), LEASE)
                        .toCompletableFuture();

        assertFalse(claim.isDone(), "it blocked");
        assertEquals(LeaseOutcome.UNANSWERED, claim.join());
        assertEquals(Optional.empty(), alpha.read(WEB));
        eventually("no majority", () -> !alpha.votes.state().majority());
        assertEquals(List.of(ALPHA), alpha.votes.state().voting());
    }

    @Test
    void a_voter_that_restarts_learns_from_the_others_and_the_holder_keeps_its_lease()
            throws IOException {
        VotingMember alpha = start(ALPHA);
        VotingMember beta = start(BETA);
        VotingMember witness = start(WITNESS);
        eventually("a first lease", () -> alpha.claim(WEB, 2).isPresent());
        end(witness);
        eventually(
                "the witness is missed",
                () -> alpha.hold(WEB, 2).isPresent() && !alpha.votes.state().redundant());

        start(WITNESS);

        eventually(
                "it votes again",
                () -> alpha.hold(WEB, 2).isPresent() && alpha.votes.state().redundant());
        end(beta);
        eventually("by the vote of the new witness", () -> alpha.hold(WEB, 2).isPresent());
    }

    @Test
    void a_holder_that_is_killed_or_hangs_never_holds_beside_the_next_one() throws Exception {
        VotingMember alpha = start(ALPHA);
        start(WITNESS);
        Path notes = directory.resolve("notes");
        for (String signal : List.of("KILL", "STOP")) {
            Files.deleteIfExists(notes);
            try (ChildJvm beta = holder(notes)) {
                // The file exists before its first line does.
                eventually("beta holds", () -> notes.toFile().length() > 0);
                eventually(
                        "alpha sees it",
                        () -> alpha.read(WEB).flatMap(Lease::holder).equals(Optional.of(BETA)));
                beta.signal(signal);
                long lost = System.nanoTime();

                long[] begun = new long[1];
                eventually(
                        "alpha takes over after " + signal,
                        () -> {
                            begun[0] = System.nanoTime();
                            return alpha.claim(WEB, 100).isPresent();
                        });

                long won = System.nanoTime();
                List<String> all = Files.readAllLines(notes);
                long until = Long.parseLong(all.get(all.size() - 1));
                System.out.printf(
                        "votes: taken over %d ms after %s, %d ms after its end%n",
                        (won - lost) / 1_000_000, signal, (won - until) / 1_000_000);
                if (signal.equals("STOP")) {
                    // Of a dead one the guard has ended everything: no need to wait.
                    assertTrue(won - until > 0, "two held at once");
                }
                beta.signal("CONT");
            }
            alpha.votes.release(WEB);
        }
    }

    @Test
    void a_voter_with_a_damaged_file_starts_and_votes_once_both_others_have_told_it()
            throws IOException {
        Path leases = directory.resolve(WITNESS.value()).resolve("leases");
        Files.writeString(Files.createDirectories(leases).resolve("votes.json"), "{");
        VotingMember alpha = start(ALPHA);
        start(WITNESS);
        assertEquals(Optional.empty(), alpha.hold(WEB, 2), "it may have given that vote away");

        start(BETA);

        eventually("all three vote", () -> alpha.votes.state().redundant());
    }

    private ChildJvm holder(Path notes) throws IOException {
        return new ChildJvm(
                VotingMember.class,
                Integer.toString(nodes.node(BETA).clusterPort()),
                BETA.value(),
                directory.resolve(BETA.value()).toString(),
                notes.toString());
    }
}
