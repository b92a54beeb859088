package io.understudy.cluster.membership;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.membership.MembershipRecord;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Begins an operator's change of the witness, once both nodes have checked it. Methods block, can
 * be repeated, and return why they refuse.
 */
public final class WitnessChanges {
    private static final PeerEndpoint<MembershipRecord, Reply> CHECK =
            PeerEndpoint.call("/membership/check", MembershipRecord.class, Reply.class);
    private static final PeerEndpoint<MembershipRecord, Reply> BEGIN =
            PeerEndpoint.call("/membership/begin", MembershipRecord.class, Reply.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private final NodeConfiguration nodeFile;
    private final MembershipService service;
    private final QuorumSwitch quorums;
    private final Peering peering;

    /** The other node's answer; {@code refusal} is null if it agrees. */
    record Reply(Phrase refusal) {}

    /** Registers the peer handlers. */
    public WitnessChanges(
            NodeConfiguration nodeFile, MembershipService service, QuorumSwitch quorums) {
        this.nodeFile = nodeFile;
        this.service = service;
        this.quorums = quorums;
        peering = quorums.peering();
        serve(CHECK, next -> check(next, false));
        serve(BEGIN, this::begin);
    }

    private void serve(
            PeerEndpoint<MembershipRecord, Reply> endpoint,
            Function<MembershipRecord, Optional<Phrase>> action) {
        peering.server()
                .handle(
                        endpoint,
                        request -> {
                            MembershipRecord next = request.body();
                            service.requireFromPeer(request.from(), next);
                            return new Reply(action.apply(next).orElse(null));
                        });
    }

    /** Invites a witness. It gets its vote as soon as it answers both nodes. */
    public Optional<Phrase> add(Member witness) {
        MembershipRecord present = present(witness);
        if (present.phase() == MembershipPhase.REMOVING) {
            return busy();
        }
        if (present.phase() != MembershipPhase.PAIR) {
            return present.step() > 0 && present.witness().equals(witness)
                    ? Optional.empty()
                    : Optional.of(Phrase.of("witness.exists"));
        }
        Optional<IpAddress> address =
                IpAddress.parse(witness.address())
                        .filter(IpAddress::isHost)
                        .filter(one -> one.isV6() == nodeFile.address().contains(":"));
        if (address.isEmpty()
                || peering.node().members().stream()
                        .anyMatch(
                                node ->
                                        node.name().equals(witness.name())
                                                || IpAddress.parse(node.address())
                                                        .equals(address))) {
            return Optional.of(
                    Phrase.of("witness.invalid", witness.name() + "@" + witness.address()));
        }
        if (peering.removals().of(witness.name()).isPresent()) {
            return Optional.of(Phrase.of("witness.barred", witness.name()));
        }
        return propose(present.inviting(witness));
    }

    /** Removes the witness, which need not run, or withdraws its invitation. */
    public Optional<Phrase> remove(NodeName name, Map<String, String> arbiterKeys) {
        List<Member> members = peering.node().members();
        if (members.size() > 3) {
            return Optional.of(Phrase.of("witness.needed"));
        }
        Optional<MembershipRecord> named =
                service.record()
                        .or(
                                () ->
                                        members.stream()
                                                .filter(
                                                        member ->
                                                                members.size() == 3
                                                                        && member.name()
                                                                                .equals(name)
                                                                        && mayBeWitness(name))
                                                .findFirst()
                                                .map(this::present))
                        .filter(record -> record.witness().name().equals(name));
        if (named.isEmpty()) {
            return Optional.of(Phrase.of("witness.unknown", name));
        }
        MembershipRecord present = named.get();
        return switch (present.phase()) {
            case WITNESS -> propose(present.removing(arbiterKeys));
            case ADDING -> busy();
            case INVITED, REMOVING, PAIR -> withdraw(present, arbiterKeys);
        };
    }

    private Optional<Phrase> withdraw(MembershipRecord present, Map<String, String> arbiterKeys) {
        if (!isInForce(arbiterKeys, peering.node())) {
            return Optional.of(Phrase.of("witness.arbiter-in-file"));
        }
        return present.phase() == MembershipPhase.INVITED
                ? propose(present.then(MembershipPhase.PAIR))
                : Optional.empty();
    }

    private static boolean isInForce(Map<String, String> keys, NodeConfiguration node) {
        Map<String, String> inForce = NodeFile.toProperties(node);
        return keys.entrySet().stream()
                .allMatch(key -> key.getValue().equalsIgnoreCase(inForce.get(key.getKey())));
    }

    private boolean mayBeWitness(NodeName name) {
        return !name.equals(nodeFile.name())
                && peering.heartbeat()
                        .role(name)
                        .filter(role -> role != NodeConfiguration.Role.WITNESS)
                        .isEmpty();
    }

    private MembershipRecord present(Member witness) {
        return service.record().orElseGet(() -> MembershipRecord.of(nodeFile, witness));
    }

    private Optional<Phrase> propose(MembershipRecord next) {
        boolean coordinator = next.coordinator().equals(nodeFile.name());
        return check(next, true)
                .or(() -> askPeer(CHECK, next))
                .or(() -> coordinator ? begin(next) : askPeer(BEGIN, next))
                .or(() -> awaitStep(next));
    }

    /** The caller's next request, such as an invitation, must find the step in force here. */
    private Optional<Phrase> awaitStep(MembershipRecord next) {
        return service.awaitStep(next.step(), TIMEOUT)
                ? Optional.empty()
                : service.waitingFor().or(WitnessChanges::busy);
    }

    private Optional<Phrase> check(MembershipRecord next, boolean first) {
        if (next.step() != service.step() + 1 || peering.suffrage().barred().isPresent()) {
            return busy();
        }
        Checked<NodeConfiguration> node = next.applyTo(nodeFile);
        Optional<Phrase> problem = Optional.empty();
        if (!node.isGood()) {
            Problem wrong = node.problems().get(0);
            problem =
                    Optional.of(Phrase.of("problem", wrong.field(), wrong.problem(), wrong.mend()));
        } else if (next.phase() == MembershipPhase.REMOVING) {
            problem = prepareRemoval(next, node.orThrow(), first);
        }
        return problem.map(phrase -> Phrase.of("on-node", nodeFile.name(), phrase));
    }

    private Optional<Phrase> prepareRemoval(
            MembershipRecord next, NodeConfiguration node, boolean first) {
        if (service.phase() != MembershipPhase.WITNESS
                || !quorums.leases().state().voting().containsAll(next.nodes())) {
            return Optional.of(Phrase.of("witness.needs-peer", next.peerOf(nodeFile.name())));
        }
        if (nodeFile.arbiter().isPresent() && !isInForce(next.arbiterKeys(), node)) {
            return Optional.of(Phrase.of("witness.arbiter-in-file"));
        }
        try {
            peering.registers().forgetTerms();
        } catch (IOException | RuntimeException e) {
            return Optional.of(
                    Phrase.of("heard.witness.failed", nodeFile.name(), Trouble.describe(e)));
        }
        return quorums.host().testArbiter(node, first);
    }

    private Optional<Phrase> begin(MembershipRecord next) {
        return service.begin(next) ? Optional.empty() : busy();
    }

    private Optional<Phrase> askPeer(
            PeerEndpoint<MembershipRecord, Reply> endpoint, MembershipRecord next) {
        NodeName peer = next.peerOf(nodeFile.name());
        return Optional.ofNullable(
                peering.client()
                        .tryAsk(peer, endpoint, next, TIMEOUT)
                        .orElse(new Reply(Phrase.of("witness.needs-peer", peer)))
                        .refusal());
    }

    private static Optional<Phrase> busy() {
        return Optional.of(Phrase.of("witness.busy"));
    }
}
