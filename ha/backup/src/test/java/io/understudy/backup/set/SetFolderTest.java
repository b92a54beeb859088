package io.understudy.backup.set;

import static io.understudy.backup.set.SetSamples.DATABASE;
import static io.understudy.backup.set.SetSamples.IMC;
import static io.understudy.backup.set.SetSamples.SEAL;
import static io.understudy.backup.set.SetSamples.TAKEN;
import static io.understudy.backup.set.SetSamples.dump;
import static io.understudy.backup.set.SetSamples.folder;
import static io.understudy.backup.set.SetSamples.id;
import static io.understudy.backup.set.SetSamples.origin;
import static io.understudy.backup.set.SetSamples.write;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.core.view.CopySetView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a folder of sets promises to those who make, follow and read them. */
class SetFolderTest {

    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir Path root;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, Block.RAW - 1, Block.RAW, Block.RAW + 1, 5 * Block.RAW + 77})
    void theContentIsWhatWasDumped(int bytes) throws IOException {
        byte[] dump = dump(bytes, 1);
        for (Optional<SetKey> key :
                List.of(Optional.<SetKey>empty(), Optional.of(SetSamples.key(root, "a")))) {
            SetFolder folder = folder(root.resolve("sets" + key.isPresent()), key);
            Manifest made = write(folder, id(1), dump);
            assertEquals(bytes, made.rawBytes());
            assertEquals(key.isPresent(), made.keyId() != null);
            assertEquals(List.of(made), folder.sets(IMC, DATABASE));
            try (SetContent content = folder.content(IMC, DATABASE, id(1), SOON)) {
                assertArrayEquals(dump, content.readAllBytes());
                assertEquals(made, content.finish());
            }
        }
    }

    @Test
    void aStreamCanBeReadIntoASetDirectly() throws IOException {
        byte[] dump = dump(3 * Block.RAW, 1);
        SetFolder folder = folder(root, Optional.empty());
        try (SetWriter writer = folder.begin(id(1), origin())) {
            writer.readFrom(new ByteArrayInputStream(dump));
            writer.finish(Map.of(), TAKEN);
        }
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        try (SetContent content = folder.content(IMC, DATABASE, id(1), SOON)) {
            assertEquals(dump.length, content.transferTo(read));
        }
        assertArrayEquals(dump, read.toByteArray());
    }

    @Test
    void aSetIsSeenOnlyWhenItIsWhole() throws IOException {
        SetFolder folder = folder(root, Optional.empty());
        try (SetWriter writer = folder.begin(id(1), origin())) {
            writer.readFrom(new ByteArrayInputStream(dump(2 * Block.RAW, 1)));
            assertEquals(List.of(), folder.sets(IMC, DATABASE));
            assertEquals(Kind.TAKEN, refused(() -> folder.begin(id(1), origin())));
            assertEquals(Kind.TAKEN, refused(() -> folder.delete(IMC, DATABASE, id(1))));
        }
        assertEquals(List.of(), folder.sets(IMC, DATABASE));
        assertFalse(Files.exists(root.resolve("imc/aclm_db/" + id(1))), "what is given up goes");
    }

    @Test
    void theNewestSetIsNamedFirst() throws IOException {
        SetFolder folder = folder(root, Optional.empty());
        Manifest older = write(folder, id(1), dump(10, 1));
        Manifest newer = write(folder, id(2), dump(10, 1));
        assertEquals(List.of(newer, older), folder.sets(IMC, DATABASE));
        folder.delete(IMC, DATABASE, id(2));
        assertEquals(List.of(older), folder.sets(IMC, DATABASE));
        assertEquals(Kind.TAKEN, refused(() -> folder.begin(id(1), origin())));
    }

    @Test
    void aReaderFollowsTheSetWhileItGrows() throws Exception {
        byte[] dump = dump(4 * Block.RAW + 5, 1);
        SetFolder folder = folder(root, Optional.of(SetSamples.key(root, "a")));
        try (SetWriter writer = folder.begin(id(1), origin());
                SetContent content = folder.content(IMC, DATABASE, id(1), SOON)) {
            writer.readFrom(new ByteArrayInputStream(dump, 0, Block.RAW));
            assertArrayEquals(
                    Arrays.copyOf(dump, Block.RAW), content.readNBytes(Block.RAW), "at once");
            CompletableFuture<byte[]> rest = CompletableFuture.supplyAsync(() -> all(content));
            writer.readFrom(new ByteArrayInputStream(dump, Block.RAW, dump.length - Block.RAW));
            Manifest made = writer.finish(Map.of(), TAKEN);
            assertArrayEquals(
                    Arrays.copyOfRange(dump, Block.RAW, dump.length),
                    rest.get(20, TimeUnit.SECONDS));
            assertEquals(made, content.finish());
        }
    }

    private static byte[] all(SetContent content) {
        try {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void aReaderLearnsThatTheSetWasGivenUpAndWaitsNoLongerThanItsLimit() throws IOException {
        SetFolder folder = folder(root, Optional.empty());
        SetWriter writer = folder.begin(id(1), origin());
        try (SetBlocks blocks = folder.blocks(IMC, DATABASE, id(1), 0)) {
            assertEquals(Kind.STALLED, refused(() -> blocks.next(Duration.ofMillis(20))));
            writer.close();
            assertEquals(Kind.UNFINISHED, refused(() -> blocks.next(SOON)));
        }
        assertEquals(Kind.MISSING, refused(() -> folder.blocks(IMC, DATABASE, id(1), 0)));
        assertEquals(Kind.MISSING, refused(() -> SetSamples.verify(folder, IMC, DATABASE, id(1))));
    }

    @Test
    void whatAKilledProcessLeftIsNoSetAndIsSwept() throws IOException {
        Path after = root.resolve("after");
        SetFolder folder = folder(root.resolve("before"), Optional.empty());
        try (SetWriter writer = folder.begin(id(1), origin())) {
            writer.readFrom(new ByteArrayInputStream(dump(2 * Block.RAW, 1)));
            copy(root.resolve("before"), after);
        }
        SetFolder restarted = folder(after, Optional.empty());
        assertEquals(List.of(), restarted.sets(IMC, DATABASE));
        assertEquals(Kind.UNFINISHED, refused(() -> restarted.blocks(IMC, DATABASE, id(1), 0)));
        Manifest whole = write(restarted, id(2), dump(10, 1));
        restarted.sweep("restored");
        new SetFolder(after, SetSeal.of("ab".repeat(32)), Optional.empty(), () -> 0).sweep("");
        assertTrue(Files.exists(after.resolve("imc/aclm_db/" + id(1))), "swept by another cluster");
        restarted.sweep("");
        assertFalse(Files.exists(after.resolve("imc/aclm_db/" + id(1))));
        assertEquals(List.of(whole), restarted.sets(IMC, DATABASE));
    }

    static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    @Test
    void aFullDiskIsNamedAndNothingIsLeft() throws IOException {
        SetFolder full =
                new SetFolder(
                        root,
                        SEAL,
                        Optional.empty(),
                        System::nanoTime,
                        file -> FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE));
        Kind kind =
                refused(
                        () -> {
                            try (SetWriter writer = full.begin(id(1), origin())) {
                                writer.readFrom(new ByteArrayInputStream(dump(9 * Block.RAW, 1)));
                                writer.finish(Map.of(), TAKEN);
                            }
                        });
        assertEquals(Kind.FULL, kind);
        assertEquals(List.of(), full.sets(IMC, DATABASE));
        assertFalse(Files.exists(root.resolve("imc/aclm_db/" + id(1))));
        assertTrue(full.usableBytes() > 0);
    }

    @Test
    void anotherKeyOrNoneIsNamed() throws IOException {
        write(folder(root, Optional.of(SetSamples.key(root, "a"))), id(1), dump(10, 1));
        for (Optional<SetKey> key :
                List.of(Optional.<SetKey>empty(), Optional.of(SetSamples.key(root, "b")))) {
            SetFolder other = folder(root, key);
            assertEquals(
                    Kind.OTHER_KEY, refused(() -> SetSamples.verify(other, IMC, DATABASE, id(1))));
        }
        Files.writeString(root.resolve("key-a"), "short");
        assertEquals(Kind.OTHER_KEY, refused(() -> SetKey.load(root.resolve("key-a"))));
    }

    @Test
    void aDrillIsKeptBesideItsSet() throws IOException {
        SetFolder folder = folder(root, Optional.empty());
        write(folder, id(1), dump(10, 1));
        assertEquals(Optional.empty(), folder.drill(IMC, DATABASE, id(1)));
        var drill = new CopySetView.Drill(id(1).text(), TAKEN.toString(), true, 1234, null);
        folder.drilled(IMC, DATABASE, id(1), drill);
        assertEquals(Optional.of(drill), folder.drill(IMC, DATABASE, id(1)));
        SetSamples.verify(folder, IMC, DATABASE, id(1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "..",
                "20261218T040000123Z-alpha-7f3a/..",
                "20261218T040000123Z-../../x-7f3a",
                "20261318T040000123Z-alpha-7f3a",
                "20261218T040000123Z-alpha-7F3A",
                "20261218T040000123Z-alpha-7f3a\n"
            })
    void nothingElseIsANameOfASet(String text) {
        assertThrows(IllegalArgumentException.class, () -> new SetId(text));
        assertThrows(IllegalArgumentException.class, () -> origin("../" + text));
    }

    static Kind refused(org.junit.jupiter.api.function.Executable what) {
        SetException e = assertThrows(SetException.class, what);
        assertTrue(
                e.getMessage().endsWith(".") && e.next().toString().endsWith("."), e.getMessage());
        return e.kind();
    }

    /** Also where the process takes file names for ASCII. */
    @Test
    void setsOfDatabasesWithAnyNameHaveDirectoriesOfTheirOwn() throws Exception {
        SetFolder folder = SetSamples.folder(root, Optional.empty());
        List<String> names = List.of("2024_flow", "db.main", "流量", "Flow", "flow", "流".repeat(54));
        for (String name : names) {
            try (SetWriter writer = folder.begin(SetSamples.id(1), SetSamples.origin(name))) {
                writer.readFrom(new ByteArrayInputStream(new byte[1]));
                writer.finish(Map.of(), SetSamples.TAKEN);
            }
        }
        for (String name : names) {
            assertEquals(
                    List.of(name),
                    folder.sets(SetSamples.IMC, name).stream()
                            .map(set -> set.origin().database())
                            .toList());
        }
        try (var made = Files.list(root.resolve(SetSamples.IMC.value()))) {
            List<String> directories = made.map(d -> d.getFileName().toString()).toList();
            assertEquals(names.size(), directories.size());
            assertTrue(directories.contains("2024_flow") && directories.contains("flow"));
            assertTrue(
                    directories.stream().allMatch(d -> d.matches("[!-~]{1,200}")),
                    directories::toString);
        }
        folder.begin(SetSamples.id(2), SetSamples.origin("流量")).close();
        folder.sweep("");
        assertEquals(1, folder.sets(SetSamples.IMC, "流量").size());
    }
}
