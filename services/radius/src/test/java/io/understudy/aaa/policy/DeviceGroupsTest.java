package io.understudy.aaa.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.ConditionLine.Term;
import io.understudy.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests features beyond huntgroups; FreeRadiusComparisonTest covers the rest. */
class DeviceGroupsTest {

    private static final String SITE =
            """
            devicegroups:
              - {name: console, devices: ['NAS-Port-Type == Async'], users: [ann]}
              - {name: floor, devices: [10.0.0.0/16, '2001:db8::/32']}
              - {name: core, devices: [10.0.8.4, 10.1.0.1, NAS-IP-Address == 10.2.0.1], groups: [admins]}
              - {name: 'floor#2', devices: ['NAS-Identifier == late']}
              - {name: odd, devices: ['NAS-Identifier == odd, No-Such == 1']}
              - {name: lab, devices: [10.3.0.1], conditions: ['No-Such == 1', 'NAS-Port < 4']}
            radcheck:
              - {username: ann, attribute: Cleartext-Password, op: ':=', value: one}
              - {username: bob, attribute: Cleartext-Password, op: ':=', value: one}
              - {username: cy, attribute: Huntgroup-Name, op: '==', value: floor}
            radusergroup:
              - {username: bob, groupname: admins}
              - {username: dee, groupname: banned}
            radgroupreply:
              - {groupname: admins, attribute: Filter-Id, op: '=', value: all}
            radgroupcheck:
              - {groupname: banned, attribute: Huntgroup-Name, op: '==', value: deleted}
              - {groupname: banned, attribute: Auth-Type, op: ':=', value: Reject}
            """;

    private static PolicyTables tables;
    private static Policy policy;

    @BeforeAll
    static void read(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("policy.yaml"), SITE);
        tables = new PolicyFile(file).changed().orElseThrow();
        policy = new Policy(tables, ZoneOffset.UTC);
    }

    private static Packet request(String user, String source, String attribute) throws IOException {
        return RuleRequest.withSource(
                new Packet(
                        Packet.ACCESS_REQUEST,
                        0,
                        new byte[20],
                        Stream.of("User-Name=" + user, attribute)
                                .map(pair -> pair.split("=", 2))
                                .map(pair -> Dictionary.parse(pair[0], pair[1]))
                                .toList()),
                InetAddress.getByName(source));
    }

    private static String rejection(Ruling ruling) {
        return ruling.refusal().map(Ruling.Refusal::rule).orElse("none");
    }

    @ParameterizedTest
    @CsvSource({
        "ann, 10.1.0.1, NAS-Port=1, device group core",
        "bob, 10.1.0.1, NAS-Port=1, none",
        "ann, 10.2.0.1, NAS-Port=1, device group core",
        "ann, 10.9.0.1, NAS-IP-Address=10.2.0.1, device group core",
        "ann, 10.9.0.1, NAS-IP-Address=10.1.0.1, none",
        "ann, 10.0.8.4, NAS-Port=1, none",
        "bob, 10.0.8.4, NAS-Port-Type=Async, device group console",
        "ann@campus, 10.0.8.4, NAS-Port-Type=Async, none",
        "cy, 2001:db8::7, NAS-Port=1, none",
        "cy, 10.9.0.1, NAS-Identifier=late, none",
        "cy, 10.1.0.1, NAS-Identifier=late, device group core",
        "cy, 10.9.0.1, NAS-Port=1, radcheck 3",
        "bob, 10.9.0.1, NAS-Identifier=odd, device group odd",
        "bob, 10.3.0.1, NAS-Port=3, none",
        "bob, 10.3.0.1, NAS-Port=4, device group lab",
        "dee, 10.9.0.1, NAS-Port=1, radgroupcheck 1"
    })
    void theFirstMatchingGroupDecidesAndWhatIsBrokenRejects(
            String user, String source, String attribute, String rule) throws IOException {
        Packet request = request(user, source, attribute);
        assertEquals(rule, rejection(policy.ruleOn(user, request, Instant.EPOCH)));
    }

    @Test
    void directoryUsersAndVisitorsAreRestrictedToo() throws IOException {
        Packet core = request("eve", "10.1.0.1", "NAS-Port=1");
        assertEquals(
                "none", rejection(policy.ruleOnMember(List.of("admins"), core, Instant.EPOCH)));
        assertTrue(policy.refuseVisitor(core, Instant.EPOCH).isPresent());
        Packet namesake = request("ann@other.example", "10.9.0.1", "NAS-Port-Type=Async");
        assertEquals(
                "device group console",
                rejection(policy.ruleOnMember(List.of("admins"), namesake, Instant.EPOCH)));
    }

    @Test
    void theSavedCopyHasDeviceGroupsOnlyIfThereAreAny() throws IOException {
        assertEquals(
                tables,
                Json.STRICT.readValue(Json.STRICT.writeValueAsString(tables), PolicyTables.class));
        PolicyTables none = new PolicyTables(null, null, null, null, null, null);
        assertFalse(Json.STRICT.writeValueAsString(none).contains("devicegroups"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "a, b", " spaced ", "say \"hi\"", "^sw\\.\\\\1$", "", "机房"})
    void aValueSurvivesFormattingAndParsing(String value) {
        List<Term> terms =
                List.of(new Term("NAS-Identifier", "=~", value), new Term("NAS-Port", "<=", "8"));
        assertEquals(terms, ConditionLine.parse(ConditionLine.format(terms)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.0.8.0/33", "sw1", "NAS-Port == 1, 2", "NAS-Identifier == \"a"})
    void aMalformedLineIsRefused(String line) {
        assertThrows(IllegalArgumentException.class, () -> ConditionLine.parse(line));
    }
}
