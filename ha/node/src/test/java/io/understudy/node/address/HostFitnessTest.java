package io.understudy.node.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.address.HostInterface;
import io.understudy.core.address.HostRules;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.testing.Configured;
import io.understudy.host.child.GuardLink;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** On the host that the test runs on: its loopback is known. */
class HostFitnessTest {

    private static final NodeName ALPHA = NodeName.of("alpha");

    private static InstanceConfiguration instance(String... addresses) {
        return Configured.instance(
                InstanceName.of("nms"),
                NodeName.of("alpha"),
                NodeName.of("beta"),
                List.of(addresses),
                List.of(),
                List.of());
    }

    @Test
    void theLoopbackIsReadWithItsSubnet() {
        List<HostInterface> here = HostInterfaces.read();
        assertEquals(
                Optional.empty(),
                HostRules.lack(
                        ALPHA,
                        ConfiguredAddress.parse("127.200.1.1/8 dev lo").orElseThrow(),
                        here,
                        Set.of()));
        assertEquals(
                Optional.of(HostRules.Kind.OWN),
                HostRules.lack(
                                ALPHA,
                                ConfiguredAddress.parse("127.0.0.1/8").orElseThrow(),
                                here,
                                Set.of())
                        .map(HostRules.Lack::kind));
    }

    @Test
    void withoutAGuardAnInstanceWithAddressesIsNotServed() {
        assertTrue(HostFitness.facts(instance(), GuardLink.none(), ALPHA).isEmpty());
        var facts = HostFitness.facts(instance("127.200.1.1/8 dev lo"), GuardLink.none(), ALPHA);
        assertEquals(1, facts.size());
        assertEquals(ServiceCondition.FAILED, facts.get(0).condition());
        assertTrue(facts.get(0).critical());
        assertTrue(facts.get(0).problem().orElseThrow().toString().contains("guard"));
    }

    @Test
    void whatANodeMayDoIsReadWholeByAThreadThatIsInterrupted() {
        boolean permitted = VirtualAddresses.read();
        Thread.currentThread().interrupt();
        boolean interrupted = VirtualAddresses.read();
        assertTrue(Thread.interrupted());
        assertEquals(permitted, interrupted);
    }

    @Test
    void anInterfaceThatIsNotThereIsNoticed() {
        assertTrue(VirtualAddresses.hasDevice(address("127.200.1.1/8 dev lo")));
        assertFalse(VirtualAddresses.hasDevice(address("10.1.1.1/8 dev nosuch0")));
    }

    @Test
    void theInterfaceWithTheSubnetCarriesAnAddressWhoseOwnIsNotHere() {
        for (String text : List.of("127.200.1.1/8", "127.200.1.1/8 dev nosuch0")) {
            assertEquals(
                    Optional.of("lo"),
                    HostInterfaces.place(ALPHA, ConfiguredAddress.parse(text).orElseThrow())
                            .map(VirtualAddress::device));
        }
    }

    private static VirtualAddress address(String text) {
        return VirtualAddress.parse(text).orElseThrow();
    }
}
