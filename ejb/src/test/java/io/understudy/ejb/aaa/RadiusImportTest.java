package io.understudy.ejb.aaa;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.policy.UserLimit;
import io.understudy.ejb.aaa.group.GroupPolicyRequest;
import io.understudy.ejb.aaa.nas.NasRequest;
import io.understudy.ejb.aaa.user.NetworkUser;
import io.understudy.ejb.aaa.user.RadiusUser;
import io.understudy.ejb.aaa.user.RadiusUserSheet;
import io.understudy.ejb.aaa.user.UserFilter;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.view.PastImport;
import io.understudy.part.view.SheetFault;
import io.understudy.part.view.SheetReport;
import io.understudy.part.view.SheetRow;
import java.io.StringWriter;
import java.sql.Connection;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Spreadsheet imports and exports of users and devices. */
class RadiusImportTest extends RadiusBeans {

    @Test
    void tenThousandUsersComeAndGoAsOne() throws Exception {
        users.create(user("u7", "older words", null));
        String table =
                "name,password,vlan\n"
                        + IntStream.range(0, 10_000)
                                .mapToObj(i -> "u" + i + ",pass" + i + ",12")
                                .collect(Collectors.joining("\n"));
        SheetReport preview = importUsers(table, "");
        assertEquals(
                List.of(9_999, 1, 0),
                List.of(preview.made(), preview.changed(), preview.faultyRows()));
        assertEquals(1, users.list(ALL, SortOrder.of("name"), "", 5).total());
        SheetReport done = importUsers(table, "li.wei");
        assertEquals(10_000, users.list(ALL, SortOrder.of("name"), "", 5).total());
        assertEquals(10_000, importUsers(table, "").same());
        assertEquals(List.of("staff"), users.find("u7").orElseThrow().groups(), "no such column");

        users.update("u9", user("u9", "of his own", null));
        PastImport undone = imports.undo(BuiltInService.AAA, done.id());
        assertEquals(1, undone.left(), "what was changed since stays");
        assertEquals(2, users.list(ALL, SortOrder.of("name"), "", 5).total());
        assertEquals("40", users.find("u7").orElseThrow().vlan());
    }

    @Test
    void aPasswordThatIsBroughtIsAskedFor() throws Exception {
        importUsers("name,no password\n001122aabbcc,yes\n", "li.wei");
        assertTrue(users.find("001122aabbcc").orElseThrow().withoutPassword());
        importUsers("name,password\n001122aabbcc,x\n", "li.wei");
        assertFalse(users.find("001122aabbcc").orElseThrow().withoutPassword());
    }

    @Test
    void newUsersPastTheLimitAreRefusedAndOthersCanStillChange() throws Exception {
        radius.publish(Map.of(RadiusControl.MAX_USERS, "2"));
        try {
            users.create(user("ann", "four words", null));
            String two = "name,password\nann,x\nbob,y\n";
            for (String who : List.of("", "li.wei")) {
                assertEquals(
                        "aaa-user-limit",
                        assertThrows(ServiceException.class, () -> importUsers(two + "cy,z\n", who))
                                .key());
            }
            assertEquals(1, importUsers(two, "li.wei").made());
            assertEquals(
                    "aaa-user-limit",
                    assertThrows(
                                    ServiceException.class,
                                    () -> users.create(user("cy", "four words", null)))
                            .key());
            radius.publish(Map.of(RadiusControl.MAX_USERS, "1"));
            assertEquals(1, importUsers("name,password\nbob,z\n", "li.wei").changed());
        } finally {
            radius.publish(
                    Map.of(RadiusControl.MAX_USERS, Integer.toString(UserLimit.DEFAULT_USERS)));
        }
    }

    @Test
    void oneFaultyRowKeepsAllOut() throws Exception {
        SheetReport report =
                importUsers("name,password,ends\nann,x,\nbob,y,01/12/2026\nann,z,\n", "li.wei");
        assertEquals(
                List.of(
                        new SheetFault(3, "ends", "NO_DAY", "01/12/2026"),
                        new SheetFault(4, "name", "TWICE", "ann")),
                report.faults());
        assertEquals(0, report.id());
        assertEquals(0, users.list(ALL, SortOrder.of("name"), "", 5).total());
    }

