package io.understudy.node.address;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.host.child.GuardLink;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;

/**
 * Whether an instance's addresses could come to this host now: a guard is there, it may change
 * addresses, and their interfaces exist. Otherwise the node is not able to serve the instance, and
 * says why before it has to.
 */
public final class HostFitness {

    private HostFitness() {}

    /** Returns why the addresses could not come; empty if they could, or there are none. */
    public static Optional<Phrase> problem(
            InstanceConfiguration instance, GuardLink guard, NodeName self) {
        if (instance.addresses().isEmpty()) {
            return Optional.empty();
        }
        if (!guard.guarded()) {
            return Optional.of(Phrase.of("heard.no-guard"));
        }
        if (!VirtualAddresses.permitted()) {
            return Optional.of(Phrase.of("heard.not-permitted"));
        }
        return instance.virtualAddresses().stream()
                .filter(a -> HostInterfaces.place(self, a).isEmpty())
                .findFirst()
                .map(a -> noDevice(a, self));
    }

    private static Phrase noDevice(ConfiguredAddress address, NodeName self) {
        return address.deviceOn(self)
                .map(device -> Phrase.of("heard.no-device", device, address))
                .orElse(Phrase.of("heard.no-device-named", address));
    }

    /** Returns the fact that keeps the instance from here; none where nothing is in the way. */
    static List<ServiceFacts> facts(
            InstanceConfiguration instance, GuardLink guard, NodeName self) {
        return facts(problem(instance, guard, self));
    }

    /** Returns a problem with the addresses as a failed critical check. */
    static List<ServiceFacts> facts(Optional<Phrase> problem) {
        return problem.map(
                        why ->
                                List.of(
                                        new ServiceFacts(
                                                ServiceFacts.ADDRESSES,
                                                true,
                                                ServiceCondition.FAILED,
                                                0,
                                                Optional.empty(),
                                                Optional.of(why))))
                .orElse(List.of());
    }
}
