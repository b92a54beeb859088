package io.understudy.backup.source;

import static io.understudy.backup.testing.LoopbackNode.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.copy.HostFacts;
import io.understudy.node.face.ConfigurationView;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnEngineTest {

    private static final String GROUPS =
            """
            - group: campus
              nodes: [alpha, beta]
              instances:
                - name: nms
            """;

    @TempDir private Path data;
    private LoopbackNode node;
    private OwnEngine engine;
    private Access access;
    private Path own;

    @BeforeEach
    void start() throws IOException {
        node = new LoopbackNode(ALPHA, LoopbackNode.freePort(), data);
        node.configuration = new ConfigurationView("3.17", GROUPS);
        engine = new OwnEngine(node);
        access = new Access("understudy", "", 0, "", "", data.resolve("scratch"));
        own = data.resolve("copies/own");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void whatIsDumpedIsLoadedForPeopleToReadAndCounted() throws Exception {
        happen(2500);
        byte[] dump;
        Map<String, Long> rows;
        try (Dump made = engine.dump(access)) {
            dump = made.content().readAllBytes();
            rows = made.finish();
        }
        assertEquals(Map.of("groups", 1L, "events", 2500L), rows);
        load(dump, Beside.INCOMING);
        assertEquals(rows, engine.rows(access, Beside.INCOMING));
        engine.swap(access, client -> {});
        assertEquals(GROUPS, Files.readString(own.resolve("understudy/configuration.yaml")));
        String origin = Files.readString(own.resolve("understudy/origin.json"));
        assertTrue(origin.contains("\"configuration\":\"3.17\""), origin);
        assertTrue(origin.contains("\"node\":\"alpha\""), origin);
        try (Stream<String> events = Files.lines(own.resolve("understudy/events.jsonl"))) {
            assertTrue(events.findFirst().orElseThrow().contains("\"number\":1,"));
        }
        assertEquals("3.17", node.configuration.version(), "what is in force stays");
    }

    @Test
    void aDumpThatWasNotReadToItsEndIsNotWhole() throws Exception {
        happen(10);
        try (Dump dump = engine.dump(access)) {
            assertEquals('P', dump.content().read());
            assertThrows(EngineException.class, dump::finish);
        }
    }

    @Test
    void theReplacedCopyIsKeptAndComesBackAndForth() throws Exception {
        restore("first");
        assertFalse(engine.has(access, Beside.PREVIOUS));
        assertThrows(EngineException.class, () -> engine.back(access, client -> {}));
        restore("second");
        restore("third");
        assertEquals("# third", live());
        engine.back(access, client -> {});
        assertEquals("# second", live());
        engine.back(access, client -> {});
        assertEquals("# third", live());
        engine.drop(access, Beside.PREVIOUS);
        engine.drop(access, Beside.PREVIOUS);
        assertFalse(engine.has(access, Beside.PREVIOUS));
        assertEquals("# third", live());
        try (Stream<Path> left = Files.list(own)) {
            assertEquals(2, left.count(), "the live copy and its name");
        }
    }

    @Test
    void aSwapOrAWayBackThatWasCutAnywhereIsCompletedWhenRepeated() throws Exception {
        restore("old");
        load(dump("new"), Beside.INCOMING);
        // Cut after the live one became the previous one, before the new one came.
        new Shelf(own).name("understudy", "understudy_previous");
        engine.swap(access, client -> {});
        engine.swap(access, client -> {});
        assertEquals("# new", live());
        // Cut after the first and after the second of three steps.
        new Shelf(own).name("understudy", "understudy_leaving");
        engine.back(access, client -> {});
        assertEquals("# old", live());
        new Shelf(own).name("understudy", "understudy_leaving");
        new Shelf(own).name("understudy_previous", "understudy");
        engine.back(access, client -> {});
        assertEquals("# new", live());
        engine.back(access, client -> {});
        assertEquals("# old", live());
    }

    @Test
    void whoeverReadsFindsTheOldOrTheNewCopyWhole() throws Exception {
        restore("0");
        AtomicBoolean stop = new AtomicBoolean();
        AtomicBoolean missed = new AtomicBoolean();
        Thread reader =
                new Thread(
                        () -> {
                            while (!stop.get()) {
                                missed.compareAndSet(
                                        false,
                                        !Files.exists(own.resolve("understudy/origin.json")));
                            }
                        },
                        "reader-of-a-test");
        reader.start();
        try {
            for (int i = 1; i <= 30; i++) {
                restore(Integer.toString(i));
            }
        } finally {
            stop.set(true);
            reader.join(10_000);
        }
        assertFalse(missed.get());
        assertEquals("# 30", live());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "configuration.yaml",
                "configuration.yaml events.jsonl",
                "events.jsonl configuration.yaml origin.json",
                "../escaped events.jsonl origin.json",
                "configuration.yaml events.jsonl origin.json /tmp/more"
            })
    void aDumpWithOtherPartsIsRefusedAndNeverSwappedIn(String names) throws Exception {
        restore("good");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names.isEmpty() ? new String[0] : names.split(" ")) {
                zip.putNextEntry(new ZipEntry(name));
            }
        }
        refuses(bytes.toByteArray());
        assertFalse(Files.exists(own.resolve("escaped")));
    }

    @Test
    void aDumpThatGrowsWhenUnpackedIsRefused() throws Exception {
        restore("good");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("configuration.yaml"));
            zip.putNextEntry(new ZipEntry("events.jsonl"));
            for (int i = 0; i < 100; i++) {
                zip.write(new byte[1024 * 1024]);
            }
            zip.putNextEntry(new ZipEntry("origin.json"));
        }
        refuses(bytes.toByteArray());
    }

    @Test
    void aDumpThatWasCutOrChangedIsRefused() throws Exception {
        restore("good");
        byte[] dump = dump("bad");
        refuses(java.util.Arrays.copyOf(dump, dump.length / 2));
        byte[] changed = dump.clone();
        int content = new String(dump, StandardCharsets.ISO_8859_1).indexOf("# bad");
        changed[content + 2] ^= 1;
        refuses(changed);
    }

    private void refuses(byte[] dump) throws Exception {
        EngineException refused =
                assertThrows(EngineException.class, () -> load(dump, Beside.INCOMING));
        assertFalse(refused.next().toString().isBlank());
        assertThrows(EngineException.class, () -> engine.rows(access, Beside.INCOMING));
        assertThrows(EngineException.class, () -> engine.swap(access, client -> {}));
        assertEquals("# good", live());
    }

    @Test
    void saysWhatItIs() throws Exception {
        HostFacts.Engine facts = engine.facts(access);
        assertEquals("Understudy", facts.product());
        assertEquals("1.2.3", facts.version());
        assertEquals(GROUPS.length(), facts.bytes());
        assertTrue(facts.exists());
    }

    private void happen(int events) {
        for (int i = 0; i < events; i++) {
            node.tell(Optional.empty(), "INFO", "NODE_STARTED", Map.of("text", "one\ntwo"));
        }
    }

    /** Restores a copy whose configuration is a comment. */
    private void restore(String comment) throws Exception {
        load(dump(comment), Beside.INCOMING);
        engine.swap(access, client -> {});
    }

    private byte[] dump(String comment) throws IOException {
        node.configuration = new ConfigurationView("1.1", "# " + comment);
        try (Dump dump = engine.dump(access)) {
            return dump.content().readAllBytes();
        }
    }

    private void load(byte[] dump, Beside into) throws Exception {
        try (LoadingDump load = engine.load(access, into)) {
            load.content().write(dump);
            load.finish();
        }
    }

    private String live() throws IOException {
        return Files.readString(own.resolve("understudy/configuration.yaml"));
    }
}
