package io.understudy.backup.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackStore;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.pack.Scrub;
import io.understudy.backup.pack.SelfContainedCopy;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.storage.directory.DirectoryBackup;
import io.understudy.storage.directory.RestoredDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Incremental archives of a directory, in a repository whose transfers are counted and can fail.
 */
class IncrementalArchiveTest {
    private static final String PREFIX = "site-1a2b-";
    private static final int MIB = 1 << 20;

    private final Random random = new Random(90);
    private final BackupManifest manifest = new TestArchive().manifest();
    private final Target target = new Target();
    @TempDir private Path directory;
    private Path site;
    private Path root;
    private long backups;
    private Instant now = Instant.parse("2027-01-01T02:30:00Z");
    private Passphrase passphrase = TestArchive.PASSPHRASE;
    private Optional<Duration> expiry = Optional.empty();

    private final class Target implements Repository {
        volatile long room = Long.MAX_VALUE;
        final AtomicLong sent = new AtomicLong();
        final AtomicLong fetched = new AtomicLong();

        @Override
        public RepositoryIndex index(Instant around) throws IOException {
            return new DirectoryRepository(root).index();
        }

        @Override
        public InputStream open(String name) throws IOException {
            return new DirectoryRepository(root).open(name);
        }

        @Override
        public void put(String name, Path source, LongConsumer progress) throws IOException {
            new DirectoryRepository(root).put(name, source, progress);
            if (sent.addAndGet(Files.size(source)) > room) {
                Files.writeString(root.resolve(name), "cut");
                throw new IOException("No space left on device");
            }
        }

        @Override
        public void delete(Collection<String> names) throws IOException {
            new DirectoryRepository(root).delete(names);
        }

        @Override
        public Path fetch(List<String> names, Path into, LongConsumer progress) throws IOException {
            for (String name : names) {
                if (Files.exists(root.resolve(name))) {
                    Files.createDirectories(into.resolve(name).getParent());
                    fetched.addAndGet(
                            Files.size(Files.copy(root.resolve(name), into.resolve(name))));
                }
            }
            return into;
        }
    }

    @BeforeEach
    void create() throws IOException {
        site = Files.createDirectories(directory.resolve("site/.understudy")).getParent();
        root = Files.createDirectory(directory.resolve("target"));
    }

    private byte[] write(String name, int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        Files.createDirectories(site.resolve(name).getParent());
        Files.write(site.resolve(name), bytes);
        return bytes;
    }

    private Inventory inventory() throws IOException {
        return Inventory.EMPTY.refreshed(target, PREFIX);
    }

    private ArchiveName backUp() throws IOException {
        now = now.plus(Duration.ofDays(1));
        target.sent.set(0);
        target.fetched.set(0);
        ArchiveName name = new ArchiveName(PREFIX, now, "alpha", ++backups, true);
        Path work = directory.resolve("work");
        new Scrub(target, PREFIX, work, bytes -> {}).run(inventory(), now, passphrase);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new PackStore(target, inventory(), work, expiry, bytes -> {})
                .write(
                        out,
                        name,
                        passphrase,
                        one -> ArchiveKey.create(one, 10),
                        manifest,
                        sink -> {
                            sink.add(
                                    TestArchive.NMS.entry(),
                                    new DirectoryBackup(
                                                    directory,
                                                    new DirectoryConfiguration(
                                                            "site", Duration.ZERO, List.of()),
                                                    Clock.offset(
                                                            Clock.systemUTC(),
                                                            Duration.ofSeconds(2)))
                                            ::write);
                            sink.add(TestArchive.LAB.entry(), empty -> {});
                        });
        Files.write(root.resolve(name.toString()), out.toByteArray());
        return name;
    }

    private void keepLast(int count) throws IOException {
        Inventory inventory = inventory();
        List<ArchiveName> expired = inventory.index().newest().stream().skip(count).toList();
        target.delete(expired.stream().map(ArchiveName::toString).toList());
        target.delete(inventory.unneededWithout(expired, now));
    }

    private ArchiveReader open(ArchiveName name) throws IOException {
        return new PackedArchives(target, directory.resolve("downloads"))
                .open(target.open(name.toString()), passphrase);
    }

