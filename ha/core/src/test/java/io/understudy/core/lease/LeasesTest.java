package io.understudy.core.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leases of three members as a node's recovery asks for them; time is virtual. */
class LeasesTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final NodeName WITNESS = NodeName.of("witness");
    private static final List<NodeName> ALL = List.of(ALPHA, BETA, WITNESS);
    private static final InstanceName WEB = InstanceName.of("web");
    private static final InstanceName MAIL = InstanceName.of("mail");
    private static final Duration LEASE = Duration.ofSeconds(2);

    private final Map<NodeName, LeaseMember> members = new LinkedHashMap<>();
    private final Map<NodeName, Leases> leases = new LinkedHashMap<>();
    private final Set<Set<NodeName>> cuts = new HashSet<>();
    private long millis = 10_000;

    @BeforeEach
    void start() {
        for (NodeName name : ALL) {
            LeaseMember member =
                    new LeaseMember(name, ALL, Set.copyOf(ALL), 1, now(), Duration.ZERO);
            member.voter().orElseThrow().allow(Duration.ofSeconds(10));
            members.put(name, member);
            leases.put(name, new Leases(member));
        }
    }

    private Moment now() {
        return new Moment(millis * 1_000_000);
    }

    private void cutOff(NodeName node) {
        ALL.stream()
                .filter(other -> !other.equals(node))
                .forEach(other -> cuts.add(Set.of(node, other)));
    }

    /** Lets time pass; lists and answers need none. */
    private void pass(long howLong) {
        for (long end = millis + howLong; millis < end; millis += 5) {
            carry();
        }
        carry();
    }

    private void carry() {
        for (NodeName from : ALL) {
            LeaseMember sender = members.get(from);
            leases.get(from).look(now());
            if (sender.due(now()).filter(due -> !due.isAfter(now())).isPresent()) {
                LeaseList list = sender.list(now(), now());
                for (NodeName to : ALL) {
                    if (!to.equals(from) && !cuts.contains(Set.of(from, to))) {
                        sender.answered(members.get(to).take(list, now()), now());
                    }
                }
            }
            leases.get(from).look(now());
        }
    }

    private Optional<Lease> read(NodeName node) {
        return value(leases.get(node).read(WEB, now()));
    }

    private LeaseOutcome hold(NodeName node, long epoch) {
        return hold(node, WEB, epoch);
    }

    private LeaseOutcome hold(NodeName node, InstanceName instance, long epoch) {
        return value(leases.get(node).hold(instance, new Epoch(epoch), LEASE, now()));
    }

    private <T> T value(CompletionStage<T> stage) {
        CompletableFuture<T> answer = stage.toCompletableFuture();
        long limit = millis + Leases.LIMIT.toMillis();
        while (!answer.isDone() && millis < limit) {
            pass(5);
        }
        assertTrue(answer.isDone(), "not answered within the limit");
        return answer.join();
    }

    @Test
    void of_two_claims_one_wins_and_the_other_node_sees_the_holder() {
        assertEquals(Optional.of(Lease.NONE), read(ALPHA));

        assertEquals(LeaseOutcome.GIVEN, hold(ALPHA, 2));

        Lease seen = read(BETA).orElseThrow();
        assertTrue(seen.isHeldBy(ALPHA) && !seen.isFree(), seen::toString);
        assertEquals(new Epoch(2), seen.epoch());
        assertEquals(LeaseOutcome.REFUSED, hold(BETA, 3));
    }

    @Test
    void instances_do_not_mix() {
        hold(ALPHA, 2);

        assertEquals(LeaseOutcome.GIVEN, hold(BETA, MAIL, 7));
        leases.get(BETA).release(MAIL);
        pass(10);

        assertTrue(read(BETA).orElseThrow().isHeldBy(ALPHA));
    }

    @Test
    void a_renewal_lasts_from_when_it_was_asked_for_and_the_standby_waits_from_then() {
        hold(ALPHA, 2);
        pass(1_000);
        Moment asked = now();

        assertEquals(LeaseOutcome.GIVEN, hold(ALPHA, 2));

        Moment until = members.get(ALPHA).heldUntil(WEB, now()).orElseThrow();
        assertFalse(until.isBefore(asked.plus(Leases.right(LEASE))));
        assertFalse(now().plus(read(BETA).orElseThrow().left()).isBefore(asked.plus(LEASE)));
    }

    @Test
    void a_released_lease_is_free_at_once_and_keeps_its_epoch() {
        hold(ALPHA, 6);

        leases.get(ALPHA).release(WEB);
        pass(5);

        assertEquals(
                Optional.of(new Lease(Optional.empty(), new Epoch(6), Duration.ZERO)), read(BETA));
        assertEquals(LeaseOutcome.GIVEN, hold(BETA, 7));
    }

    @Test
    void a_lease_that_ran_out_is_free_and_names_its_last_holder() {
        hold(ALPHA, 6);
        cutOff(ALPHA);

        pass(LEASE.toMillis());

        assertEquals(
                Optional.of(new Lease(Optional.of(ALPHA), new Epoch(6), Duration.ZERO)),
                read(BETA));
    }

    @Test
    void a_proof_of_death_frees_the_lease_before_its_time() {
        hold(ALPHA, 6);
        cutOff(ALPHA);
        pass(100);

        members.get(BETA).proven(ALPHA, now());

        assertTrue(read(BETA).orElseThrow().isFree());
        assertEquals(LeaseOutcome.GIVEN, hold(BETA, 7));
    }

    @Test
    void a_holder_that_was_proven_dead_and_lives_is_refused_its_renewal() {
        hold(ALPHA, 6);
        cutOff(ALPHA);
        pass(100);
        members.get(BETA).proven(ALPHA, now());
        pass(10);
        cuts.clear();

        assertEquals(LeaseOutcome.REFUSED, hold(ALPHA, 6));
    }

    @Test
    void a_node_that_is_cut_off_reads_and_wins_nothing_and_is_answered_in_time() {
        cutOff(ALPHA);

        assertEquals(LeaseOutcome.UNANSWERED, hold(ALPHA, 2));
        assertEquals(Optional.empty(), read(ALPHA));
    }

    @Test
    void a_standby_that_is_cut_from_the_holder_alone_learns_from_the_witness_that_it_lives() {
        hold(ALPHA, 2);
        cuts.add(Set.of(ALPHA, BETA));
        for (int renewal = 0; renewal < 10; renewal++) {
            pass(400);
            assertEquals(LeaseOutcome.GIVEN, hold(ALPHA, 2));
        }

        Lease seen = read(BETA).orElseThrow();

        assertTrue(seen.isHeldBy(ALPHA) && !seen.isFree(), seen::toString);
    }

    @Test
    void a_renewal_whose_list_is_lost_is_repeated_until_it_is_answered() {
        hold(ALPHA, 2);
        pass(400);
        cutOff(ALPHA);
        CompletionStage<LeaseOutcome> renewal =
                leases.get(ALPHA).hold(WEB, new Epoch(2), LEASE, now());
        pass(100);

        cuts.clear();
        pass(60);

        assertEquals(LeaseOutcome.GIVEN, renewal.toCompletableFuture().getNow(null));
    }

    @Test
    void an_instance_that_is_renewed_no_more_runs_out_though_the_lists_of_another_go_on() {
        hold(ALPHA, 2);
        for (int renewal = 0; renewal < 11; renewal++) {
            hold(ALPHA, MAIL, 2);
            pass(400);
        }

        assertTrue(members.get(ALPHA).lists(WEB), "not all has stopped yet");
        assertEquals(LeaseOutcome.GIVEN, hold(BETA, 3));
    }
}
