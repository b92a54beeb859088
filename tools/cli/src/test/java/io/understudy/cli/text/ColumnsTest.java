package io.understudy.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnsTest {

    @Test
    void eastAsianCharactersTakeTwoCells() {
        assertEquals(5, Columns.width("alpha"));
        assertEquals(4, Columns.width("正常"));
        assertEquals(4, Columns.width("대기"));
        assertEquals("正常  ", Columns.fit("正常", 6));
        assertEquals("  正常", Columns.right("正常", 6));
        assertEquals("正~ ", Columns.fit("正常です", 4));
        assertEquals("正常~", Columns.cut("正常です", 5));
    }

    @ParameterizedTest
    @CsvSource({
        "NMS-Server01, NMS-Server02, 10",
        "campus-east-node-a, campus-west-node-a, 12",
        "alpha-of-the-first-floor, beta-of-the-first-floor, 12",
        "北京总部网管服务器一号, 北京总部网管服务器二号, 12",
        "aaaaaaaa1aaaaaaaa, aaaaaaaa2aaaaaaaa, 4",
    })
    void namesThatDifferLookDifferent(String one, String other, int width) {
        ShortNames names = ShortNames.of(List.of(one, other), width);
        assertNotEquals(names.fit(one), names.fit(other));
        assertTrue(Columns.width(names.fit("x")) == width, "filled");
    }

    @Test
    void aNameThatFitsIsWhole() {
        assertEquals(
                "NMS-Server01  ", ShortNames.of(List.of("NMS-Server01"), 14).fit("NMS-Server01"));
        assertEquals("NMS-~ver01", ShortNames.of(List.of("NMS-Server01"), 10).fit("NMS-Server01"));
    }

    @Test
    void durations() {
        assertEquals(Duration.ofMillis(500), Durations.parse("500ms"));
        assertEquals(Duration.ofHours(2), Durations.parse("2h"));
        assertEquals("999 ms", Durations.show(999));
        assertEquals("1.8 s", Durations.show(1830));
        assertEquals("1 min 5 s", Durations.show(65_000));
        assertEquals("2 h 1 min", Durations.show(7_265_000));
        for (String wrong : new String[] {"", "5", "s", "-5s", "5 s", "1w", "999999999999d"}) {
            assertThrows(IllegalArgumentException.class, () -> Durations.parse(wrong), wrong);
        }
    }
}
