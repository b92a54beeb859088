package io.understudy.cluster.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.node.NodeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerDocumentsTest {

    @TempDir private Path directory;
    private final List<String> alarms = new ArrayList<>();

    private FormerDocuments open(int most) {
        return new FormerDocuments(directory.resolve("former"), most, alarms::add);
    }

    private static Document document(long revision) {
        return new Document(
                new ConfigurationVersion(3, revision),
                "id",
                "group: campus\n",
                "Li",
                NodeName.of("alpha"),
                "2026-11-20T10:00:00Z");
    }

    @Test
    void theNewestAreThereAfterARestart() {
        FormerDocuments former = open(3);
        for (long revision = 8; revision <= 12; revision++) {
            former.keep(document(revision));
        }
        assertEquals(List.of(document(10), document(11), document(12)), open(3).all());
        assertEquals(List.of(), alarms);
    }

    @Test
    void aDamagedOneIsToldAndKeepsNothingBack() throws Exception {
        open(3).keep(document(8));
        Files.writeString(directory.resolve("former/3.9.json"), "{");
        open(3).all();
        assertEquals(1, alarms.size());
    }
}
