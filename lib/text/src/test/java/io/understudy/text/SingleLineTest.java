package io.understudy.text;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SingleLineTest {

    @Test
    void lineEndsInAMaintenanceReasonDoNotSplitItsEvent() {
        Map<String, String> details =
                Map.of(
                        "by",
                        "ann",
                        "until",
                        "noon",
                        "why",
                        "disk\r\nSEVERE a\u0085b\u2028c\u001b[2J");
        String event = Messages.in(Locale.ENGLISH).event("HELD", Optional.of("nms"), details);
        assertTrue(event.endsWith("disk SEVERE a b c [2J"), event);
    }
}
