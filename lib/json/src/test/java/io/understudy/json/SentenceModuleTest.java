package io.understudy.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class SentenceModuleTest {

    private static final Phrase EXIT =
            Phrase.of("heard.service", "web", Phrase.of("heard.exit", 3));
    private static final String ENGLISH = "service 'web': its process ended with status 3";

    record Report(@EnglishInJson Phrase problem) {}

    private static Report read(String json) throws IOException {
        return Json.LENIENT.readValue(json, Report.class);
    }

    @Test
    void theFieldKeepsItsEnglishAndTheSiblingHasTheCode() throws IOException {
        Report report = new Report(EXIT);
        JsonNode json = Json.LENIENT.valueToTree(report);
        assertEquals(ENGLISH, json.path("problem").asText());

        assertEquals("heard.service", json.at("/problemMessage/key").asText());
        assertEquals(report, read(json.toString()));
    }

    @Test
    void storedEnglishWithoutACodeIsShownAsItIs() throws IOException {
        assertEquals(
                ENGLISH, read("{\"problem\": \"" + ENGLISH + "\"}").problem().in(Locale.CHINA));
    }

    @Test
    void aCodeOfANewerVersionIsShownInEnglish() throws IOException {
        String newer =
                """
                {"problem": "the moon is gone", "problemMessage": {"key": "moon.gone", "values": []}}
                """;
        assertEquals("the moon is gone", read(newer).problem().toString());
    }
}
