package io.understudy.alerts.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.alerts.config.AlertSettings.AgentSettings;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Net-SNMP reads our agent, by the MIB that we give to people. */
@Tag("full")
class SnmpAgentTest {

    private static final String VIEW =
            """
            {"cluster": "campus", "node": "alpha", "version": "1.2.3", "redundant": true,
             "members": [{"name": "beta", "contact": "HEARD"}],
             "groups": [{"states": [{"node": "alpha", "state": "NORMAL",
                                     "pairState": "PRIMARY_ACTIVE"}],
              "instances": %s}],
             "alarms": [{"id": "1a2b3c4d", "code": "COPY_LATE", "severity": "WARNING", "state": "SILENCED",
                         "what": {}, "why": {}, "effect": {}, "next": {"text": "Back it up."}}],
             "headline": {"gravity": "WARN", "what": {"text": "nobody stands by"}}}
            """;
    private static final String INSTANCE =
            """
            {"name": "%s", "home": "alpha", "backup": "beta", "active": "alpha",
             "reason": "PEER_DOWN", "lastMove": {"kind": "FAILOVER", "time": "2026-01-02T03:12Z"},
             "headline": {"gravity": "WARN", "situation": "standby-down",
                          "what": {"text": "alpha serves %s"}, "next": {"text": "Start beta."}}}
            """;

    private final int port = FreePorts.next();
    private final SnmpAgentSupervisor agent;

    SnmpAgentTest() throws IOException {
        List<String> instances = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            instances.add(INSTANCE.formatted("nms" + i, "nms" + i));
        }
        ClusterView view =
                new ObjectMapper().readValue(VIEW.formatted(instances), ClusterView.class);
        SnmpEngine engine =
                new SnmpEngine("campus", NodeName.of("alpha"), Clock.systemUTC(), System::nanoTime);
        agent = new SnmpAgentSupervisor(engine, "127.0.0.1", () -> view, System::nanoTime);
    }

    private Optional<AgentSettings> settings(String... keys) {
        Map<String, Object> agentKeys = new HashMap<>();
        agentKeys.put("port", port);
        for (int i = 0; i < keys.length; i += 2) {
            agentKeys.put(keys[i], keys[i + 1]);
        }
        return AlertSettingsFile.read(Map.of("agent", agentKeys)).orThrow().agent();
    }

    private String run(String program, String access, String... rest) throws Exception {
        List<String> command = new ArrayList<>(List.of(program, "-r1", "-t2"));
        command.addAll(List.of(access.split(" ")));
        command.add("127.0.0.1:" + port);
        command.addAll(List.of(rest));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        String ours = Path.of("../..", "config", "snmp").toAbsolutePath().toString();
        String standard = Path.of("src", "test", "resources", "mibs").toAbsolutePath().toString();
        builder.environment().put("MIBDIRS", standard + ":" + ours);
        builder.environment().put("MIBS", "UNDERSTUDY-MIB");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(20, TimeUnit.SECONDS), output);
        return output;
    }

    @Test
    void aManagerWalksEverythingByTheNamesOfTheMib() throws Exception {
        agent.look(settings("version", "v2c", "community", "reading"));
        try (agent) {
            String root = MibOids.ROOT.toString();
            String walked = run("snmpwalk", "-v2c -c reading -OQ", root);
            // The last line says that there are no more.
            assertEquals(6 + 60 * 14 + 11 + 1, walked.lines().count(), walked);
            assertTrue(walked.contains("usAlarmState.'1a2b3c4d' = silenced"), walked);
            assertTrue(walked.contains("usAlarmSeverity.'1a2b3c4d' = warning"), walked);
            assertTrue(walked.contains("usAlarmNextStep.'1a2b3c4d' = Back it up."), walked);
            assertTrue(walked.contains("UNDERSTUDY-MIB::usInstanceRole.'nms7' = active"), walked);
            assertTrue(walked.contains("usInstanceHeadline.'nms59' = alpha serves nms59"), walked);
            assertFalse(walked.contains("iso."), "an object lacks in the MIB: " + walked);
            assertEquals(walked, run("snmpbulkwalk", "-v2c -c reading -OQ -Cr25", root));
        }
    }

    @Test
    void whoeverDoesNotKnowTheSecretGetsNothingAndNobodyCanSet() throws Exception {
        agent.look(settings("version", "v2c", "community", "reading"));
        try (agent) {
            String name = "UNDERSTUDY-MIB::usNodeName.0";
            assertTrue(run("snmpget", "-v2c -c public", name).contains("Timeout"));
            assertTrue(run("snmpset", "-v2c -c reading", name, "s", "x").contains("noAccess"));
            assertTrue(run("snmpget", "-v2c -c reading", name).contains("alpha"));
        }
    }

    @Test
    void aUserOfVersionThreeReadsWhatIsEncrypted() throws Exception {
        agent.look(
                settings(
                        "user",
                        "ops",
                        "password",
                        "reading-secret",
                        "privacy-password",
                        "hiding-secret"));
        try (agent) {
            String ops = "-v3 -u ops -a SHA-256 -A reading-secret -x AES -X hiding-secret -l ";
            String name = "UNDERSTUDY-MIB::usHeadline.0";
            assertTrue(run("snmpget", ops + "authPriv", name).contains("nobody stands by"));
            String unencrypted = run("snmpget", ops + "authNoPriv", name);
            assertFalse(unencrypted.contains("nobody"), unencrypted);
        }
    }
}
