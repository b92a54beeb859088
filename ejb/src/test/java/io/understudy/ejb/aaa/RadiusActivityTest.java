package io.understudy.ejb.aaa;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.view.TrialLogin;
import io.understudy.aaa.view.TrialOutcome;
import io.understudy.ejb.aaa.activity.LoginDiagnosis;
import io.understudy.ejb.aaa.activity.RadiusLoginService;
import io.understudy.ejb.aaa.activity.UserSession;
import io.understudy.ejb.aaa.group.GroupPolicyRequest;
import io.understudy.ejb.aaa.group.RadiusGroupService;
import io.understudy.ejb.aaa.nas.NasRequest;
import io.understudy.ejb.aaa.user.NetworkUser;
import io.understudy.ejb.aaa.user.RadiusUserService;
import io.understudy.ejb.aaa.user.UserRequest;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The authentication log, sessions and test logins. */
class RadiusActivityTest extends RadiusBeans {

    @Test
    void theReasonOfARefusalIsFoundByUserAddressAndDevice() throws Exception {
        users.create(user("chen.yu", "four words", null));
        for (String login :
                List.of(
                        "'CAMPUS\\chen.yu', 'Access-Reject', '0011-2233-4455', 'hall-3',"
                                + " '10.80.3.2', 'chen.yu has ended on 2026-12-21T10:00:00Z', -60",
                        "'chen.yu@campus', 'Access-Accept', '0011-2233-4455', 'floor-2',"
                                + " '10.80.1.2', 'the password is right', -7200",
                        "'other', 'Access-Reject', 'AA-BB-CC-DD-EE-FF', 'hall-3', '10.80.3.2',"
                                + " 'the password is wrong', -30")) {
            radius.query(
                    "INSERT INTO radpostauth (username, reply, callingstationid, nasname,"
                            + " nasipaddress, reason, authdate) SELECT a, b, c, d, e::inet, f,"
                            + " now() + g * interval '1 second' FROM (VALUES ("
                            + login
                            + ")) t (a, b, c, d, e, f, g)");
        }

        for (String text : List.of("Chen.Yu", "00:11:22:33:44:55")) {
            LoginDiagnosis why = logins.diagnose(text);
            assertEquals("ENDED", why.refusal().reason().code(), text);
            assertEquals("chen.yu", why.user().name(), text);
            assertEquals(2, why.logins().size(), text);
            assertEquals(1, why.refused(), text);
            assertFalse(why.letIn(), text);
        }
        for (String text : List.of("hall-3", "10.80.3.2")) {
            LoginDiagnosis why = logins.diagnose(text);
            assertEquals("DEVICE", why.subject(), text);
            assertEquals("WRONG_PASSWORD", why.refusal().reason().code(), text);
        }
        assertEquals("NOBODY", logins.diagnose("nobody").subject());
        assertEquals(
                List.of("other", "CAMPUS\\chen.yu"),
                logins.list("", true, "", 5).logins().stream().map(l -> l.user()).toList());
        assertEquals(2, logins.statistics().refused());
        String next = logins.list("", false, "", 2).next();
        assertEquals("chen.yu@campus", logins.list("", false, next, 2).logins().get(0).user());
    }

    @Test
    void whoIsOnLineIsSearchedAndTurnedPageByPage() throws Exception {
        radius.query(
                "INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,"
                        + " callingstationid, acctstarttime, acctupdatetime, acctinterval,"
                        + " acctstoptime) SELECT i, i, 'user' || i, '10.0.8.4', '0011-2233-44' ||"
                        + " (10 + i), now() - i * interval '1 hour', now() - i * interval '1 hour', 600, CASE WHEN i > 7 THEN now()"
                        + " END FROM generate_series(0, 9) i");

        var first = sessions.listOpen("", SortOrder.of("-since"), "", 5);
        assertEquals(8, first.total());
        var second = sessions.listOpen("", SortOrder.of("-since"), first.next(), 5);
        assertEquals(
                List.of("user5", "user6", "user7"),
                second.sessions().stream().map(UserSession::user).toList());
        assertEquals("", second.next());
        assertFalse(first.sessions().get(0).silent());
        assertTrue(first.sessions().get(1).silent());
        assertEquals("10.0.8.4", first.sessions().get(0).device());
        devices.create(
                new NasRequest("10.0.8.0/24", "floor-2", null, null, "secret", null, null, null));
        devices.create(
                new NasRequest("10.0.0.0/8", "campus", null, null, "secret", null, null, null));
        assertEquals(
                "floor-2",
                sessions.listOpen("Campus", SortOrder.of("-since"), "", 5)
                        .sessions()
                        .get(0)
                        .device());
        assertEquals(
                "user3",
                sessions.listOpen("00:11:22:33:44:13", SortOrder.of("-since"), "", 5)
                        .sessions()
                        .get(0)
                        .user());
        assertEquals(
                1, sessions.listByUser("user9", SortOrder.of("-since"), "", 5).sessions().size());
    }

    @Test
    void loginsAndSessionsOfAStudentNumberAreFound() throws Exception {
        radius.query(
                "INSERT INTO radpostauth (username, reply, callingstationid) VALUES"
                        + " ('202600010001', 'Access-Reject', 'AA-BB-CC-DD-EE-FF');"
                        + " INSERT INTO radacct (acctsessionid, acctuniqueid, username,"
                        + " nasipaddress, callingstationid, acctstarttime, acctupdatetime) VALUES"
                        + " (1, 1, '202600010001', '10.0.8.4', 'AA-BB-CC-DD-EE-FF', now(), now())");

        assertEquals("USER", logins.diagnose("202600010001").subject());

        assertEquals(1, sessions.listOpen("202600010001", SortOrder.of("-since"), "", 5).total());
    }

    @Test
    void theDaemonAcceptsANewUserWhoseVlanOverridesThatOfTheGroup(@TempDir Path run)
            throws Exception {
        try (RadiusFixture own = new RadiusFixture(run);
                BeanContainer beans = new BeanContainer(run)) {
            own.startDaemon();
            beans.get(RadiusGroupService.class)
                    .update("staff", new GroupPolicyRequest("20", "staff-in", null, null, null));
            NetworkUser ann =
                    beans.get(RadiusUserService.class)
                            .create(
                                    new UserRequest(
                                            "ann",
                                            "her password",
                                            false,
                                            List.of("staff"),
                                            "2199-12-31",
                                            false,
                                            "21",
                                            null,
                                            null,
                                            null,
                                            null,
                                            null,
                                            null));
            assertEquals("2199-12-31T15:59:59Z", ann.ends(), "in the daemon's time zone");
            assertEquals("1", own.query("SELECT count(*) FROM radcheck WHERE value ~ '^sealed:'"));

            TrialLogin login = new TrialLogin("ann", "her password", null);
            TrialOutcome outcome =
                    await().atMost(Duration.ofSeconds(60))
                            .ignoreException(ServiceException.class)
                            .until(
                                    () -> beans.get(RadiusLoginService.class).test(login),
                                    TrialOutcome::accepted);
            assertEquals(
                    List.of(
                            "Tunnel-Type = VLAN",
                            "Tunnel-Medium-Type = IEEE-802",
                            "Tunnel-Private-Group-Id = 21",
                            "Filter-Id = staff-in",
                            "Session-Timeout = " + Integer.MAX_VALUE),
                    outcome.told());
        }
    }
}
