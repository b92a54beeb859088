package io.understudy.core.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.address.HostInterface.Own;
import io.understudy.core.address.HostRules.Kind;
import io.understudy.core.config.address.AddressArithmetic;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HostRulesTest {

    private static final List<HostInterface> HOST =
            List.of(
                    new HostInterface("lo", List.of(own("127.0.0.1", 8), own("::1", 128))),
                    new HostInterface(
                            "eth0",
                            List.of(
                                    own("10.77.0.1", 24),
                                    own("10.77.0.100", 24),
                                    own("fd00:77::1", 64),
                                    own("fe80::1", 64))),
                    new HostInterface("eth1", List.of(own("10.88.0.1", 25))));

    private static Own own(String address, int prefix) {
        return new Own(IpAddress.parse(address).orElseThrow(), prefix);
    }

    private static final NodeName BETA = NodeName.of("beta");

    private static ConfiguredAddress configured(String text) {
        return ConfiguredAddress.parse(text).orElseThrow();
    }

    private static Optional<String> card(String address) {
        return CardChoice.on(BETA, configured(address), HOST, Set.of()).map(VirtualAddress::device);
    }

    @Test
    void theSubnetChoosesTheInterfaceWhereNoneIsNamedOrTheHostDoesNotHaveIt() {
        assertEquals(Optional.of("eth0"), card("10.77.0.101/24"));
        assertEquals(Optional.of("eth1"), card("10.88.0.7/25"));
        assertEquals(Optional.of("eth0"), card("fd00:77::101/64"));
        assertEquals(Optional.of("eth0"), card("10.77.0.101/24 dev ens192"));
        assertEquals(Optional.of("eth0"), card("10.77.0.101/24 dev ens192 on alpha"));
        assertEquals(Optional.empty(), card("10.99.0.1/24"));
    }

    @Test
    void theInterfaceThatIsNamedForTheNodeIsMeantAndNoOther() {
        assertEquals(Optional.of("eth1"), card("10.77.0.101/24 dev eth0 on alpha, eth1 on beta"));
        assertEquals(Optional.empty(), card("10.77.0.101/24 dev ens192 on beta"));
    }

    @Test
    void anAddressStaysWhereItIsWhileTheHostHasNoOwnInItsSubnet() {
        List<HostInterface> restarting =
                List.of(
                        new HostInterface("eth0", List.of()),
                        new HostInterface("eth1", List.of(own("10.77.0.100", 32))));
        assertEquals(
                Optional.of("eth1"),
                CardChoice.on(BETA, configured("10.77.0.100/24"), restarting, Set.of())
                        .map(VirtualAddress::device));
    }

    @Test
    void whatToWriteInsteadIsSaidWhole() {
        assertEquals(
                "write \"10.77.0.101/24 dev ens1 on alpha, eth0 on beta\": eth0 has its subnet there",
                HostRules.lack(
                                BETA,
                                configured("10.77.0.101/24 dev ens1 on alpha, ens2 on beta"),
                                HOST,
                                Set.of())
                        .orElseThrow()
                        .mend()
                        .toString());
        List<HostInterface> twice =
                List.of(
                        new HostInterface("eth0", List.of(own("10.77.0.1", 24))),
                        new HostInterface("eth1", List.of(own("10.77.0.2", 24))));
        HostRules.Lack several =
                HostRules.lack(BETA, configured("10.77.0.101/24"), twice, Set.of()).orElseThrow();
        assertEquals(Kind.SEVERAL_INTERFACES, several.kind());
        assertEquals(
                "write \"10.77.0.101/24 dev eth0 on beta\": eth0, eth1 have its subnet there",
                several.mend().toString());
    }

    private static Optional<Kind> lack(String address, String... virtuals) {
        Set<IpAddress> known =
                Set.copyOf(
                        List.of(virtuals).stream()
                                .map(v -> IpAddress.parse(v).orElseThrow())
                                .toList());
        return HostRules.lack(BETA, configured(address), HOST, known).map(HostRules.Lack::kind);
    }

    @Test
    void whatIsInTheSubnetOfItsInterfaceMayCome() {
        assertEquals(Optional.empty(), lack("10.77.0.101/24 dev eth0"));
        assertEquals(Optional.empty(), lack("10.77.0.101/32 dev eth0"));
        assertEquals(Optional.empty(), lack("fd00:77::100/64 dev eth0"));
        assertEquals(Optional.empty(), lack("127.9.9.9/8 dev lo"));
    }

    @Test
    void whatIsElsewhereMayNot() {
        assertEquals(Optional.of(Kind.NO_INTERFACE), lack("10.99.0.101/24 dev eth7"));
        assertEquals(Optional.of(Kind.OTHER_SUBNET), lack("10.78.0.101/24 dev eth0"));
        assertEquals(Optional.of(Kind.OTHER_SUBNET), lack("10.77.0.101/24 dev eth1"));
        assertEquals(Optional.of(Kind.OTHER_SUBNET), lack("10.88.0.200/25 dev eth1"));
        assertEquals(Optional.of(Kind.OTHER_SUBNET), lack("fd00:77::100/64 dev eth1"));
        assertEquals(Optional.of(Kind.WIDER_PREFIX), lack("10.77.0.101/16 dev eth0"));
    }

    @Test
    void anOwnAddressOfTheHostIsRefusedOnWhicheverInterface() {
        assertEquals(Optional.of(Kind.OWN), lack("10.77.0.1/24 dev eth0"));
        assertEquals(Optional.of(Kind.OWN), lack("10.77.0.100/24 dev eth0"));
        assertEquals(Optional.of(Kind.OWN), lack("10.88.0.1/24 dev eth0"));
    }

    @Test
    void aVirtualAddressThatIsThereNowIsNoneOfItsOwn() {
        assertEquals(Optional.empty(), lack("10.77.0.100/24 dev eth0", "10.77.0.100"));
        // Nor does it make a subnet.
        assertEquals(
                Optional.of(Kind.OTHER_SUBNET),
                HostRules.lack(
                                BETA,
                                configured("10.77.0.101/24 dev eth0"),
                                List.of(new HostInterface("eth0", List.of(own("10.77.0.100", 24)))),
                                Set.of(IpAddress.parse("10.77.0.100").orElseThrow()))
                        .map(HostRules.Lack::kind));
    }

    @Test
    void withoutTheGateTheDeadlineMustBeASecondAheadBeforeEveryRenewal() {
        assertEquals(Optional.of(Duration.ofSeconds(2)), longerLease(1_000, 200));
        assertEquals(Optional.of(Duration.ofSeconds(2)), longerLease(1_619, 200));
        assertEquals(Optional.empty(), longerLease(1_620, 200));
        assertEquals(Optional.empty(), longerLease(2_000, 400));
        assertEquals(Optional.of(Duration.ofSeconds(3)), longerLease(2_000, 600));
    }

    private static Optional<Duration> longerLease(long lease, long renewEvery) {
        Map<Timer, Duration> changes =
                Map.of(
                        Timer.LEASE, Duration.ofMillis(lease),
                        Timer.RENEW_EVERY, Duration.ofMillis(renewEvery));
        return AddressArithmetic.longerLease(Timers.FAST.with(changes));
    }

    @Test
    void hostPrefixDoesNotHideTheBroadcastAddressOfASecondNetwork() {
        assertEquals(Optional.empty(), lack("10.88.0.126/32"));
        assertEquals(Optional.of(Kind.RESERVED), lack("10.88.0.127/32"));
    }
}
