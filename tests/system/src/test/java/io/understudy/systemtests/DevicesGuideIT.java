package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** docs/services/devices.md, typed word for word, with Net-SNMP's agent as the device. */
@Tag("system")
@Tag("slow")
@Order(201)
@ExtendWith(GuidePairExtension.class)
class DevicesGuideIT {

    private static final String AGENT =
            """
            echo 'rwcommunity wr1te' > snmpd.conf
            MIBS= snmpd -C -c snmpd.conf -Lf snmpd.log -p snmpd.pid
            """;

    private static final String GROUP =
            """
            {"key": {"way": "SNMP2C", "password": "wr1te"},
             "traps": {"managers": ["10.77.0.1", "10.77.0.2"], "community": "public"}}
            """;

    /** snmpTargetAddrTAddress of SNMP-TARGET-MIB. */
    private static final String TRAP_TARGETS = ".1.3.6.1.6.3.12.1.2.1.3";

    @Test
    void aNewDeviceSendsItsTrapsToBothNodes(GuidePair pair) throws Exception {
        BareHosts hosts = pair.hosts();
        pair.follow("services/devices.md", "Set up");
        hosts.type(BareHosts.CLIENT, AGENT);
        String address = hosts.type(BareHosts.CLIENT, "hostname -I").split("\\s")[0];

        pair.request(Layout.ALPHA, "PUT", "devices/groups/office", GROUP);
        String device = "{\"address\": \"%s\", \"group\": \"office\"}".formatted(address);
        long id = pair.request(Layout.BETA, "POST", "devices", device).get("id").asLong();
        pair.request(Layout.BETA, "POST", "devices/" + id + "/question", "");
        String push =
                "{\"kind\": \"PUSH\", \"group\": \"office\", \"devices\": [%d]}".formatted(id);
        JsonNode job = pair.request(Layout.BETA, "POST", "devices/jobs", push);
        pair.awaitOutput(
                Layout.ALPHA,
                GuidePair.curl(Layout.ALPHA, "devices/jobs/" + job.get("id")),
                "\"good\":1");

        String targets =
                hosts.type(
                        BareHosts.CLIENT,
                        "MIBS= snmpwalk -v2c -c wr1te -Ox 127.0.0.1 " + TRAP_TARGETS);
        assertTrue(targets.contains("0A 4D 00 01 00 A2"), targets);
        assertTrue(targets.contains("0A 4D 00 02 00 A2"), targets);
        hosts.type(Layout.ALPHA, "understudy service disable devices --yes");
    }
}
