package io.understudy.core.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.address.HostInterface.Own;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Two hosts whose interfaces have different names. */
class AddressReviewTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final Map<NodeName, List<HostInterface>> HOSTS =
            Map.of(ALPHA, host("eth0", "10.77.0.1"), BETA, host("ens192", "10.77.0.2"));

    private final AddressReview review = new AddressReview(Set.of());

    private static List<HostInterface> host(String card, String own) {
        return List.of(
                new HostInterface("lo", List.of(new Own(address("127.0.0.1"), 8))),
                new HostInterface(card, List.of(new Own(address(own), 24))));
    }

    private static IpAddress address(String text) {
        return IpAddress.parse(text).orElseThrow();
    }

    private void look(String address) {
        InstanceName nms = InstanceName.of("nms");
        review.look(
                Configured.instance(nms, ALPHA, BETA, List.of(address), List.of(), List.of()),
                HOSTS);
    }

    @Test
    void anInterfaceThatOnlyOneNodeHasIsSaidWithTheOneThatCarriesTheAddressThere() {
        look("10.77.0.100/24 dev eth0");
        assertEquals(List.of(), review.lacks());
        AddressReview.Elsewhere found = review.elsewhere().get(0);
        assertEquals(BETA, found.node());
        assertEquals("10.77.0.100/24 dev ens192", found.address().toString());
        assertEquals("10.77.0.100/24 dev ens192 on beta", found.better());
    }

    @Test
    void nothingIsToBeSaidWhereTheSubnetChoosesOrEachNodesInterfaceIsNamed() {
        look("10.77.0.100/24");
        look("10.77.0.100/24 dev eth0 on alpha, ens192 on beta");
        look("10.77.0.100/24 dev ens192 on beta");
        assertEquals(List.of(), review.lacks());
        assertEquals(List.of(), review.elsewhere());
    }

    @Test
    void anInterfaceThatNoNodeHasIsRefusedForBoth() {
        look("10.77.0.100/24 dev eht0");
        assertEquals(2, review.lacks().size());
        assertEquals(List.of(), review.elsewhere());
    }

    @Test
    void anInterfaceThatIsNotOnItsNodeIsRefusedWithWhatToWrite() {
        look("10.77.0.100/24 dev eth0 on alpha, eth0 on beta");
        assertEquals(1, review.lacks().size());
        AddressReview.Lack lack = review.lacks().get(0);
        assertEquals("nms.addresses[0]", lack.field());
        assertEquals(
                "'10.77.0.100/24 dev eth0 on alpha, eth0 on beta' cannot be assigned to beta: it names eth0, which is not an interface there",
                lack.sentence().toString());
        assertEquals(
                "write \"10.77.0.100/24 dev eth0 on alpha, ens192 on beta\": ens192 has its"
                        + " subnet there",
                lack.mend().toString());
    }
}
