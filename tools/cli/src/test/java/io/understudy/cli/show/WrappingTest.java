package io.understudy.cli.show;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cli.text.Wrapping;
import java.util.List;
import org.junit.jupiter.api.Test;

class WrappingTest {

    private static final String COMMAND = "understudy service start nms web --node alpha";

    @Test
    void aCommandAtTheEndIsNeverBroken() {
        assertEquals(List.of("Start it:", COMMAND), Wrapping.wrap("Start it: " + COMMAND, 30));
        assertEquals(List.of("请启动：", COMMAND), Wrapping.wrap("请启动：" + COMMAND, 30));
        assertEquals(List.of("请启动：" + COMMAND), Wrapping.wrap("请启动：" + COMMAND, 80));
    }

    @Test
    void aCommandInBracketsIsNeverBroken() {
        assertEquals(
                List.of("Start it", "(" + COMMAND + "),", "or wait."),
                Wrapping.wrap("Start it (" + COMMAND + "), or wait.", 30));
    }
}
