package io.understudy.storage.mariadb.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Commands become smaller than the server wants them at most, and say the same. */
class FittedScriptTest {

    private static final int PACKET = 8192;

    private static String fitted(String script, int atOnce) throws IOException {
        ByteArrayOutputStream client = new ByteArrayOutputStream();
        byte[] bytes = script.getBytes(StandardCharsets.UTF_8);
        try (FittedScript fitted =
                new FittedScript(
                        client, table -> SequenceDefaults.moved(table, "流", "b"), PACKET)) {
            for (int at = 0; at < bytes.length; at += atOnce) {
                fitted.write(bytes, at, Math.min(atOnce, bytes.length - at));
            }
        }
        return client.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aLongTextIsSentInPartsThatBreakNoCharacterAndNoEscape() throws IOException {
        String text = "\\'本;\\\\é".repeat(3000);
        String script = "INSERT INTO `t;` VALUES (1,'" + text + "','short');";
        for (int atOnce : new int[] {1, 1000, script.length() * 3}) {
            String fitted = fitted(script, atOnce);
            StringBuilder sent = new StringBuilder();
            for (String line : fitted.split("\n")) {
                assertTrue(line.getBytes(StandardCharsets.UTF_8).length <= PACKET, line);
                if (line.contains("'") && line.startsWith("SET @understudy_")) {
                    sent.append(line, line.indexOf('\'') + 1, line.lastIndexOf('\''));
                }
            }
            assertEquals(text, sent.toString());
            assertTrue(
                    fitted.contains("INSERT INTO `t;` VALUES (1,@understudy_0,'short');"), fitted);
        }
    }

    @Test
    void whatIsShortIsPassedOnAsItIs() throws IOException {
        String script =
                "/*!40101 SET NAMES utf8mb4 */;\nINSERT INTO `nextval(``a``.` VALUES"
                        + " ('nextval(`a`.`s`)', '\\');');";
        assertEquals(script, fitted(script, 7));
    }

    @Test
    void aCommandThatWasCutIsNotPassedOn() throws IOException {
        assertEquals("DO 1;", fitted("DO 1;\nINSERT INTO `t` VALUES ('", 7));
    }

    @Test
    void onlySequencesOfTheDatabaseItselfAreTakenElsewhere() throws IOException {
        assertEquals(
                "\nCREATE TABLE `t` (`i` int DEFAULT (nextval(`b`.`s`) + lastval(`a`.`s`))"
                        + " COMMENT 'nextval(`流`.`s`)');",
                fitted(
                        "\nCREATE TABLE `t` (`i` int DEFAULT (nextval(`流`.`s`) + lastval(`a`.`s`))"
                                + " COMMENT 'nextval(`流`.`s`)');",
                        5));
    }

    @Test
    void aBinaryTextStaysBinary() throws IOException {
        char[] zeros = new char[PACKET];
        Arrays.fill(zeros, '0');
        String fitted = fitted("INSERT INTO t VALUES (_binary '" + new String(zeros) + "');", 99);
        assertTrue(fitted.startsWith("SET @understudy_0 = _binary '0"), fitted);
        assertTrue(fitted.contains("INSERT INTO t VALUES (@understudy_0);"), fitted);
    }
}
