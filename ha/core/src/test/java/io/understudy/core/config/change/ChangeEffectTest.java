package io.understudy.core.config.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The words about a change beforehand, and about one that went before a failure. */
class ChangeEffectTest {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private static final String FILE =
            """
            group: campus
            nodes: [alpha, beta]
            timers: { stop-limit: 5s }
            instances:
              - name: nms
                services:
                  - { name: web, kind: process, start: ["run", "web"], delay: 5s }
                  - { name: log, kind: process, start: ["run", "log"], delay: 5s }
                databases:
                  - { name: nms, engine: postgresql, port: 5432 }
              - name: other
                services:
                  - { name: web, kind: process, start: ["run", "other"], delay: 5s }
            """;

    private static List<GroupConfiguration> groups(String text) {
        try {
            Checked<List<GroupConfiguration>> read =
                    GroupFile.read(YAML.readValue(text, Map.class), ValidationContext.unknown());
            return read.value().orElseThrow(() -> new AssertionError(read.problems()));
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }

    private static List<String> effects(String before, String after) {
        return ChangeEffect.of(groups(before), groups(after)).stream()
                .map(e -> e.kind() + " " + e.instance() + " " + e.name() + " " + interrupts(e))
                .toList();
    }

    private static String interrupts(ChangeEffect effect) {
        return effect.kind().interrupts() ? "interrupts" : "waits";
    }

    @Test
    void onlyWhatAStartChangesWaits() {
        assertEquals(
                List.of("SERVICE_WAITS nms web waits"),
                effects(FILE, FILE.replace("\"run\", \"web\"", "\"run\", \"new\"")));
        assertEquals(List.of(), effects(FILE, FILE.replace("delay: 5s", "delay: 6s")));
        assertEquals(List.of(), effects(FILE, FILE.replace("stop-limit: 5s", "stop-limit: 40s")));
    }

    /** The rest holds for what runs, at once. */
    @Test
    void onlyKeysThatMakeAServiceWaitForItsNextStart() {
        List<String> waiting = new ArrayList<>();
        for (String key :
                List.of(
                        "stop: [end]",
                        "environment: {A: b}",
                        "probe: {tcp: \"here:80\"}",
                        "critical: false",
                        "interval: 1s",
                        "restarts: 7",
                        "after: []",
                        "mode: manual",
                        "manualStop: move")) {
            if (!effects(FILE, FILE.replaceFirst("delay: 5s", "delay: 5s, " + key)).isEmpty()) {
                waiting.add(key);
            }
        }
        assertEquals(List.of("stop: [end]", "environment: {A: b}"), waiting);
    }

    @Test
    void whatIsNoLongerConfiguredEnds() {
        String log = "      - { name: log, kind: process, start: [\"run\", \"log\"], delay: 5s }\n";
        assertEquals(
                List.of("SERVICE_ENDS nms log interrupts"), effects(FILE, FILE.replace(log, "")));
        String without = FILE.substring(0, FILE.indexOf("  - name: other"));
        assertEquals(List.of("INSTANCE_ENDS other other interrupts"), effects(FILE, without));
    }

    @Test
    void aFirstAddressWaitsForTheDatabase() {
        String one = FILE.replace("name: nms\n    serv", "name: nms\n    addresses: [A]\n    serv");
        String first = one.replace("A]", "\"10.77.0.100/24 dev eth0\"]");
        String second = one.replace("A]", "\"10.77.0.101/24 dev eth0\"]");
        assertEquals(List.of("DATABASE_WAITS nms nms waits"), effects(FILE, first));
        assertEquals(List.of(), effects(first, second));
    }
}
