package io.understudy.ejb.aaa;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.attribute.AttributeOwner;
import io.understudy.ejb.aaa.attribute.AttributesRequest;
import io.understudy.ejb.aaa.group.GroupPolicyRequest;
import io.understudy.ejb.aaa.quota.LimitsRequest;
import io.understudy.ejb.aaa.user.NetworkUser;
import io.understudy.ejb.aaa.user.NetworkUsers;
import io.understudy.ejb.aaa.user.UserFilter;
import io.understudy.ejb.aaa.user.UserRequest;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.part.view.SheetFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Users and groups, from the service beans to the rows. */
class RadiusUserServiceTest extends RadiusBeans {

    @Test
    void aUserIsTheRowsThatFreeRadiusReads() throws Exception {
        NetworkUser made = users.create(user("ann", "four words", "2026-12-31"));
        assertEquals("2026-12-31T15:59:59Z", made.ends(), "the whole day where the server is");
        assertEquals(
                "Expiration := 31 Dec 2026 23:59:59, Login-Time := Wk0800-1800,"
                        + " Simultaneous-Use := 2",
                radius.query(
                        "SELECT string_agg(attribute || ' ' || op || ' ' || value, ', ' ORDER BY"
                                + " attribute) FROM radcheck WHERE attribute NOT LIKE '%Password'"));
        assertEquals(
                "Tunnel-Medium-Type IEEE-802, Tunnel-Private-Group-Id 40, Tunnel-Type VLAN",
                radius.query(
                        "SELECT string_agg(attribute || ' ' || value, ', ' ORDER BY attribute)"
                                + " FROM radreply"));
        String stored =
                radius.query("SELECT value FROM radcheck WHERE attribute = 'Cleartext-Password'");
        assertEquals(Optional.of("four words"), radius.cipher().open(stored));

        radius.query(
                "INSERT INTO radreply (username, attribute, value) VALUES ('ann', 'X-Secret',"
                        + " 'y')");
        NetworkUser changed = users.update("ann", user("ann", null, null)).after();
        assertTrue(changed.hasPassword(), "a password that is not given stays");
        assertNull(changed.ends());
        assertEquals(List.of("X-Secret = …"), changed.others());
        users.delete("ann");
        assertEquals("0", radius.query("SELECT count(*) FROM radcheck"));

        radius.query(
                "INSERT INTO radcheck (username, attribute, op, value)"
                        + " VALUES ('tls', 'Auth-Type', ':=', 'Local')");
        assertFalse(users.update("tls", user("tls", null, null)).after().hasPassword());
    }

    @Test
    void ofManyWhoAddAUserAtOnceOneDoes() throws Exception {
        ExecutorService people = Executors.newFixedThreadPool(8);
        try {
            List<Callable<NetworkUser>> adding =
                    Collections.nCopies(8, () -> users.create(user("ann", "x", null)));
            assertEquals(8, people.invokeAll(adding).size());
        } finally {
            people.shutdownNow();
        }
        assertEquals(
                "1",
                radius.query("SELECT count(*) FROM radcheck WHERE attribute LIKE '%Password'"));
    }

    @Test
    void allSpellingsOfAHardwareAddressAreOneUser() throws Exception {
        UserRequest printer =
                new UserRequest(
                        "00:11:22:aa:bb:cc",
                        null,
                        true,
                        null,
                        null,
                        false,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);
        assertTrue(users.create(printer).withoutPassword());
        assertEquals("00:11:22:aa:bb:cc", users.find("0011-22AA-BBCC").orElseThrow().name());
        ServiceException refused =
                assertThrows(
                        ServiceException.class,
                        () -> users.create(user("001122aabbcc", "four words", null)));
        assertEquals(ServiceException.Kind.NAME_TAKEN, refused.kind());
    }

