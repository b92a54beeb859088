package io.understudy.alerts.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.core.node.NodeName;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our traps and informs, taken by Net-SNMP. */
class SnmpSenderTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final String USER = "traps SHA-256 signing-secret AES hiding-secret";

    private final SnmpSender post =
            new SnmpSender(new SnmpEngine("campus", ALPHA, Clock.systemUTC(), System::nanoTime));
    private final List<NotificationText> taken = new ArrayList<>();

    @TempDir private Path directory;

    private static AlertDestination destination(String address, Object... more) {
        Map<String, Object> one = new HashMap<>();
        one.put("name", "noc");
        one.put("kind", "snmp");
        one.put("address", address);
        for (int i = 0; i < more.length; i += 2) {
            one.put((String) more[i], more[i + 1]);
        }
        return AlertSettingsFile.read(Map.of("destinations", List.of(one)))
                .orThrow()
                .destinations()
                .get(0);
    }

    private static NotificationText text(String by) {
        return NotificationText.of(
                NotificationText.trial("noc", by, "2026-01-02T03:12:00Z"),
                new NotificationText.Context("campus", "alpha", Locale.ENGLISH, ZoneOffset.UTC));
    }

    private static AlertDestination user(String address, boolean inform, String password) {
        return destination(
                address,
                "inform",
                inform,
                "user",
                "traps",
                "password",
                password,
                "privacy-password",
                "hiding-secret");
    }

    @Test
    @Tag("full")
    void aManagerTakesTrapsAndConfirmsInformsOfVersionTwo() throws Exception {
        try (TrapReceiver manager = new TrapReceiver(directory)) {
            for (boolean inform : new boolean[] {true, false}) {
                post.send(
                        destination(
                                manager.address(),
                                "version",
                                "v2c",
                                "community",
                                "secret",
                                "inform",
                                inform),
                        List.of(text("ann"), text("bob " + inform)),
                        taken::add);
            }
            String output = manager.await("bob false");
            assertEquals(4, taken.size());
            assertTrue(output.contains("bob true"), output);
            assertTrue(output.contains(".1.3.6.1.4.1.8072.9999.9999.21843.0.7"), output);
        }
    }

    @Test
    @Tag("full")
    void aManagerKnowsTheUserOfVersionThreeByTheNodesId() throws Exception {
        String id = HexFormat.of().formatHex(SnmpEngine.id("campus", ALPHA));
        try (TrapReceiver manager =
                new TrapReceiver(
                        directory, "createUser " + USER, "createUser -e 0x" + id + " " + USER)) {
            post.send(
                    user(manager.address(), true, "signing-secret"),
                    List.of(text("inform")),
                    taken::add);
            manager.await("requested by inform");
            for (int i = 0; i < 2; i++) {
                post.send(
                        user(manager.address(), false, "signing-secret"),
                        List.of(text("trap " + i)),
                        taken::add);
                manager.await("requested by trap " + i);
            }
            AlertDestination wrong = user(manager.address(), true, "another-secret");
            assertThrows(IOException.class, () -> post.send(wrong, List.of(text("x")), taken::add));
        }
        assertEquals(3, taken.size());
    }

    @Test
    void anInformThatNobodyConfirmsFailsInTime() throws Exception {
        AlertDestination nobody =
                destination(
                        "127.0.0.1:" + FreePorts.next(), "version", "v2c", "community", "secret");
        long begun = System.nanoTime();
        assertThrows(IOException.class, () -> post.send(nobody, List.of(text("x")), taken::add));
        Timing.recordSince("an unconfirmed SNMP inform fails", begun, NotificationSender.LIMIT);
        assertEquals(List.of(), taken);
    }
}