    @Test
    void aDateInTheLastRowSettlesTheOrderOfItsColumn() throws Exception {
        SheetReport report =
                importUsers(
                        "name;password;ends;vlan\nann;x;01.02.2037;1\u00a0200\nbob;y;31.12.2037;\n",
                        "li.wei");
        assertEquals(List.of(), report.faults());
        assertEquals("1200", report.preview().get(0).values().get("vlan"));
        assertEquals(
                2,
                importUsers("name,ends,vlan\nann,2037-02-01,1200\nbob,2037-12-31,\n", "li.wei")
                        .same());
    }

    private static List<String> faults(SheetReport report) {
        return report.faults().stream()
                .map(one -> one.row() + " " + one.field() + " " + one.code())
                .toList();
    }

    @Test
    void thePreviewShowsParsedValuesAndNewGroupsButNoPassword() throws Exception {
        users.create(user("ann", "Birch-41q", null));
        groups.update("guests", new GroupPolicyRequest("12", null, null, null, null));
        String table =
                """
                Name, Username, Password, Group, VLAN, Expires, Sessions, PIN
                Ann Lee, ann, , staff, ４０, 1 Mar 2028, 2.0, Birch-pin
                Bo Chen, bo, Birch-52r, Stafff; guests, 20.0, 20280630, , Birch-pin
                """;
        SheetReport preview = importUsers(table, "");
        assertEquals(List.of(), preview.faults());
        assertEquals(
                List.of(
                        new SheetRow(
                                2,
                                SheetRow.Change.CHANGED,
                                Map.of(
                                        "name",
                                        "ann",
                                        "groups",
                                        "staff",
                                        "vlan",
                                        "40",
                                        "ends",
                                        "2028-03-01T23:59:59+08:00",
                                        "places",
                                        "2"),
                                List.of()),
                        new SheetRow(
                                3,
                                SheetRow.Change.NEW,
                                Map.of(
                                        "name",
                                        "bo",
                                        "groups",
                                        "Stafff, guests",
                                        "vlan",
                                        "20",
                                        "ends",
                                        "2028-06-30T23:59:59+08:00",
                                        "places",
                                        ""),
                                List.of("password"))),
                preview.preview());
        assertEquals(List.of("Stafff"), preview.newGroups());
        assertEquals(List.of("Name", "PIN"), preview.ignored());
        assertFalse(preview.toString().contains("Birch"), preview::toString);

        assertEquals(List.of("Stafff"), importUsers(table, "li.wei").newGroups());
        assertEquals("20", users.find("bo").orElseThrow().vlan());
        assertEquals(
                SheetRow.Change.SAME,
                importUsers("name,password\nbo,Birch-52r\n", "").preview().get(0).change());
    }

    @Test
    void cellsThatExcelDamagedAreRowErrors() throws Exception {
        SheetReport report =
                importUsers(
                        """
                        name,password,vlan
                        2.027E+11,x,
                        2.027E+11,x,
                        ann,#N/A,#REF!
                        bo,1.23457E+11,-
                        cy,Birch,41q,10
                        """,
                        "li.wei");
        assertEquals(
                List.of(
                        "2 name NUMBER_FORMAT",
                        "3 name NUMBER_FORMAT",
                        "4 password FORMULA_ERROR",
                        "4 vlan FORMULA_ERROR",
                        "5 password NUMBER_FORMAT",
                        "5 vlan NO_VLAN",
                        "6 name EXTRA_CELLS"),
                faults(report));
        assertFalse(report.toString().matches(".*(1\\.23457|41q).*"), report::toString);
        assertEquals(0, users.list(ALL, SortOrder.of("name"), "", 5).total());
    }

    @Test
    void aUserWhoseStoredVlanIsInvalidCanStillBeBlocked() throws Exception {
        users.create(user("ann", "x", null));
        radius.query("UPDATE radreply SET value = '-' WHERE value = '40'");
        assertEquals(List.of(), importUsers("name,blocked\nann,yes\n", "li.wei").faults());
        assertTrue(users.find("ann").orElseThrow().blocked());
    }

    @Test
    void columnsWithUnknownHeadingsAreMappedByTheUser() throws Exception {
        String table = "Kennung,Kennwort,Raum\nann,Birch-41q,12\n";
        ServiceException refused =
                assertThrows(ServiceException.class, () -> importUsers(table, ""));
        assertEquals("sheet-heading", refused.key());
        assertEquals("name", refused.values().get(0));

        SheetReport question = importUsers(table, "", "auto", "1");
        assertEquals(List.of("name"), question.unresolved());
        assertEquals(List.of("Kennung", "Kennwort", "Raum"), question.ignored());
        assertThrows(ServiceException.class, () -> importUsers(table, "li.wei", "auto", "1"));
        assertEquals(
                "sheet-heading-row-needed",
                assertThrows(
                                ServiceException.class,
                                () -> importUsers(table, "li.wei", "name,password", ""))
                        .key());

        assertEquals(1, importUsers(table, "li.wei", "name,password,note", "1").made());
        assertEquals("12", users.find("ann").orElseThrow().note());
        assertEquals(1, importUsers("Birch-41q,ann\n", "", "password,name", "0").same());
    }

