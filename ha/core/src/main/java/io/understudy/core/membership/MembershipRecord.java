package io.understudy.core.membership;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The durable membership of a pair, which overrides the node file.
 *
 * @param step rises with each change of phase; 0 stands for the node file
 * @param nodes the two nodes
 * @param witness the present, future or former witness
 * @param arbiterKeys for a node whose file names three members and so has none
 * @param generation how often a witness was removed; the terms of the casting vote restart then
 */
public record MembershipRecord(
        long step,
        MembershipPhase phase,
        List<NodeName> nodes,
        Member witness,
        Map<String, String> arbiterKeys,
        long generation) {
    public MembershipRecord {
        Objects.requireNonNull(phase, "phase");
        Objects.requireNonNull(witness, "witness");
        nodes = List.copyOf(nodes);
        arbiterKeys = Map.copyOf(arbiterKeys);
    }

    /** Returns step 0 of a cluster that is about to add or remove this witness. */
    public static MembershipRecord of(NodeConfiguration file, Member witness) {
        List<NodeName> nodes =
                file.voters().stream().filter(name -> !name.equals(witness.name())).toList();
        return new MembershipRecord(
                0,
                file.arbiter().isPresent() ? MembershipPhase.PAIR : MembershipPhase.WITNESS,
                nodes,
                witness,
                Map.of(),
                0);
    }

    /** Returns the node that makes the steps. */
    public NodeName coordinator() {
        return Collections.min(nodes);
    }

    /** Returns the other node. */
    public NodeName peerOf(NodeName self) {
        return nodes.get(1 - nodes.indexOf(self));
    }

    /** Returns the next step. */
    public MembershipRecord then(MembershipPhase next) {
        boolean removed = phase == MembershipPhase.REMOVING && next == MembershipPhase.PAIR;
        return new MembershipRecord(
                step + 1, next, nodes, witness, arbiterKeys, removed ? generation + 1 : generation);
    }

    /** Returns the step that invites a witness. */
    public MembershipRecord inviting(Member invited) {
        return new MembershipRecord(
                step + 1, MembershipPhase.INVITED, nodes, invited, arbiterKeys, generation);
    }

    /** Returns the step that begins to replace the witness by an arbiter. */
    public MembershipRecord removing(Map<String, String> keys) {
        return new MembershipRecord(
                step + 1, MembershipPhase.REMOVING, nodes, witness, keys, generation);
    }

    /** Returns the configuration in force, or what is wrong with it. */
    public Checked<NodeConfiguration> applyTo(NodeConfiguration file) {
        if (!file.voters().containsAll(nodes)) {
            return editedByHand(file);
        }
        if (file.members().size() > 3) {
            return phase == MembershipPhase.WITNESS && file.voters().contains(witness.name())
                    ? Checked.of(file)
                    : editedByHand(file);
        }
        List<Member> two =
                file.members().stream().filter(member -> nodes.contains(member.name())).toList();
        List<Member> all = List.of(two.get(0), two.get(1), witness);
        Map<String, String> pair =
                NodeFile.toProperties(file.withMembers(two, two, file.arbiter()));
        if (file.arbiter().isEmpty()) {
            pair.putAll(arbiterKeys);
        }
        Checked<NodeConfiguration> checked = NodeFile.read(pair);
        if (!checked.isGood()) {
            return checked;
        }
        return Checked.of(
                file.withMembers(
                        phase == MembershipPhase.PAIR ? two : all,
                        phase.witnessVotes() ? all : two,
                        phase == MembershipPhase.WITNESS
                                ? Optional.empty()
                                : checked.orThrow().arbiter()));
    }

    /** Refuses a node file whose voters contradict the data directory. */
    public static Checked<NodeConfiguration> editedByHand(NodeConfiguration file) {
        return Checked.failed(
                List.of(
                        new Problem(
                                "cluster.members",
                                Phrase.of("witness.edited", file.name()),
                                Phrase.of("witness.use-command"))));
    }
}
