package io.understudy.core.config.groupfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.understudy.core.address.AddressReview;
import io.understudy.core.address.HostInterface;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishKeysTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final String DNS = "zone: example.org, servers: [192.0.2.53], key-file: /k";

    private static Checked<List<GroupConfiguration>> read(String instances) throws IOException {
        String text = "{group: g, nodes: [alpha, beta], instances: [" + instances + "]}";
        return GroupFile.read(
                new YAMLMapper().readValue(text, Object.class), ValidationContext.unknown());
    }

    private static InstanceConfiguration instance(String keys) throws IOException {
        return read("{name: nms, " + keys + "}").orThrow().get(0).instances().get(0);
    }

    private static void assertRefused(String instances, String expected) throws IOException {
        String problems = read(instances).problems().toString();
        assertTrue(problems.contains(expected), problems);
    }

    @Test
    void routedAddressesJoinTheVirtualOnesButAreWrittenOnlyUnderPublish() throws IOException {
        String keys =
                "addresses: [10.1.0.9/24], publish: {routed: {addresses: [198.51.100.10/32, '2001:DB8::10']}}";
        GroupConfiguration group = read("{name: nms, " + keys + "}").orThrow().get(0);
        InstanceConfiguration nms = group.instances().get(0);
        assertEquals(
                List.of("10.1.0.9/24", "198.51.100.10/32 dev lo", "2001:DB8::10/128 dev lo"),
                nms.addresses());
        assertEquals(List.of("10.1.0.9/24"), nms.subnetAddresses());
        assertEquals(
                List.of(group),
                GroupFile.read(GroupFile.toTree(group), ValidationContext.unknown()).orThrow());
    }

    @Test
    void unpairingDropsTheTargetsOfTheNodeThatLeaves() throws IOException {
        InstanceConfiguration nms =
                instance(
                        "ports: [443], publish: {dns: {name: NMS.Example.org., "
                                + DNS
                                + ", targets: {alpha: [10.1.0.5], beta: [10.2.0.5]}}}");
        assertEquals("nms.example.org", nms.publish().dns().orElseThrow().name());
        assertEquals(
                Set.of(ALPHA),
                nms.on(ALPHA, ALPHA).publish().dns().orElseThrow().targets().keySet());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    routed: {}                                    | routed.addresses is missing
                    routed: {addresses: [198.51.100.0/24]}        | routed.addresses[0] is
                    routed: {addresses: [224.0.0.1]}              | routed.addresses[0] is
                    routed: {addresses: [10.9.0.1, 10.9.0.1/32]}  | routed.addresses[1]
                    routed: {addresses: [10.9.0.1], interface: 'a b'} | routed.interface is
                    dns: {name: nms, DNS}                         | not in the zone example.org
                    dns: {name: badexample.org, DNS}              | not in the zone example.org
                    dns: {name: 'a b.example.org', DNS}           | write a DNS name
                    dns: {name: a.example.org, ttl: 1500ms, DNS}  | write whole seconds
                    dns: {name: a.example.org, DNS, targets: {gamma: [10.1.0.5]}} | targets.gamma
                    dns: {name: a.example.org, zone: example.org, key-file: /k}   | dns.servers is missing
                    hook: {run: [cloud]}                          | absolute path
                    """)
    void invalidSectionIsRefusedWithItsKey(String publish, String expected) throws IOException {
        assertRefused(
                "{name: nms, ports: [443], publish: {" + publish.replace("DNS", DNS) + "}}",
                expected);
    }

    @Test
    void nameOrHookNeedsGuardedPorts() throws IOException {
        assertRefused("{name: nms, publish: {hook: {run: [/cloud]}}}", "ports: [443]");
        assertRefused(
                "{name: nms, publish: {dns: {name: a.example.org, " + DNS + "}}}", "ports: [443]");
    }

    @Test
    void twoInstancesShareNeitherANameNorAnAddress() throws IOException {
        String name = "ports: [%d], publish: {dns: {name: a.example.org, " + DNS + "}}}";
        assertRefused(
                "{name: a, " + name.formatted(1) + ", {name: b, " + name.formatted(2),
                "which instance a publishes");
        assertRefused(
                "{name: a, addresses: [10.9.0.1/24]}, {name: b, publish: {routed: {addresses: [10.9.0.1]}}}",
                "publish.routed.addresses[0]");
    }

    @ParameterizedTest
    @CsvSource({
        "addresses: [198.51.100.10], ",
        "addresses: [10.1.0.77], is in the subnet of eth0",
        "addresses: [10.1.0.5], fixed address",
        "'addresses: [198.51.100.10], interface: dummy0', the interface dummy0 is missing"
    })
    void routedAddressIsCheckedAgainstTheHost(String routed, String expected) throws IOException {
        AddressReview review = new AddressReview(Set.of());
        review.look(
                instance("publish: {routed: {" + routed + "}}"),
                Map.of(ALPHA, List.of(card("lo", "127.0.0.1", 8), card("eth0", "10.1.0.5", 24))));
        List<String> found =
                review.lacks().stream().map(lack -> lack.sentence().toString()).toList();
        assertEquals(expected == null ? 0 : 1, found.size(), found::toString);
        found.forEach(sentence -> assertTrue(sentence.contains(expected), sentence));
    }

    private static HostInterface card(String name, String address, int prefix) {
        return new HostInterface(
                name,
                List.of(new HostInterface.Own(IpAddress.parse(address).orElseThrow(), prefix)));
    }
}
