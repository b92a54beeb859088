package io.understudy.devices.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.LoginTimers;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.intent.TrapIntent.TrapVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The VRF and the source address that a plan gives our entries. */
class ServerRoutingTest {

    private static final List<String> OURS = List.of("192.0.2.1", "192.0.2.2");
    private static final DeviceIntent TRAPS =
            new DeviceIntent(
                    Optional.of(new TrapIntent(OURS, 162, TrapVersion.V2C, new HiddenWord("c"))),
                    Optional.empty());

    private static DeviceTemplates templates;

    @BeforeAll
    static void read() throws IOException {
        templates = DeviceTemplates.read(List.of(Path.of("../../config/devices")));
    }

    private static DeviceIntent logins(String scheme) {
        return new DeviceIntent(
                Optional.empty(),
                Optional.of(
                        new LoginIntent(
                                OURS, 1812, 1813, new HiddenWord("s"), scheme, LoginTimers.USUAL)));
    }

    /** A semicolon separates the lines of the configuration. */
    private static DevicePlan plan(String kind, DeviceIntent intent, String lines) {
        return templates
                .find(kind)
                .orElseThrow()
                .plan(
                        intent,
                        new ConfigurationText(lines.replace(';', '\n')),
                        "192.0.2.200",
                        false);
    }

    private static String commands(DevicePlan plan) {
        return String.join(
                "\n",
                ConfigurationBlock.join(
                        plan.changes().stream().map(TemplateChange::told).toList()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ios       | snmp-server host 192.0.2.1 vrf oam informs version 2c x  tty vtp
                    ios-xe    | snmp-server host 192.0.2.2 vrf oam informs version 3 auth u
                    ios       | logging host 192.0.2.1 vrf oam
                    ios       | radius server a; address ipv4 192.0.2.1 auth-port 1812 acct-port 1813;aaa group server radius g; server name a; ip vrf forwarding oam
                    ruijie    | snmp-server host 192.0.2.1 vrf oam informs version 2c x
                    nx-os     | snmp-server host 192.0.2.1 informs version 2c x;snmp-server host 192.0.2.1 use-vrf oam
                    nx-os     | aaa group server radius g; server 192.0.2.1; use-vrf oam
                    aos-cx    | snmp-server host 192.0.2.1 inform version v2c community x vrf oam
                    comware-5 | snmp-agent target-host inform address udp-domain 192.0.2.1 vpn-instance oam params securityname x v2c
                    comware-7 | snmp-agent target-host inform address udp-domain 192.0.2.1 vpn-instance oam params securityname x v2c
                    comware-7 | info-center loghost vpn-instance oam 192.0.2.1
                    vrp-5     | snmp-agent target-host inform address udp-domain 192.0.2.1 vpn-instance oam params securityname cipher x v2c
                    vrp-8-ce  | snmp-agent target-host host-name n inform address udp-domain 192.0.2.1 vpn-instance oam params securityname u v3
                    vrp-8-ne  | radius-server group g; radius-server authentication 192.0.2.1 vpn-instance oam 1812 weight 0
                    junos     | set snmp v3 target-address t address 192.0.2.1;set snmp v3 target-address t routing-instance oam
                    junos     | set system syslog host 192.0.2.1 routing-instance oam
                    """)
    void anyEntryForOurServersGivesTheVrf(String kind, String lines) {
        assertTrue(commands(plan(kind, TRAPS, lines)).contains(" oam"), "traps");
        assertEquals("oam", plan(kind, logins("office"), lines).loginVrf());
        assertEquals(
                "",
                plan(kind, logins("office"), lines.replaceAll("192.0.2.[12]", "192.0.2.11"))
                        .loginVrf());
    }

    @Test
    void receiversOutsideTheVrfOfAnInformsEntryAreAddedInsideIt() {
        String lines =
                "snmp-server host 192.0.2.1 vrf oam informs version 2c x;snmp-server enable traps"
                        + ";snmp-server host 192.0.2.1 version 2c c;snmp-server host 192.0.2.2 version 2c c";

        assertEquals(
                """
                snmp-server host 192.0.2.1 vrf oam version 2c c udp-port 162
                snmp-server host 192.0.2.2 vrf oam version 2c c udp-port 162""",
                commands(plan("ios", TRAPS, lines)));
    }

    @Test
    void administratorLoginsOnJunosGetTheSourceOfAnotherServer() {
        DevicePlan plan =
                plan(
                        "junos",
                        logins("system"),
                        "set system radius-server 192.0.2.9 source-address 198.51.100.1");

        assertEquals(Optional.of("198.51.100.1"), plan.loginSource());
        for (String server : OURS) {
            assertTrue(
                    commands(plan)
                            .contains(
                                    "set system radius-server "
                                            + server
                                            + " source-address 198.51.100.1"));
        }
    }

    @Test
    void theSourceOfOurOwnEntryWinsAndSurvivesReordering() {
        DevicePlan plan =
                plan(
                        "vrp-5",
                        logins("office"),
                        "radius-server template office"
                                + "; radius-server authentication 192.0.2.9 1812 source ip-address 198.51.100.9 weight 90"
                                + "; radius-server authentication 192.0.2.1 1812 source ip-address 198.51.100.1 weight 80");

        assertEquals(Optional.of("198.51.100.1"), plan.loginSource());
        assertTrue(
                commands(plan)
                        .contains(
                                "authentication 192.0.2.1 1812 source ip-address 198.51.100.1 weight 100"));
    }

    @Test
    void theSourceOfAServerInAnotherVrfIsNotUsed() {
        DevicePlan plan =
                plan(
                        "vrp-5",
                        logins("office"),
                        "radius-server template office"
                                + "; radius-server authentication 192.0.2.1 1812 weight 80"
                                + "; radius-server authentication 192.0.2.9 1812 vpn-instance oam source ip-address 198.51.100.9 weight 80");

        assertEquals(Optional.empty(), plan.loginSource());
        assertFalse(commands(plan).contains("source"));
    }
}
