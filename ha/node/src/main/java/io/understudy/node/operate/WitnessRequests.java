package io.understudy.node.operate;

import io.understudy.cluster.membership.MembershipService;
import io.understudy.cluster.membership.WitnessChanges;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.WitnessView;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Witnesses;
import io.understudy.text.Phrase;
import java.util.Map;
import java.util.Optional;

/** Passes operators' changes of the witness to the cluster. */
public record WitnessRequests(
        MembershipService membership, WitnessChanges changes, Configurations configurations)
        implements Witnesses {

    @Override
    public WitnessView witness() {
        MembershipPhase phase = membership.phase();
        Phrase waitingFor = membership.waitingFor().orElse(null);
        return phase == membership.phase() ? new WitnessView(phase.name(), waitingFor) : witness();
    }

    @Override
    public WitnessView addWitness(NodeName name, String address) throws RefusedException {
        return unless(changes.add(new NodeConfiguration.Member(name, address)));
    }

    @Override
    public WitnessView removeWitness(NodeName name, Map<String, String> arbiterKeys)
            throws RefusedException {
        boolean serves =
                configurations.groups().stream().anyMatch(group -> group.nodes().contains(name));
        return unless(
                serves
                        ? Optional.of(Phrase.of("witness.unknown", name))
                        : changes.remove(name, arbiterKeys));
    }

    private WitnessView unless(Optional<Phrase> refusal) throws RefusedException {
        if (refusal.isPresent()) {
            throw new RefusedException(
                    ErrorCode.REFUSED, refusal.get(), Phrase.of("witness.see-status"));
        }
        return witness();
    }
}