    @Test
    void whatCannotBeTakenIsNamedAndNothingIsChanged() throws Exception {
        UserRequest wrong =
                new UserRequest(
                        "ann",
                        "x",
                        false,
                        null,
                        "12/31/2026",
                        false,
                        "4095",
                        null,
                        "Wk9",
                        1,
                        null,
                        null,
                        null);
        ServiceException refused = assertThrows(ServiceException.class, () -> users.create(wrong));
        assertEquals(
                List.of("NO_DAY", "NO_VLAN", "NO_TIMES"),
                refused.faults().stream().map(SheetFault::code).toList());
        assertEquals("0", radius.query("SELECT count(*) FROM radcheck"));
        for (String name : List.of(" ", "a\0b")) {
            assertThrows(ServiceException.class, () -> users.create(user(name, "x", null)));
            assertThrows(
                    ServiceException.class,
                    () ->
                            groups.update(
                                    name, new GroupPolicyRequest("12", null, null, null, null)));
        }
    }

    @Test
    void editsAndImportsKeepTheMeaningOfFreeRadiusRows() throws Exception {
        radius.query(
                """
                INSERT INTO radcheck (username, attribute, op, value) VALUES
                    ('ann', 'Password-With-Header', ':=', '{clear}old'),
                    ('ann', 'Expiration', ':=', 'december 31 2036 08:00 CST'),
                    ('ann', 'Login-Time', ':=', 'Never'), ('ann', 'Pool-Name', ':=', 'vpn');
                INSERT INTO radreply (username, attribute, op, value) VALUES
                    ('ann', 'Filter-Id', '+=', 'in'), ('ann', 'Filter-Id', '+=', 'out'),
                    ('ann', 'Tunnel-Type', '=', 'L2TP');
                INSERT INTO radusergroup (username, groupname) VALUES ('ann', 'z'), ('ann', 'a')
                """);
        assertEquals(List.of("z", "a"), users.find("ann").orElseThrow().groups());
        importUsers("name,note\nann,moved\n", "eve");
        NetworkUser ann = users.find("ann").orElseThrow();
        assertEquals("moved", ann.note());
        NetworkUser edited =
                users.update(
                                "ann",
                                new UserRequest(
                                        "ann",
                                        "new",
                                        false,
                                        ann.groups(),
                                        ann.ends(),
                                        false,
                                        ann.vlan(),
                                        ann.acl(),
                                        ann.times(),
                                        null,
                                        null,
                                        null,
                                        null))
                        .after();
        assertEquals(List.of("z", "a"), edited.groups());
        assertEquals("2036-12-31T00:00:00Z", edited.ends());
        assertEquals(List.of("Pool-Name := vpn"), edited.others());
        assertEquals(
                "+=in +=out =L2TP",
                radius.query("SELECT string_agg(op || value, ' ' ORDER BY id) FROM radreply"));
        assertEquals("0", radius.query("SELECT count(*) FROM radcheck WHERE value = '{clear}old'"));
    }

    @Test
    void aGroupKeepsTheRulesOfOtherTools() throws Exception {
        radius.query(
                "INSERT INTO radgroupcheck (groupname, attribute, op, value)"
                        + " VALUES ('staff', 'NAS-Port-Type', '==', 'Ethernet')");

        groups.update("staff", new GroupPolicyRequest("12", "guests", null, null, null));
        assertEquals("12", groups.list().get(0).vlan());
        assertEquals(List.of("NAS-Port-Type == Ethernet"), groups.list().get(0).others());
    }

    @Test
    void openAccountsAreListedUntilTheyHaveAPasswordOrAreSeenAsAMacAddress() throws Exception {
        radius.query(
                "INSERT INTO radcheck (username, attribute, op, value) SELECT n, 'Auth-Type', ':=',"
                        + " 'Accept' FROM unnest(ARRAY['202600010002', '001122334455', 'kiosk']) n;"
                        + " INSERT INTO radpostauth (username, reply, callingstationid) VALUES"
                        + " ('001122334455', 'Access-Accept', '00-11-22-33-44-55'),"
                        + " ('202600010002', 'Access-Accept', '192.0.2.7')");
        assertEquals(
                List.of("202600010002"),
                users
                        .list(new UserFilter("", false, true), SortOrder.of("name"), "", 5)
                        .users()
                        .stream()
                        .map(u -> u.name())
                        .toList());
        importUsers("name,password,nopassword\n202600010002,Maple-77x,yes\n", "li.wei");
        assertEquals(
                0,
                users.list(new UserFilter("", false, true), SortOrder.of("name"), "", 5).total());
    }

