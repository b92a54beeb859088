package io.understudy.core.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class AlarmCodesTest {

    private static final List<String> CODES =
            matches(
                    "(?m)^alarm\\.([A-Z_]+)\\.",
                    String.join("\n", Phrase.texts(Locale.ENGLISH).keySet()));

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void everyCodeHasSummaryCauseEffectAndNextStep() {
        for (String code : CODES) {
            Fault fault = Fault.of(code, Severity.WARNING);
            for (Phrase text : List.of(fault.what(), fault.why(), fault.effect(), fault.next())) {
                assertTrue(text.known(), text.key());
            }
        }
    }

    @Test
    void manualListsEveryCode() throws IOException {
        String page = Files.readString(Path.of("../../docs/operate/alarms.md"));
        assertEquals(CODES, matches("`([A-Z_]+)`", page.substring(page.indexOf("## Codes"))));
    }
}
