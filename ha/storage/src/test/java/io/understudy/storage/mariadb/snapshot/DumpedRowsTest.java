package io.understudy.storage.mariadb.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rows are counted as each version of mariadb-dump writes them. */
class DumpedRowsTest {

    @Test
    void rowsOnOneLineOrOnTheirOwn() throws IOException {
        String dump =
                """
                CREATE TABLE `a``(` (
                  `id` int COMMENT 'INSERT INTO `x` VALUES (1);'
                );
                INSERT INTO `a``(` VALUES (1,'(;\\'('),(2,'\\\\'),(3,NULL);
                INSERT INTO `a``(` VALUES
                (4,'),('),
                (5,'\\n');
                CREATE TABLE `hidden` (
                );
                INSERT INTO `hidden` (`a`, `b`) VALUES (1,2);
                CREATE TABLE `empty` (
                );
                """;
        DumpedRows rows =
                new DumpedRows(new ByteArrayInputStream(dump.getBytes(StandardCharsets.UTF_8)));
        assertEquals(dump, new String(rows.readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(Map.of("a`(", 5L, "hidden", 1L, "empty", 0L), rows.counted());
    }
}
