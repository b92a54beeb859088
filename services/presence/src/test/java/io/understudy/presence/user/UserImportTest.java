package io.understudy.presence.user;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.part.sheet.SheetImport;
import io.understudy.part.store.Connections;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.store.WritableCopy;
import io.understudy.part.view.SheetReport;
import io.understudy.part.view.SheetRow;
import io.understudy.presence.store.PresenceTables;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Chat users from a spreadsheet, in a real database. */
@Tag("servers")
class UserImportTest {

    private static SheetReport bring(UserBook users, String table, String who) throws Exception {
        byte[] file = table.getBytes(StandardCharsets.UTF_8);
        return users.imports(!who.isEmpty())
                .bring(new SheetImport.Request(file, "users", "", "en", who));
    }

    @Test
    void thePreviewShowsLoginNamesAndNoPasswords() throws Exception {
        try (PartPostgres postgres = new PartPostgres()) {
            WritableCopy copy = new WritableCopy(postgres::place, PresenceTables.SCHEMA);
            copy.connect();
            copy.close();
            UserBook users =
                    new UserBook(
                            new Connections(postgres::place),
                            "chat.example.org",
                            false,
                            new SecureRandom());

            String table = "Name, Username, Password\nAnn Lee, Ann@chat.example.org, Birch-41q\n";
            SheetReport report = bring(users, table, "li.wei");
            assertEquals(
                    List.of(
                            new SheetRow(
                                    2,
                                    SheetRow.Change.NEW,
                                    Map.of("name", "ann"),
                                    List.of("password"))),
                    report.preview());
            assertFalse(report.toString().contains("Birch"), report::toString);

            SheetReport again = bring(users, "学号,密码\nann,Birch-41q\n2.027E+11,Birch-52r\n", "");
            assertEquals(1, again.same(), "the space before the password was not stored");
            assertEquals("NUMBER_FORMAT", again.faults().get(0).code());
        }
    }
}
