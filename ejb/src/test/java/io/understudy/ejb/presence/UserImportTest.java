package io.understudy.ejb.presence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.ejb.imports.ImportRequest;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceFixture;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.store.WritableCopy;
import io.understudy.part.view.SheetReport;
import io.understudy.part.view.SheetRow;
import io.understudy.presence.store.PresenceTables;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chat users from a spreadsheet, in a real database. */
@Tag("servers")
class UserImportTest {

    @TempDir private Path run;

    static SheetReport importUsers(BeanContainer beans, String table, String who) throws Exception {
        byte[] file = table.getBytes(StandardCharsets.UTF_8);
        return beans.get(ImportService.class)
                .run(
                        BuiltInService.PRESENCE,
                        new ImportRequest("users", "", who, "", ""),
                        new ByteArrayInputStream(file));
    }

    @Test
    void thePreviewShowsLoginNamesAndNoPasswords() throws Exception {
        try (PartPostgres postgres = new PartPostgres();
                BeanContainer beans = new BeanContainer(run)) {
            WritableCopy copy = new WritableCopy(postgres::place, PresenceTables.SCHEMA);
            copy.connect();
            copy.close();
            ServiceFixture.publish(
                    run,
                    BuiltInService.PRESENCE,
                    new ServiceDescriptor(
                            postgres.place(),
                            run.resolve("state"),
                            Map.of("domain", "chat.example.org")));

            String table = "Name, Username, Password\nAnn Lee, Ann@chat.example.org, Birch-41q\n";
            SheetReport report = importUsers(beans, table, "li.wei");
            assertEquals(
                    List.of(
                            new SheetRow(
                                    2,
                                    SheetRow.Change.NEW,
                                    Map.of("name", "ann"),
                                    List.of("password"))),
                    report.preview());
            assertFalse(report.toString().contains("Birch"), report::toString);

            SheetReport again =
                    importUsers(beans, "学号,密码\nann,Birch-41q\n2.027E+11,Birch-52r\n", "");
            assertEquals(1, again.same(), "the space before the password was not stored");
            assertEquals("NUMBER_FORMAT", again.faults().get(0).code());
        }
    }
}
