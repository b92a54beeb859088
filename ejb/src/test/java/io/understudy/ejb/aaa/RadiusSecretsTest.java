package io.understudy.ejb.aaa;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.aaa.store.SecretEncryption;
import io.understudy.aaa.store.TableMaintenance;
import io.understudy.ejb.aaa.nas.NasRequest;
import io.understudy.ejb.aaa.nas.NetworkDevice;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Devices, and how their secrets and passwords are stored. */
class RadiusSecretsTest extends RadiusBeans {

    @Test
    void aSecretIsNeverInTheOpen() throws Exception {
        NasRequest request =
                new NasRequest(
                        "10.0.8.0/24", "floor-2", null, null, "its secret", null, null, null);
        long id = devices.create(request).id();
        String stored = radius.query("SELECT secret FROM nas");
        assertFalse(stored.contains("its secret"));
        devices.update(
                id, new NasRequest("10.0.8.0/24", "floor-3", "h3c", "yes", null, null, null, null));
        assertEquals(stored, radius.query("SELECT secret FROM nas"));
        assertThrows(ServiceException.class, () -> devices.create(request), "the address is taken");
        assertEquals(
                "floor-3",
                devices.list("FLOOR", SortOrder.of("name"), "", 10).devices().get(0).name());
        assertEquals(
                0,
                devices.list("null", SortOrder.of("name"), "", 10).total(),
                "a note that is not there");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Crypt-Password", "SSHA2-512-Password", "Password-With-Header"})
    void aHashCountsAsAPasswordUntilANewOneReplacesIt(String attribute) throws Exception {
        String stored =
                "SELECT string_agg(attribute, ' ') FROM radcheck WHERE attribute ~ 'Password'";
        radius.query(
                "INSERT INTO radcheck (username, attribute, op, value)"
                        + " VALUES ('ann', '"
                        + attribute
                        + "', ':=', 'hunter2')");
        assertTrue(users.get("ann").hasPassword());
        assertFalse(users.update("ann", user("ann", null, null)).toString().contains("hunter2"));
        assertEquals(attribute, radius.query(stored));
        users.update("ann", user("ann", "new", null));
        assertEquals("Cleartext-Password", radius.query(stored));
    }

    @Test
    void attributesOfTheSiteAreShownUnlessTheyMayBeSecret(@TempDir Path site) throws Exception {
        radius.query(
                "INSERT INTO radreply (username, attribute, value) SELECT 'ann', 'Site-' || a, '7'"
                        + " FROM unnest(ARRAY['Community', 'Pin', 'Rate', 'Role']) a");
        assertTrue(users.get("ann").others().contains("Site-Role = …"));
        Files.writeString(
                site.resolve("dictionary"),
                """
                VENDOR Site 32473
                BEGIN-VENDOR Site
                ATTRIBUTE Site-Community 1 string
                ATTRIBUTE Site-Pin 2 integer encrypt=2
                ATTRIBUTE Site-Rate 3 integer
                ATTRIBUTE Site-Role 4 string
                END-VENDOR Site
                """);
        radius.publish(
                Map.of(
                        RadiusControl.DICTIONARY_DIRECTORY,
                        site.toString(),
                        RadiusControl.DICTIONARY_READ_AT,
                        "now"));
        assertEquals(
                List.of("Site-Community = …", "Site-Pin = …", "Site-Rate = 7", "Site-Role = 7"),
                users.get("ann").others());
    }

    private static TableMaintenance maintenance(SecretEncryption encryption) throws Exception {
        return new TableMaintenance(
                RadiusTables.writable(radius::database), Optional.of(radius.cipher()), encryption);
    }

    private static String readableWith(SecretEncryption encryption) throws Exception {
        TableMaintenance maintenance = maintenance(encryption);
        maintenance.run();
        maintenance.close();
        return radius.query(
                "SELECT string_agg(s, ' ' ORDER BY s) FROM (SELECT secret FROM nas UNION SELECT"
                        + " value FROM radcheck WHERE attribute LIKE '%Password') t (s)"
                        + " WHERE s NOT LIKE 'sealed:%'");
    }

    @Test
    void secretsOfOtherToolsAreEncryptedOnlyOnRequestAndCanBeDecrypted() throws Exception {
        users.create(user("ann", "password", null));
        devices.create(new NasRequest("10.0.0.1", null, null, null, "console", null, null, null));
        radius.query(
                "INSERT INTO nas (id, nasname, shortname, type, secret) VALUES"
                        + " (901, '10.0.0.2', 'b', 'other', 'foreign'),"
                        + " (902, '10.0.0.3', 'c', 'understudy', 'pushed')");
        assertEquals("foreign", readableWith(SecretEncryption.read(Optional.empty(), true)));
        devices.update(
                901, new NasRequest("10.0.0.2", "b", null, null, "foreign-2", null, null, null));
        assertEquals("foreign-2", readableWith(SecretEncryption.OWN));
        assertNull(readableWith(SecretEncryption.ALL));
        assertEquals("console foreign-2 password pushed", readableWith(SecretEncryption.NONE));
        assertThrows(
                IllegalArgumentException.class,
                () -> SecretEncryption.read(Optional.of("none"), false));
    }

    @Test
    void commandsThatAnOlderNodeStoresAreMasked() throws Exception {
        TableMaintenance maintenance = maintenance(SecretEncryption.OWN);
        for (String command : List.of("key *** simple hunter2", "snmp-agent community *** x")) {
            radius.query(
                    "INSERT INTO understudy_command (at, username, device, port, station, kind,"
                            + " command, node) VALUES (now(), '', '', '', '', 'TYPED', '"
                            + command
                            + "', 'beta')");
            maintenance.run();
        }
        maintenance.close();
        assertEquals(
                "key ***, snmp-agent community ***",
                radius.query(
                        "SELECT string_agg(command, ', ' ORDER BY id) FROM understudy_command"));
    }

    @Test
    void aChangedSecretIsAnEditConflict() throws Exception {
        NetworkDevice opened =
                devices.create(
                        new NasRequest("10.0.0.1", "a", null, null, "first", null, null, null));
        NasRequest request =
                new NasRequest("10.0.0.1", "a", null, null, "second", null, opened.version(), null);
        NetworkDevice saved = devices.update(opened.id(), request).after();
        assertEquals(List.of(saved), devices.list("", SortOrder.of("name"), "", 5).devices());
        expect(Kind.EDIT_CONFLICT, () -> devices.update(opened.id(), request));
    }

    @Test
    void withoutTheKeyFileNoPasswordIsStored() throws Exception {
        Path moved = Files.move(radius.keyFile(), radius.keyFile().resolveSibling("moved"));
        try {
            expect(Kind.PART_SILENT, () -> users.create(user("ann", "x", null)));
            assertEquals(0, users.list(ALL, SortOrder.of("name"), "", 5).total());
        } finally {
            Files.move(moved, radius.keyFile());
        }
    }
}
