package io.understudy.host.arbiter;

import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Tests the arbiter of a node file from this host. */
public final class ArbiterCheck {
    private ArbiterCheck() {}

    /**
     * Tests the arbiter of a pair whose other host is powered on. Blocks within a limit.
     *
     * @return the device that holds the tokens, if the arbiter is {@code gateway}
     */
    public static Optional<Gateway.Neighbour> run(NodeConfiguration node)
            throws PhrasedIOException {
        ArbiterSettings settings = node.arbiter().orElseThrow();
        refuseSeparateSubnets(node);
        if (settings.kind() == Arbiter.GATEWAY) {
            Gateway gateway = gateway(node);
            try (TokenDevice device = TokenDevice.open(node, gateway.at(gateway.test()))) {
                device.test();
                return Optional.of(device.neighbour());
            }
        }
        if (settings.gateway().isPresent()) {
            gateway(node).test();
        }
        if (settings.kind() == Arbiter.SHARE) {
            Share.of(node, 0).orElseThrow().check();
        } else if (settings.kind() == Arbiter.FENCE) {
            FenceFiles.agent(settings).requireOn();
        }
        return Optional.empty();
    }

    private static Gateway gateway(NodeConfiguration node) throws PhrasedIOException {
        return Gateway.find(
                node.arbiter().orElseThrow().gateway(),
                node.address(),
                List.of(node.otherVoter().address()));
    }

    private static void refuseSeparateSubnets(NodeConfiguration node) throws PhrasedIOException {
        Optional<SeparateSubnets> found;
        try {
            found = SeparateSubnets.find(node);
        } catch (IOException addressNotAssigned) {
            // A replacement host may get its address later. Nodes in two subnets cannot arm.
            return;
        }
        if (found.isPresent()) {
            throw new PhrasedIOException(
                    "arbiter.separate-subnets", found.get().own(), found.get().peer());
        }
    }
}