    @Test
    void keysInRulesOfOtherToolsAreHiddenAndKept() throws Exception {
        users.create(user("DOM\\ann", "x", null));
        String rows =
                " SELECT 'DOM\\ann', a, '+=', v FROM (VALUES ('Cisco-AVPair', 'psk=hunter2'),"
                        + " ('Cisco-AVPair', 'shell:priv-lvl=15'), ('H3C-AV-Pair', 'hunter2'),"
                        + " ('Mikrotik-Wireless-PSK', 'hunter2'), ('Session-Timeout', '60')) t (a, v)";
        radius.query("INSERT INTO radreply (username, attribute, op, value)" + rows);
        radius.query("INSERT INTO radgroupreply (groupname, attribute, op, value)" + rows);
        List<String> shown =
                List.of(
                        "Cisco-AVPair += psk=…",
                        "Cisco-AVPair += shell:priv-lvl=15",
                        "H3C-AV-Pair += …",
                        "Mikrotik-Wireless-PSK += …",
                        "Session-Timeout += 60");
        assertEquals(shown, users.update("DOM\\ann", user(null, null, null)).after().others());
        assertEquals(shown, groups.list().get(0).others());
        assertEquals("3", radius.query("SELECT count(*) FROM radreply WHERE value ~ 'hunter2'"));
    }

    private static UserRequest edit(String version, Integer sessions, String... groups) {
        return new UserRequest(
                null,
                null,
                false,
                List.of(groups),
                null,
                false,
                null,
                null,
                null,
                sessions,
                null,
                null,
                version);
    }

    @Test
    void aStaleVersionIsRefusedWhoeverChangedTheUser() throws Exception {
        String first = users.create(user("ann", "x", null)).version();
        assertEquals(first, users.list(ALL, SortOrder.of("name"), "", 5).users().get(0).version());
        assertEquals(first, users.update("ann", user("ann", "x", null)).after().version());

        String second = users.update("ann", user("ann", "another", null)).after().version();
        expect(Kind.EDIT_CONFLICT, () -> users.update("ann", edit(first, 5)));
        assertEquals(2, users.get("ann").places());

        String third = users.update("ann", edit(second, 5)).after().version();
        radius.query("UPDATE radcheck SET value = '6' WHERE value = '5'");
        expect(Kind.EDIT_CONFLICT, () -> users.update("ann", edit(third, 7)));
    }

    @Test
    void aGroupConflictsOnItsPolicyButNotOnItsMembers() throws Exception {
        groups.update("staff", new GroupPolicyRequest("12", null, null, null, null));
        GroupPolicyRequest request =
                new GroupPolicyRequest("13", null, null, null, groups.list().get(0).version());
        users.create(user("ann", "x", null));
        assertEquals(1, groups.update("staff", request).group().after().members());
        expect(Kind.EDIT_CONFLICT, () -> groups.update("staff", request));
    }

    @Test
    void anUpdateReordersGroupsAndKeepsTheIdsOfUnchangedRules() throws Exception {
        users.create(user("ann", "x", null));
        String id = radius.query("SELECT id FROM radcheck WHERE attribute LIKE '%Password'");
        users.update("ann", edit(null, null, "lab", "wifi", "staff"));
        users.update("ann", edit(null, null, "staff", "lab"));
        assertEquals(List.of("staff", "lab"), users.get("ann").groups());
        assertEquals(id, radius.query("SELECT string_agg(id::text, ' ') FROM radcheck"));
        assertEquals("0", radius.query("SELECT count(*) FROM understudy_user"));
    }

