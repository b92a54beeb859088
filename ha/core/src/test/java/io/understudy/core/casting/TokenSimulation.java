package io.understudy.core.casting;

import io.understudy.core.casting.TokenStep.Kind;
import io.understudy.core.casting.Transition.Cause;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * Two token votes and a device under an arbitrary order of events. Any step may wait for ever, and
 * each clock advances only now and then, which covers cuts, pauses and suspended hosts. Frames and
 * replies are lost or late, switches flood, nodes restart, and the device forgets entries.
 */
final class TokenSimulation {

    /** What the nodes reach. */
    enum Network {
        ONE_TABLE,
        /** The device answers to the sender's MAC address. */
        REFLECTING,
        /** Each node has a device of its own with the same address, as under two hypervisors. */
        TWO_TABLES,
        /** Another device with an empty table takes over for one node. */
        EMPTY_TWIN
    }

    private static final String DEVICE = "device";
    private static final int STEPS = 1_500;
    private static final int QUEUED = 6;

    private final SplittableRandom random;
    private final Network network;
    private final CastingMutant mutant;
    private final List<Node> nodes;
    private int wins;
    private boolean harm;

    private final class Node {
        final int index;
        final Deque<TokenStep> frames = new ArrayDeque<>();
        final List<TokenReply> replies = new ArrayList<>();
        final List<TokenRequest> requests = new ArrayList<>();
        TokenTable table;
        CastingRecord record = together(1);
        Moment now = new Moment(0);
        TokenVote vote;

        /** The other node has been alone since the two were last together. */
        boolean behind;

        Node(int index, TokenTable table) {
            this.index = index;
            this.table = table;
            restart();
        }

        Node peer() {
            return nodes.get(1 - index);
        }

        void restart() {
            vote = new TokenVote(record, now, random::nextLong, mutant.rules());
            vote.observe(now, Optional.of(DEVICE));
        }

        void write(CastingRecord next, Cause cause) {
            record = next;
            vote.recordChanged(next, cause);
        }
    }

    TokenSimulation(long seed, Network network, CastingMutant mutant) {
        this.random = new SplittableRandom(seed);
        this.network = network;
        this.mutant = mutant;
        TokenTable table = new TokenTable();
        nodes =
                List.of(
                        new Node(0, table),
                        new Node(1, network == Network.TWO_TABLES ? new TokenTable() : table));
    }

    private static CastingRecord together(long term) {
        return CastingRecord.together(term, NodeName.of("alpha"), Arbiter.GATEWAY);
    }

    /** Returns whether a node went on alone although it was behind. */
    boolean run() {
        // Each run has its own mix, so that some leave one kind of event waiting for long.
        int[] weights = random.ints(2 * Move.values().length, 0, 4).toArray();
        List<Runnable> moves = new ArrayList<>();
        for (Node node : nodes) {
            for (Move move : Move.values()) {
                int weight = move.weight << weights[2 * move.ordinal() + node.index];
                moves.addAll(Collections.nCopies(weight, () -> make(move, node)));
            }
        }
        for (int step = 0; step < STEPS && !harm; step++) {
            moves.get(random.nextInt(moves.size())).run();
        }
        return harm;
    }

    int wins() {
        return wins;
    }

    private enum Move {
        TICK(2),
        ARM(4),
        QUERY(2),
        VOTE(3),
        FRAME(12),
        REPLY(8),
        REQUEST(4),
        RECORD(2),
        FAULT(1);

        final int weight;

        Move(int weight) {
            this.weight = weight;
        }
    }

    private void make(Move move, Node node) {
        switch (move) {
            case TICK -> {
                node.now = node.now.plus(CastingMember.TICK.multipliedBy(2));
                node.vote.observe(node.now, Optional.of(DEVICE));
            }
            case ARM -> node.vote.arm();
            case QUERY -> node.vote.queried();
            case VOTE -> node.vote.vote(node.record.role() == CastingRole.TOGETHER);
            case FRAME -> Optional.ofNullable(node.frames.poll()).ifPresent(f -> deliver(node, f));
            case REPLY -> removeAny(node.replies).ifPresent(node.vote::received);
            case REQUEST -> removeAny(node.requests).ifPresent(node.vote::requested);
            case RECORD -> changeRecord(node);
            case FAULT -> strike(node);
        }
        node.vote.nextSteps().forEach(step -> send(node, step));
    }

    private void send(Node node, TokenStep step) {
        if (step.kind() == Kind.ASK_PEER) {
            add(node.peer().requests, new TokenRequest(node.record.term(), DEVICE, step.number()));
        } else if (mutant == CastingMutant.PEER_PINGS
                && step.kind() == Kind.READ_OTHER
                && !node.vote.isTaking()) {
            add(node.peer().replies, new TokenReply(step.number(), true));
        } else if (node.frames.size() < QUEUED) {
            node.frames.add(step);
        }
    }

    private void deliver(Node sender, TokenStep frame) {
        if (random.nextInt(12) == 0) {
            return;
        }
        OptionalInt named = sender.table.take(sender.index, frame.kind());
        boolean read = frame.kind() == Kind.READ_OWN || frame.kind() == Kind.READ_OTHER;
        if (network == Network.REFLECTING && read) {
            add(sender.replies, new TokenReply(frame.number(), true));
        } else if (named.isPresent()) {
            for (Node node : nodes) {
                boolean addressed = node.index == named.getAsInt();
                if (node.table == sender.table && (addressed || random.nextBoolean())) {
                    add(node.replies, new TokenReply(frame.number(), addressed));
                }
            }
        }
    }

    private void changeRecord(Node node) {
        Node peer = node.peer();
        if (node.vote.hasWon()) {
            wins++;
            harm = node.behind;
            peer.behind = true;
            node.write(node.record.alone(), Cause.WON);
        } else if (node.record.role() == CastingRole.ALONE) {
            node.write(together(node.record.term() + 1), Cause.WELCOMED);
        } else if (node.behind
                && peer.record.role() == CastingRole.TOGETHER
                && random.nextInt(4) == 0) {
            node.behind = false;
            node.write(peer.record, Cause.JOINED);
        }
    }

    private void strike(Node node) {
        switch (random.nextInt(4)) {
            case 0 -> node.restart();
            case 1 -> node.table.forget(node.index);
            case 2 -> node.vote.vote(false);
            default -> {
                if (network == Network.EMPTY_TWIN && node.table == node.peer().table) {
                    node.table = new TokenTable();
                }
            }
        }
    }

    private <T> void add(List<T> queue, T item) {
        if (queue.size() == QUEUED) {
            queue.remove(0);
        }
        queue.add(item);
    }

    private <T> Optional<T> removeAny(List<T> queue) {
        return queue.isEmpty()
                ? Optional.empty()
                : Optional.of(queue.remove(random.nextInt(queue.size())));
    }
}
