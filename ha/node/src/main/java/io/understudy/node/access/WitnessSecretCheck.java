package io.understudy.node.access;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.node.NodeConfiguration;
import java.util.List;

/** Finds a witness that has the nodes' whole secret, because the secret file has only one line. */
public record WitnessSecretCheck(NodeAccess node) {

    /** Returns a fault for each such witness. */
    public List<Fault> faults() {
        if (!node.derive("comparison").equals(node.deriveOfMembers("comparison"))) {
            return List.of();
        }
        return node.node().members().stream()
                .map(NodeConfiguration.Member::name)
                .filter(
                        name ->
                                !name.equals(node.node().name())
                                        && !node.isRemoved(name)
                                        && !node.others().containsKey(name))
                .map(
                        name ->
                                Fault.of("WITNESS_HAS_NODES_SECRET", Severity.WARNING, name)
                                        .about(name.value()))
                .toList();
    }
}