    private Path extract(ArchiveReader reader, String path) throws IOException {
        Path output = Files.createTempDirectory(directory, "out").resolve("restored");
        try (reader;
                RestoredDirectory restored = new RestoredDirectory(output, Clock.systemUTC())) {
            reader.readOnly(
                    TestArchive.NMS,
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store store, InputStream content) throws IOException {
                            assertEquals(
                                    restored.extract(content, Path.of(path)),
                                    Files.exists(output, LinkOption.NOFOLLOW_LINKS));
                        }
                    });
        }
        return output;
    }

    private void assertRestores(byte[] expected, ArchiveName name, String path) throws IOException {
        assertArrayEquals(expected, Files.readAllBytes(extract(open(name), path)));
    }

    private List<Path> files(String ending) throws IOException {
        return DurableFile.list(root.resolve(PREFIX + "packs")).stream()
                .filter(file -> file.toString().endsWith(ending))
                .sorted()
                .toList();
    }

    @Test
    void anInsertionSendsLittleAndOutlivesTheFirstArchive() throws IOException {
        byte[] before = write("a", 12 * MIB);
        backUp();
        byte[] after = ByteBuffer.allocate(before.length + 4).putInt(7).put(before).array();
        Files.write(site.resolve("a"), after);
        ArchiveName second = backUp();
        assertTrue(target.sent.get() < MIB / 2, target.sent::toString);
        keepLast(1);
        assertRestores(after, second, "a");
    }

    @Test
    void aChangeThatKeepsSizeAndTimeIsBackedUp() throws IOException {
        write("a", 1000);
        FileTime time = Files.getLastModifiedTime(site.resolve("a"));
        backUp();
        byte[] changed = write("a", 1000);
        Files.setLastModifiedTime(site.resolve("a"), time);
        assertRestores(changed, backUp(), "a");
    }

    @Test
    void anInterruptedBackupResumesOnTheOtherNode() throws IOException {
        byte[] content = write("a", 24 * MIB);
        target.room = 20 * MIB;
        assertEquals(
                "heard.backup-disk-full",
                assertThrows(BackupException.class, this::backUp).phrase().key());
        for (Path pack : files(".pack")) {
            if (Files.size(pack) < MIB) {
                Files.copy(pack, Path.of(pack + ".1a2b3c4d.partial"));
            }
        }
        keepLast(1);
        assertEquals(2, files("").size());
        target.room = 9 * MIB;
        DurableFile.removeTree(directory.resolve("work"));
        assertRestores(content, backUp(), "a");
    }

    @Test
    void onePathIsRestoredWithoutTheRest() throws IOException {
        write("a", 40 * MIB);
        byte[] wanted = write("etc/deep/app.ini", 100);
        write("etc-old/other", 10);
        write("z", 25 * MIB);
        Files.createSymbolicLink(site.resolve("etc/link"), Path.of("nowhere"));
        ArchiveName name = backUp();
        assertRestores(wanted, name, "etc/deep/app.ini");
        assertTrue(target.fetched.get() < 18 * MIB, target.fetched::toString);
        assertEquals(Set.of("deep", "link"), Set.of(extract(open(name), "etc").toFile().list()));
        assertEquals(Path.of("nowhere"), Files.readSymbolicLink(extract(open(name), "etc/link")));
        assertFalse(Files.exists(extract(open(name), "etc/dee")));
        ArchiveReader whole =
                new ArchiveReader(
                        new SelfContainedCopy(open(name), ArchiveKey.create(passphrase, 10)),
                        passphrase);
        Path file = extract(whole, "etc/deep/app.ini");
        assertArrayEquals(wanted, Files.readAllBytes(file));
        assertEquals(List.of(file), DurableFile.list(file.getParent()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "truncated", "changed"})
    void aBadPackIsNamedAndTheNextBackupIsWhole(String fault) throws IOException {
        byte[] content = write("a", MIB);
        ArchiveName first = backUp();
        Path pack = files(".pack").get(0);
        byte[] stored = Files.readAllBytes(pack);
        stored[5000] ^= 1;
        switch (fault) {
            case "missing" -> Files.delete(pack);
            case "truncated" -> Files.write(pack, new byte[10]);
            default -> {
                Files.write(pack, stored);
                now = now.plus(Duration.ofDays(29));
            }
        }
        assertRestores(content, backUp(), "a");
        String name = root.relativize(pack).toString();
        assertEquals(Map.of(first, name), inventory().damaged());
        assertTrue(
                assertThrows(BackupException.class, () -> extract(open(first), "a"))
                        .getMessage()
                        .contains(name));
        keepLast(1);
        keepLast(1);
        assertEquals(2, files("").size());
    }

    @Test
    void aDamagedIndexCostsOnlyATransfer() throws IOException {
        byte[] content = write("a", MIB);
        ArchiveName first = backUp();
        Path index = files(".index").get(0);
        Files.write(index, Arrays.copyOf(Files.readAllBytes(index), 200));
        assertRestores(content, backUp(), "a");
        assertRestores(content, first, "a");
    }

    @Test
    void anyChangeOfAnArchiveIsRefusedAndFreesNoPack() throws IOException {
        write("a", 1000);
        ArchiveName name = backUp();
        Path file = root.resolve(name.toString());
        byte[] intact = Files.readAllBytes(file);
        for (int at = 0; at < intact.length; at += 1 + random.nextInt(12)) {
            byte[] changed = intact.clone();
            changed[at] ^= 1;
            Files.write(file, changed);
            assertThrows(
                    BackupException.class,
                    () -> {
                        try (ArchiveReader reader = open(name)) {
                            reader.verify();
                        }
                    },
                    "byte " + at);
            assertEquals(
                    List.of(),
                    inventory().unneededWithout(List.of(), now.plus(Duration.ofDays(99))));
        }
    }

    @Test
    void aNewPassphraseSharesNothingAndKeepsTheOldArchives() throws IOException {
        byte[] content = write("a", MIB);
        ArchiveName first = backUp();
        passphrase = Passphrase.of("a new passphrase");
        now = now.plus(Duration.ofDays(30));
        assertRestores(content, backUp(), "a");
        assertTrue(target.sent.get() > MIB);
        backUp();
        assertEquals(0, target.sent.get());
        keepLast(3);
        assertEquals(Map.of(), inventory().damaged());
        assertTrue(assertThrows(BackupException.class, () -> open(first)).isWrongPassphrase());
        passphrase = TestArchive.PASSPHRASE;
        assertRestores(content, first, "a");
    }

    @Test
    void withTheSitesOwnExpiryEachBackupLastsHalfOfIt() throws IOException {
        expiry = Optional.of(Duration.ofDays(12));
        byte[] content = write("a", 100_000);
        List<ArchiveName> names = new ArrayList<>();
        long sent = 0;
        for (int day = 0; day < 30; day++) {
            names.add(backUp());
            sent += target.sent.get();
            Instant limit = now.minus(expiry.get());
            for (Path file : files("")) {
                if (file.getFileName().toString().compareTo(ArchiveName.STAMP.format(limit)) < 0) {
                    Files.delete(file);
                }
            }
            assertRestores(content, names.get(Math.max(0, day - 6)), "a");
            assertEquals(Map.of(), inventory().withoutExpired(limit).damaged());
        }
        assertTrue(sent < 11L * content.length);
    }

    @Test
    void spaceLevelsOffAndLittleIsDownloaded() throws IOException {
        byte[] content = write("a", 2 * MIB);
        long fetched = 0;
        for (int day = 0; day < 60; day++) {
            for (int change = 0; change < 8; change++) {
                content[random.nextInt(content.length)]++;
            }
            Files.write(site.resolve("a"), content);
            backUp();
            fetched += target.fetched.get();
            keepLast(2);
            assertTrue(SetAsideCopies.size(root) < 3L * content.length, "day " + day);
        }
        assertTrue(fetched < 12L * content.length);
        assertRestores(content, backUp(), "a");
    }

    @Test
    void equalFilesAreSentOnceAndAChangedSmallFileCostsLittle() throws IOException {
        byte[] equal = write("copy-0", 2 * MIB);
        for (int i = 1; i < 10; i++) {
            Files.write(site.resolve("copy-" + i), equal);
        }
        for (int i = 0; i < 3000; i++) {
            write("small/" + i, 1000);
        }
        backUp();
        assertTrue(target.sent.get() < 6 * MIB, target.sent::toString);
        byte[] changed = null;
        for (int i = 0; i < 3000; i += 100) {
            changed = write("small/" + i, 1000);
        }
        ArchiveName second = backUp();
        assertTrue(target.sent.get() < 150_000, target.sent::toString);
        assertRestores(changed, second, "small/2900");
        assertRestores(equal, second, "copy-9");
    }

    private RestoreSource source() throws IOException {
        RepositoryIndex index = target.index();
        return new RestoreSource(
                new RestoreSource.Archives(target, index, Optional.empty(), passphrase, this::open),
                among -> RestorePoint.choose(index, among, any -> false, Optional.empty()));
    }

    /** Returns the losses, as sentences. */
    private List<String> restoreAll(Path output) throws IOException {
        try (RestoreSource source = source();
                RestoredDirectory restored = new RestoredDirectory(output, Clock.systemUTC())) {
            source.readOnly(
                    TestArchive.NMS,
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store store, InputStream content) throws IOException {
                            restored.unpack(content);
                        }
                    });
            restored.install();
            return source.losses().stream().map(Object::toString).toList();
        }
    }

    @Test
    void aRestoreGoesOnAfterDamageAndTakesWhatIsLostFromTheArchiveBefore() throws IOException {
        Map<String, byte[]> older = new TreeMap<>();
        for (int i = 0; i < 400; i++) {
            String name = "d" + i / 20 + "/f" + i;
            older.put(name, write(name, i % 50 == 7 ? 300_000 : 3000));
        }
        backUp();
        List<Path> shared = files(".pack");
        Map<String, byte[]> newest = new TreeMap<>(older);
        for (String name : older.keySet()) {
            if (random.nextInt(4) == 0) {
                newest.put(name, write(name, 3000));
            }
        }
        backUp();
        for (int trial = 0; trial < 12; trial++) {
            Path pack = files(".pack").get(trial % 2);
            byte[] intact = Files.readAllBytes(pack);
            byte[] damaged = intact.clone();
            damaged[random.nextInt(damaged.length)] ^= 1;
            Files.write(pack, damaged);
            if (trial == 11) {
                Files.delete(pack);
            }
            Path output = directory.resolve("restored-" + trial);
            List<String> losses = restoreAll(output);
            int differing = 0;
            for (String name : newest.keySet()) {
                byte[] found =
                        Files.exists(output.resolve(name))
                                ? Files.readAllBytes(output.resolve(name))
                                : null;
                if (!Arrays.equals(found, newest.get(name))) {
                    differing++;
                    assertTrue(
                            found == null
                                    ? shared.contains(pack)
                                    : Arrays.equals(found, older.get(name)),
                            name + losses);
                }
            }
            assertTrue(differing == 0 || !losses.isEmpty(), "trial " + trial);
            assertTrue(trial == 11 ? differing > 50 : differing < 25, differing + " " + losses);
            Files.write(pack, intact);
        }
    }

    @Test
    void aBusySqliteDatabaseIsArchivedAsItOnceWas() throws Exception {
        String script =
                """
                import sqlite3, sys, time
                db = sqlite3.connect(sys.argv[1], isolation_level=None)
                db.executescript('''pragma synchronous=off; create table t(v); create index i on t(v);
                    with recursive n(i) as (select 1 union all select i + 1 from n limit 30000)
                    insert into t select randomblob(200) from n''')
                print(flush=True)
                for _ in range(600):
                    db.execute("insert into t select randomblob(200) from t limit 20")
                    time.sleep(0.1)
                """;
        Process writer = new ProcessBuilder("python3", "-c", script, site + "/app.db").start();
        try {
            assertEquals('\n', writer.getInputStream().read());
            for (int i = 0; i < 3; i++) {
                Path restored = extract(open(backUp()), "app.db");
                assertEquals(
                        Optional.of("ok"),
                        Command.of(
                                        "python3",
                                        "-c",
                                        "import sqlite3, sys; print(*sqlite3.connect(sys.argv[1]).execute('pragma integrity_check').fetchone())",
                                        restored.toString())
                                .output(Duration.ofMinutes(1))
                                .map(String::strip));
            }
        } finally {
            writer.destroyForcibly().waitFor();
        }
    }

    @Test
    void aSparseFileIsRestoredSparse() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(site + "/sparse", "rw")) {
            file.seek(20 * MIB);
            file.write(1);
            file.setLength(40 * MIB);
        }
        Path restored = extract(open(backUp()), "sparse");
        assertEquals(-1, Files.mismatch(restored, site.resolve("sparse")));
        String blocks =
                Command.of("stat", "-c", "%b", restored.toString())
                        .output(Duration.ofMinutes(1))
                        .orElseThrow();
        assertTrue(Long.parseLong(blocks.strip()) * 512 < MIB, blocks);
    }
}