    @Test
    void aDeviceSheetIsPreviewedWithoutItsSecrets() throws Exception {
        String table =
                "NAS IP,Username,Hostname,Secret,Signed\n10.0.8.4,ops,hall-1, Birch-41q,TRUE\n";
        SheetReport report = importSheet("devices", table, "", "", "");
        assertEquals(
                Map.of("address", "10.0.8.4", "name", "hall-1", "signed", "yes"),
                report.preview().get(0).values());
        assertFalse(report.toString().contains("Birch"), report::toString);
    }

    @Test
    void aStudentNumberWithoutPasswordIsARowError() throws Exception {
        SheetReport report =
                importUsers(
                        "name,password,group\n202600010001,Maple-77x,students\n"
                                + "202600010002,,students\n",
                        "li.wei");
        List<SheetFault> missing = List.of(new SheetFault(3, "password", "MISSING", ""));
        assertEquals(missing, report.faults());
        assertEquals(missing, importUsers("name,Kennwort\n\n202600010002,x\n", "li.wei").faults());
        assertThrows(ServiceException.class, () -> users.create(user("202600010002", null, null)));
        assertEquals(0, users.list(ALL, SortOrder.of("name"), "", 5).total());

        importUsers("账号,初始密码,用户组\n202600010003,Maple-77x,students\n", "li.wei");
        NetworkUser student = users.find("202600010003").orElseThrow();
        assertTrue(student.hasPassword());
        assertFalse(student.withoutPassword());
    }

    @Test
    void anExportOfSeveralChunksIsImportedWithoutChanges() throws Exception {
        users.create(user("=ann", "x", "2099-12-31"));
        radius.query(
                "INSERT INTO radusergroup (username, groupname)"
                        + " SELECT 202600010000 + i, 'students' FROM generate_series(1, 2500) i");
        StringWriter csv = new StringWriter();
        try (SheetWriter writer = new SheetWriter(csv)) {
            users.export(new UserFilter("", false, false), writer);
        }
        SheetReport report = importUsers(csv.toString(), "");
        assertEquals(List.of(2501, 2501), List.of(report.rows(), report.same()));
    }

    @Test
    void aDeviceImportMatchesAnySpellingOfARangeAndIsUndone() throws Exception {
        devices.create(
                new NasRequest("2001:db8::/32", "old", null, "yes", "secret", null, null, null));
        String names = "SELECT string_agg(shortname, ' ' ORDER BY id) FROM nas";
        String csv = "address,name,secret\n2001:DB8:0::/32,renamed,\n10.0.0.1,new,secret\n";
        SheetReport report = importSheet("devices", csv, "li.wei", "", "");
        assertEquals("renamed new", radius.query(names));
        assertEquals(0, imports.undo(BuiltInService.AAA, report.id()).left());
        assertEquals("old", radius.query(names));
    }

    @Test
    void aChunkIsLoadedAndStoredWithoutScanningATable() throws Exception {
        radius.query(
                "INSERT INTO radcheck (username, attribute, op, value) SELECT 202600010000 + i,"
                        + " 'Cleartext-Password', ':=', 'x' FROM generate_series(0, 9999) i");
        List<String> keys =
                IntStream.range(0, 500).mapToObj(i -> Long.toString(202600010000L + i)).toList();
        RadiusUserSheet sheet = new RadiusUserSheet(Optional.empty(), ZoneId.of("UTC"));
        try (Connection connection = radius.database().connect(PartDatabase.Wanted.WRITABLE)) {
            Map<String, RadiusUser> loaded = sheet.load(connection, keys);
            assertEquals(500, loaded.size());
            sheet.store(connection, loaded, Map.of());
            long read =
                    BoundSql.number(
                            connection,
                            "SELECT sum(seq_tup_read + idx_tup_fetch) FROM pg_stat_xact_user_tables");
            assertTrue(read >= 500 && read < 10_000, read + " rows were read");
        }
    }
}