    @Test
    void aMissingBodyOrASessionLimitOutOfRangeIsRefused() throws Exception {
        users.create(user("ann", "x", null));
        expect(Kind.MALFORMED_REQUEST, () -> users.create(null));
        expect(Kind.MALFORMED_REQUEST, () -> users.update("ann", edit(null, 0)));
        expect(Kind.MALFORMED_REQUEST, () -> users.update("ann", edit(null, 1001)));
        assertEquals(1000, users.update("ann", edit(null, 1000)).after().places());
    }

    @Test
    void aDatabaseErrorInTheLastTableRollsBackTheOthers() throws Exception {
        NetworkUser before = users.create(user("ann", "x", null));
        radius.query("ALTER TABLE radusergroup ADD CHECK (groupname <> 'forbidden')");
        assertThrows(ServiceException.class, () -> users.update("ann", edit(null, 9, "forbidden")));
        assertEquals(before, users.get("ann"));
    }

    @Test
    void cachedCountsFollowChangesOfOtherTools() throws Exception {
        users.create(user("ann", "x", null));
        assertEquals(1, users.list(ALL, SortOrder.of("name"), "", 5).total());
        assertEquals(1, groups.list().get(0).members());
        radius.query("INSERT INTO radusergroup (username, groupname) VALUES ('bo', 'staff')");
        assertEquals(2, users.list(ALL, SortOrder.of("name"), "", 5).total());
        assertEquals(2, groups.list().get(0).members());
    }

    @Test
    void aSearchIgnoresCaseInAnyScriptAndCoversNotes() throws Exception {
        users.create(user("Émile", "x", null));
        users.create(user("李伟", "x", null));
        users.create(user("00:11:22:Aa:bB:cc", "x", null));
        radius.query(
                "DELETE FROM understudy_user; INSERT INTO understudy_user (username, note)"
                        + " VALUES ('李伟', 'Night shift'), ('deleted', 'Night shift')");

        for (String text : List.of("éMI", "伟", "night SHIFT", "0011.22aa.bbcc")) {
            assertEquals(
                    1,
                    users.list(new UserFilter(text, false, false), SortOrder.of("name"), "", 5)
                            .total(),
                    text);
        }
    }

    @Test
    void aSearchCountsEachMatchOnceAndPagesInBothDirections() throws Exception {
        radius.query(
                "INSERT INTO radusergroup (username, groupname) SELECT unnest(ARRAY['stu2', 'STU3',"
                        + " 'stu', 'bob', 'Éstu', 'stu10', 'st', 'tutor', '𠮷stu', 'ｚstu']), 'lab';"
                        + " INSERT INTO understudy_user (username, note) VALUES ('bob', 'Student'),"
                        + " ('stu2', 'student'), ('stu-deleted', 'student')");
        List<String> all = List.of("STU3", "bob", "stu", "stu10", "stu2", "Éstu", "ｚstu", "𠮷stu");
        List<String> reversed = new ArrayList<>(all);
        Collections.reverse(reversed);
        UserFilter filter = new UserFilter("Stu", false, false);

        assertEquals(all, namesAfter("", filter, "name", all.size()));
        assertEquals(reversed, namesAfter("", filter, "-name", all.size()));
        assertEquals(all.subList(4, 8), namesAfter("stu11", filter, "name", all.size()));
        assertEquals(reversed.subList(4, 8), namesAfter("stu11", filter, "-name", all.size()));
        assertEquals(List.of(), namesAfter("A", filter, "-name", all.size()));

        radius.query("UPDATE understudy_user SET note = 'staff'");
        assertEquals(7, users.list(filter, SortOrder.of("name"), "", 1).total());
        users.delete("stu");
        assertEquals(6, users.list(filter, SortOrder.of("name"), "", 1).total());
    }

