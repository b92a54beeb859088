package io.understudy.cli.show;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.cli.text.CommandTexts;
import io.understudy.core.view.ClusterView;
import io.understudy.json.Json;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class WaitingLinesTest {

    private static final ObjectMapper JSON =
            Json.builder().disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES).build();

    private static List<String> shown(String instance) throws Exception {
        return WaitingLines.lines(
                JSON.readValue(instance, ClusterView.Instance.class),
                new AnswerWords(CommandTexts.of(Locale.ROOT)),
                new Style(false));
    }

    @Test
    void theCommandIsWholeOnALineOfItsOwn() throws Exception {
        String command = "understudy service restart a-rather-long-name web";
        List<String> lines =
                shown(
                        "{\"waiting\": [{\"node\": \"alpha\", \"part\": \"SERVICE\", \"name\":"
                                + " \"web\", \"command\": \""
                                + command
                                + "\"}]}");
        assertTrue(lines.get(0).contains("Service web on alpha still runs with its old settings"));
        assertEquals(command, lines.get(lines.size() - 1).strip());
    }
}
