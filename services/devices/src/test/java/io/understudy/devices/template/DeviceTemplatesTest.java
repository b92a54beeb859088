package io.understudy.devices.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceTemplatesTest {

    private static final Path OURS = Path.of("../../config/devices");

    @TempDir Path own;

    private DeviceTemplates read() throws IOException {
        return DeviceTemplates.read(List.of(OURS, own, own.resolve("missing")));
    }

    @Test
    void anOperatorAddsAKindThatIsLikeAnotherAndReplacesOneOfOurs() throws IOException {
        Files.writeString(
                own.resolve("vendor-x.yaml"),
                """
                like: ios
                title: Vendor X
                knows: 'X-OS (?<version>\\S+)'
                save: [copy running startup]
                """);
        Files.writeString(own.resolve("ios-xe.yaml"), "like: ios\ntitle: Our IOS-XE\n");

        DeviceTemplates templates = read();

        DeviceTemplate added = templates.find("vendor-x").orElseThrow();
        assertEquals("4.2", added.versionIn("This is X-OS 4.2 on a switch").orElseThrow());
        assertEquals(List.of("copy running startup"), added.save());
        assertEquals("show running-config", added.readCommand());
        assertEquals("Our IOS-XE", templates.find("ios-xe").orElseThrow().title());
    }

    @Test
    void kindsAreToldApartByWhatTheySay() throws IOException {
        DeviceTemplates templates = read();
        String xe =
                "Cisco IOS XE Software, Version 16.12.04\n"
                        + "Cisco IOS Software [Gibraltar], Catalyst Software, Version 16.12.4, R";
        assertEquals("16.12.04", templates.find("ios-xe").orElseThrow().versionIn(xe).get());
        assertTrue(templates.find("ios").orElseThrow().versionIn(xe).isEmpty());
        String ios = "Cisco IOS Software, C2960 Software, Version 15.2(7)E, RELEASE SOFTWARE";
        assertEquals("15.2(7)E", templates.find("ios").orElseThrow().versionIn(ios).get());
        assertTrue(templates.find("ios-xe").orElseThrow().versionIn(ios).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "title: X | ask is missing",
                "like: nobody | names no template",
                "{like: ios, knows: 'X-OS'} | (?<version>...)",
                "{like: ios, refused: ['(']} | a pattern cannot be read",
                "{like: ios, titel: X} | titel",
                "{like: ios, save: [\"write\\nreload\"]} | has a line end",
                "{like: frr, servers: [{subject: TRAP_RECEIVER, line: 'x (?<address>.)',"
                        + " add: ['x {adress}'], remove: [y]}]} | has {adress}",
                "{like: frr, servers: [{subject: TRAP_RECEIVER, section: none,"
                        + " line: 'x (?<address>.)', add: [x], remove: [y]}]} | the section 'none'",
            })
    void aMistakeIsNamedBeforeAnyDeviceIsAsked(String text, String said) throws IOException {
        Files.writeString(own.resolve("bad.yaml"), text);
        IOException refusal = assertThrows(IOException.class, this::read);
        assertTrue(
                refusal.getMessage().contains("bad") && refusal.getMessage().contains(said),
                refusal::getMessage);
    }
}
