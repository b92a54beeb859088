package io.understudy.storage.postgresql.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.storage.snapshot.Access;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

class PostgresTroubleTest {

    private static final Access ACCESS =
            new Access("nms", "127.0.0.1", 5432, "copier", "", Path.of("."));

    private static String advice(String state, String routine, String message) {
        String fields = "SERROR\0C" + state + "\0M" + message + "\0R" + routine + "\0";
        return PostgresTrouble.of(ACCESS, new PSQLException(new ServerErrorMessage(fields)))
                .next()
                .toString();
    }

    @Test
    void aTranslatedErrorGetsTheSameAdviceAsTheEnglishOne() {
        assertEquals(
                advice("53300", "InitPostgres", "too many connections for role"),
                advice("53300", "InitPostgres", "ロールからの接続が多すぎます"));
        assertEquals(
                advice(
                        "42501",
                        "check_enable_rls",
                        "query would be affected by row-level security policy"),
                advice("42501", "check_enable_rls", "查询将受到行级安全性策略的影响"));
    }
}
