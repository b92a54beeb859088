package io.understudy.ejb.aaa;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.ejb.aaa.activity.RadiusLoginService;
import io.understudy.ejb.aaa.activity.RadiusSessionService;
import io.understudy.ejb.aaa.attribute.AttributeService;
import io.understudy.ejb.aaa.group.RadiusGroupService;
import io.understudy.ejb.aaa.nas.NasService;
import io.understudy.ejb.aaa.quota.LimitsService;
import io.understudy.ejb.aaa.user.RadiusUserService;
import io.understudy.ejb.aaa.user.UserFilter;
import io.understudy.ejb.aaa.user.UserRequest;
import io.understudy.ejb.imports.ImportRequest;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.part.control.ServiceException;
import io.understudy.part.view.SheetReport;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Base class of tests that call the service beans, with empty tables in a real database. */
@Tag("servers")
abstract class RadiusBeans {

    static final UserFilter ALL = new UserFilter("", false, false);

    static RadiusFixture radius;
    private static BeanContainer beans;

    final RadiusUserService users = beans.get(RadiusUserService.class);
    final RadiusGroupService groups = beans.get(RadiusGroupService.class);
    final LimitsService limits = beans.get(LimitsService.class);
    final AttributeService attributes = beans.get(AttributeService.class);
    final NasService devices = beans.get(NasService.class);
    final RadiusLoginService logins = beans.get(RadiusLoginService.class);
    final RadiusSessionService sessions = beans.get(RadiusSessionService.class);
    final ImportService imports = beans.get(ImportService.class);

    @BeforeAll
    static void start(@TempDir Path run) throws Exception {
        radius = new RadiusFixture(run);
        beans = new BeanContainer(run);
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            beans.close();
        } finally {
            radius.close();
        }
    }

    @BeforeEach
    void emptyTables() throws Exception {
        radius.query(
                "TRUNCATE nas, radcheck, radreply, radusergroup, radgroupcheck, radgroupreply,"
                        + " radacct, radpostauth, understudy_command, understudy_user,"
                        + " understudy_import CASCADE");
    }

    static UserRequest user(String name, String password, String ends) {
        return new UserRequest(
                name,
                password,
                false,
                List.of("staff"),
                ends,
                false,
                "40",
                null,
                "Wk0800-1800",
                2,
                "third floor",
                null,
                null);
    }

    static void expect(ServiceException.Kind kind, Executable call) {
        assertEquals(kind, assertThrows(ServiceException.class, call).kind());
    }

    SheetReport importUsers(String csv, String who) throws Exception {
        return importUsers(csv, who, "", "");
    }

    SheetReport importUsers(String csv, String who, String columns, String headingRow)
            throws Exception {
        return importSheet("users", csv, who, columns, headingRow);
    }

    /** An empty {@code who} asks for a preview. */
    SheetReport importSheet(String kind, String csv, String who, String columns, String headingRow)
            throws Exception {
        byte[] file = csv.getBytes(StandardCharsets.UTF_8);
        return imports.run(
                BuiltInService.AAA,
                new ImportRequest(kind, "", who, columns, headingRow),
                new ByteArrayInputStream(file));
    }
}
