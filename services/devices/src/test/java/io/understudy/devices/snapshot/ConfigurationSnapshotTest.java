package io.understudy.devices.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationSnapshotTest {

    private static ConfigurationSnapshot parse(String text, String... order) {
        return ConfigurationSnapshot.parse(text.lines().toList(), List.of(), List.of(order));
    }

    @Test
    void commentsAndThePlaceOfALineWithinItsSectionDoNotCount() {
        ConfigurationSnapshot before = parse("! 10:00\nvlan 1\n a\n b\n#\n sysname x");
        ConfigurationSnapshot after = parse("! 10:05\n sysname x \n#\n#\nvlan 1\n b\n\n a");
        assertEquals(List.of(), after.differencesFrom(before));
    }

    @Test
    void lineInAnotherSectionIsADifference() {
        assertEquals(
                List.of("- vlan 1 > a", "+ vlan 2 > a"),
                parse("vlan 1\nvlan 2\n a").differencesFrom(parse("vlan 1\n a\nvlan 2")));
    }

    @Test
    void otherOrderOfServersIsADifference() {
        assertEquals(List.of("~ b, a"), parse("", "b", "a").differencesFrom(parse("", "a", "b")));
    }

    @Test
    void undoMayKeepWhatOthersChangedButNothingOfThePush() {
        ConfigurationDelta push =
                ConfigurationDelta.between(parse("x\nold", "a"), parse("x\nnew", "b", "a"));
        ConfigurationSnapshot later = parse("y\nnew", "b", "a", "c");
        assertEquals(List.of(), push.checkUndo(later, parse("y\nold", "a", "c")));
        assertEquals(List.of("- old", "- y", "+ new"), push.checkUndo(later, parse("new", "a")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key S3CRET",
                "enable secret S3CRET",
                "snmp-server community S3CRET RO",
                "snmp-server host 192.0.2.1 S3CRET",
                "standby 1 authentication S3CRET",
                "authentication text S3CRET",
                "key chain k\n key 1\n  key-string S3CRET",
                "primary accounting 192.0.2.1 key simple S3CRET"
            })
    void differencesShowNoSecret(String text) {
        String shown = parse(text).differencesFrom(ConfigurationSnapshot.EMPTY).toString();
        assertFalse(shown.contains("S3CRET"), shown);
    }
}