    @Test
    void aSearchLeavesOutVouchersOnlyIfAsked() throws Exception {
        radius.query(
                "INSERT INTO radcheck (username, attribute, op, value) SELECT unnest(ARRAY['v1-0001',"
                        + " 'v1-guest']), 'Cleartext-Password', ':=', 'x';"
                        + " INSERT INTO understudy_voucher_batch (plan, size, created, creator)"
                        + " VALUES ('day', 1, now(), 'ann');"
                        + " INSERT INTO understudy_voucher SELECT username, lastval(), id"
                        + " FROM radcheck WHERE username = 'v1-0001'");
        UserFilter without = new UserFilter("v1", false, false, "", UserFilter.State.ANY, true);

        assertEquals(List.of("v1-guest"), namesAfter("", without, "name", 1));
        assertEquals(
                List.of("v1-0001", "v1-guest"),
                namesAfter("", new UserFilter("v1", false, false), "name", 2));
    }

    /** Reads all pages from a cursor on, and checks the total of each. */
    private List<String> namesAfter(String cursor, UserFilter filter, String order, int total)
            throws ServiceException {
        List<String> names = new ArrayList<>();
        String after = cursor;
        do {
            NetworkUsers page = users.list(filter, SortOrder.of(order), after, 3);
            assertEquals(total, page.total());
            page.users().forEach(user -> names.add(user.name()));
            after = page.next();
        } while (!after.isEmpty() && names.size() <= total);
        return names;
    }

    @Test
    void aSearchFindsMacAddressesAndUsersWhoHaveOnlyAGroup() throws Exception {
        users.create(user("00:11:22:Aa:bB:cc", "x", "2099-01-01"));
        radius.query("INSERT INTO radusergroup (username, groupname) VALUES ('Zoe', 'lab')");
        assertEquals(
                1,
                users.list(
                                new UserFilter("0011.22aa.bbcc", true, false),
                                SortOrder.of("name"),
                                "",
                                5)
                        .total());
        assertEquals(
                1,
                users.list(new UserFilter("zo", false, false), SortOrder.of("name"), "", 5)
                        .total());
        assertEquals(
                0,
                users.list(new UserFilter("%", false, false), SortOrder.of("name"), "", 5).total());
        assertEquals(
                0, users.list(new UserFilter("", true, true), SortOrder.of("name"), "", 5).total());
        assertEquals(
                "Zoe",
                users.list(
                                ALL,
                                SortOrder.of("name"),
                                users.list(ALL, SortOrder.of("name"), "", 1).next(),
                                1)
                        .users()
                        .get(0)
                        .name());
    }

    @Test
    void addingNeverReplacesAGroup() throws Exception {
        groups.update("staff", new GroupPolicyRequest("12", "office", null, null, Versions.ABSENT));
        expect(
                ServiceException.Kind.EDIT_CONFLICT,
                () ->
                        groups.update(
                                "staff",
                                new GroupPolicyRequest(null, null, null, 3, Versions.ABSENT)));
        expect(
                ServiceException.Kind.EDIT_CONFLICT,
                () ->
                        limits.updateGroup(
                                "staff",
                                new LimitsRequest(
                                        List.of(), null, null, null, null, Versions.ABSENT)));
        assertEquals("12", groups.list().get(0).vlan());
    }

    @Test
    void theAttributeEditorLetsLaterGroupsApplyUnlessAGroupHasACondition() throws Exception {
        List<AttributesRequest.EditedAttribute> replies =
                List.of(new AttributesRequest.EditedAttribute(null, "Filter-Id", "=", "a"));
        attributes.update(
                AttributeOwner.GROUP, "plain", new AttributesRequest(List.of(), replies, null));
        attributes.update(
                AttributeOwner.GROUP,
                "hall",
                new AttributesRequest(
                        List.of(
                                new AttributesRequest.EditedAttribute(
                                        null, "NAS-Identifier", "==", "hall")),
                        replies,
                        null));
        assertEquals(
                "plain",
                radius.query(
                        "SELECT string_agg(groupname, ' ') FROM radgroupreply WHERE attribute = 'Fall-Through'"));
    }
}
